// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/new_node.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "admin/chain/encryption.hpp"
#include "admin/layout/chain_config.hpp"
#include "admin/pki/certificate_trust.hpp"
#include "admin/pki/clock_check.hpp"
#include "admin/pki/identity_files.hpp"
#include "admin/site/inherited_access.hpp"
#include "admin/site/site_plans.hpp"
#include "base/utc_time.hpp"
#include "keys/key_file.hpp"
#include "keys/pem_file.hpp"
#include "keys/recovery_key.hpp"
#include "net/address.hpp"
#include "net/tls/tls.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;
using Configs = std::vector<node::NodeConfig>;

// The next above `last` that no node of the chain has.
Result<std::uint16_t> free_port(std::set<std::uint16_t>& taken, std::uint16_t last) {
  for (std::uint32_t port = last + 1u; port <= 65'535; ++port)
    if (taken.insert(static_cast<std::uint16_t>(port)).second) return static_cast<std::uint16_t>(port);
  return fail(Code::bad_config, "no free port above {}", last);
}

Result<void> choose_ports(const Configs& nodes, node::NodeConfig& own) {
  std::set<std::uint16_t> taken = ports_beside(nodes.back().folder);
  node::NodeConfig last = nodes.back();
  const rpc::RpcConfig clients = client_ports(last);
  last.rpc.native_port = clients.native_port, last.rpc.web3_port = clients.web3_port;
  last.rpc.wasm_port = clients.wasm_port;
  own.gateway.listen_port = TRY(free_port(taken, last.gateway.listen_port));
  for (const auto port : {&rpc::RpcConfig::native_port, &rpc::RpcConfig::web3_port, &rpc::RpcConfig::wasm_port,
                          &rpc::RpcConfig::console_port}) {
    if (!(last.rpc.*port) || *(last.rpc.*port) == 0) continue;   // not served, or any free one
    own.rpc.*port = TRY(free_port(taken, *(last.rpc.*port)));
  }
  return {};
}

// Everybody whom one of the nodes knows, and the chain's own nodes.
std::vector<std::string> peers_for(const Configs& nodes) {
  std::vector<std::string> peers;
  for (const node::NodeConfig& node : nodes) {
    peers.insert(peers.end(), node.gateway.peers.begin(), node.gateway.peers.end());
    for (const net::HostPort& listener : p2p_listeners(node)) peers.push_back(dial_address(listener));
  }
  std::ranges::sort(peers);
  peers.erase(std::ranges::unique(peers).begin(), peers.end());
  return peers;
}

// "bank-a-node3" beside "bank-a-node0": others read it in their logs.
std::string name_beside(const node::NodeConfig& model, const std::string& own) {
  const std::string end = folder_name(model.folder);
  return model.name.ends_with(end) ? model.name.substr(0, model.name.size() - end.size()) + own : own;
}

// The configuration of the first node that runs one of the wanted groups, without its other groups.
Result<node::NodeConfig> choose_model(const Configs& nodes, const std::string& only_group) {
  for (node::NodeConfig model : nodes) {
    std::erase_if(model.groups, [&](const node::GroupFolder& group) {
      return group.status != node::GroupStatus::running || (!only_group.empty() && group.id != only_group);
    });
    std::erase_if(model.rpc.web3_groups, [&](const std::string& id) {
      return std::ranges::count(model.groups, id, &node::GroupFolder::id) == 0;
    });
    if (!model.groups.empty()) return model;
  }
  return fail(Code::group_not_found, "the chain has no running group {}", only_group);
}

Result<node::NodeConfig> config_for(const Configs& nodes, const node::NodeConfig& model, const std::string& folder) {
  node::NodeConfig own = model;
  own.folder = folder;
  own.site = {};
  own.failover = {};
  own.executors = {};
  own.tikv = {};
  own.archive = {};  // An archive has one writer, and a new node may be added to keep all blocks.
  if (own.storage == node::StorageEngine::tikv) own.storage = node::StorageEngine::rocksdb;
  own.name = name_beside(model, fs::path(folder).filename().string());
  for (node::GroupFolder& group : own.groups)
    group.genesis_file = fmt::format("{}/groups/{}/genesis", folder, group.id);
  own.gateway.peers = peers_for(nodes);
  own.gateway.ca_file = folder + "/conf/ca.crt";
  own.gateway.cert_file = folder + "/conf/tls.crt";
  own.gateway.key_file = folder + "/conf/tls.key";
  // If node0 shows its clients another certificate, that is its own, and so is who certifies them.
  own.rpc.ca_file = own.rpc.cert_file.empty() && !own.rpc.ca_file.empty() ? folder + "/" + kClientAuthority : "";
  own.rpc.cert_file = own.rpc.key_file = own.console.cert_file = own.console.key_file = {};
  if (!own.log.file.empty()) own.log.file = folder + "/log/node.log";
  TRY(choose_ports(nodes, own));
  return own;
}

Result<void> write_group(node::FolderWriter& writer, const node::GroupFolder& of_node0) {
  const auto genesis = TRY(Genesis::load(of_node0.genesis_file));
  const std::string at = "groups/" + of_node0.id;
  writer.file(at + "/genesis", genesis.to_text(), kPublicMode);
  writer.file(at + "/node.key", to_pem(KeyPair::generate(genesis.config.suite)), kSecretMode);
  std::error_code is_none;  // an organisation's account lies beside its nodes (organisation.hpp)
  const fs::path governor = fs::read_symlink(fs::path(of_node0.genesis_file).parent_path() / "governor.pem", is_none);
  if (!is_none) writer.link(at + "/governor.pem", governor.string());
  return {};
}

Result<void> write_all(node::FolderWriter& writer, const std::string& chain_folder, const Configs& nodes,
                       const node::NodeConfig& node0, node::NodeConfig own) {
  TRY(write_keys_file_like(writer, node0.folder));
  const auto authority = TRY(load_authority(chain_folder));
  TRY(check_may_issue(chain_folder, authority.certificate, wall_clock_ms()));
  const auto trusted = TRY(read_pem_file(node0.gateway.ca_file));
  TRY(write_node_identity(writer, "", authority, own.name, trusted, x509::Validity::days(kCertificateDays)));
  if (const auto recovery = TRY(pem_if_present(node0.folder + "/" + kRecoveryCertificateFile)); !recovery.empty())
    writer.file(kRecoveryCertificateFile, recovery, kPublicMode);
  const auto of_clients = TRY(own.rpc.ca_file.empty() ? Result<std::string>("") : read_pem_file(node0.rpc.ca_file));
  if (!of_clients.empty()) writer.file(kClientAuthority, of_clients, kPublicMode);
  TRY(write_client_access(writer, node0, authority, own));
  const auto of_web3 = TRY(pem_if_present(node0.rpc.web3_ca_file));
  const bool shares_lists = net::revocation_file(node0.rpc.web3_ca_file) == net::revocation_file(node0.gateway.ca_file);
  const auto revoked =
      TRY(collect_revocation_lists(nodes, trusted + '\n' + of_clients + '\n' + (shares_lists ? of_web3 : ""),
                                   read_pem_file(chain_folder + "/ca/crl.pem").value_or("")));
  if (!revoked.empty()) writer.file("conf/crl.pem", revoked, kPublicMode);
  for (const node::GroupFolder& group : node0.groups) TRY(write_group(writer, group));
  writer.file("config.ini", to_text(own), kPublicMode);
  return writer.error() ? Result<void>() : record_node_certificate(chain_folder, writer.root());
}

}  // namespace

Result<std::string> next_node_folder(const std::string& chain_folder) {
  const auto folders = TRY(chain_nodes(chain_folder));
  if (folders.size() >= kNodeCountMax)
    return fail(Code::bad_config, "{} already has the maximum of {} nodes", chain_folder, folders.size());
  return (fs::path(folders.front()).parent_path() / node_name(index_of(folders.back()) + 1)).string();
}

Result<std::string> write_new_node(const std::string& chain_folder, SitePlan plan, node::Joining joining,
                                   const std::string& only_group, std::optional<bool> secures_remote_clients,
                                   const node::TikvSettings& tikv_tls) {
  auto folder = TRY(next_node_folder(chain_folder));
  const auto nodes = TRY(nodes_in(chain_folder));
  const auto model = TRY(choose_model(nodes, only_group));
  if (!plan.form) plan.form = model.site.executor_port ? Form::max : model.site.has_services() ? Form::pro : Form::air;
  if (plan.first_port == 0) plan.first_port = default_site_port(model);
  TRY(check_form(plan));
  auto own = TRY(config_for(nodes, model, folder));
  own.joining = joining;
  own.rpc.secures_remote_clients = secures_remote_clients.value_or(model.rpc.secures_remote_clients.value_or(true));
  TRY(node::write_folder(folder, true, [&](node::FolderWriter& writer) {
    auto air = write_all(writer, chain_folder, nodes, model, own);
    if (!air || writer.error() || !plan.has_services()) return air;
    return make_site(writer.root().string(), plan, PortAllocator::Busy::skip, tikv_tls);
  }));
  return folder;
}

}  // namespace hanse::admin
