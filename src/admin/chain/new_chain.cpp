// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/new_chain.hpp"

#include <fmt/ranges.h>

#include <chrono>

#include "admin/chain/encryption.hpp"
#include "admin/layout/chain_config.hpp"
#include "admin/pki/clock_check.hpp"
#include "admin/pki/identity_files.hpp"
#include "admin/site/site_standby.hpp"
#include "base/utc_time.hpp"
#include "keys/key_file.hpp"
#include "keys/recovery_key.hpp"
#include "os/files.hpp"
#include "os/private_files.hpp"
#include "protocol/chain_name.hpp"

namespace hanse::admin {
namespace {

// The same group on every node: keys in the order of the nodes, and the genesis text that they share.
struct GroupFiles {
  std::string id;
  std::vector<KeyPair> keys;
  std::vector<KeyPair> governors;  // the same order; none: the group is not governed
  std::string genesis;
};

Result<GroupFiles> make_group(const ChainPlan& plan, std::size_t index, TimeMs now_ms) {
  const GroupPlan& group = plan.groups[index];
  GroupFiles files{.id = group.id};
  Founders founders;
  for (std::size_t i = 0; i < plan.node_count; ++i) {
    founders.nodes.push_back(files.keys.emplace_back(KeyPair::generate(group.suite)).public_key);
    if (!plan.governed) continue;
    const KeyPair& governor = files.governors.emplace_back(KeyPair::generate(group.suite));
    founders.governors.push_back(address_of(governor.suite, governor.public_key));
  }
  const auto genesis = TRY(planned_genesis(plan, index, founders, now_ms));
  files.genesis = genesis.to_text();
  return files;
}

Result<void> write_identities(node::FolderWriter& writer, const ChainPlan& plan) {
  const auto validity = x509::Validity::days(plan.certificate_days);
  const auto authority = TRY(write_authority(writer, chain_name_of(plan.chain_id) + "-ca", validity, plan.certificates,
                                             plan.fisco2_rules ? x509::KeyType::rsa : x509::KeyType::p256));
  const std::string recovery_key = TRY(create_recovery_key());
  writer.file(kRecoveryKeyFile, recovery_key, kSecretMode);
  for (std::size_t i = 0; i < plan.node_count; ++i) {
    const std::string name = node_name(i);
    TRY(write_node_identity(writer, name, authority, name, authority.certificate, validity));
    writer.file(name + "/" + kRecoveryCertificateFile, TRY(recovery_certificate_in(recovery_key)), kPublicMode);
  }
  return {};
}

// The ports follow from the plan alone, whatever runs here, because the chain may be meant for another machine.
Result<void> split_nodes(const std::string& chain_folder, SitePlan plan, const node::TikvSettings& tikv_tls) {
  auto nodes = TRY(load_nodes(chain_folder));
  if (plan.first_port == 0) plan.first_port = default_site_port(nodes.front().config);
  std::vector<std::pair<std::string, std::string>> gateways;  // the site's name, and an address
  for (const LocalNode& air : nodes) {
    TRY(make_site(air.folder, plan, PortAllocator::Busy::take, tikv_tls));
    const auto pro = TRY(node::load_node_config(air.folder));
    for (const net::HostPort& listener : p2p_listeners(pro)) gateways.emplace_back(air.name, dial_address(listener));
  }
  SiteChange change;
  for (const LocalNode& one : nodes) {
    std::vector<std::string> peers;
    for (const auto& [name, address] : gateways)
      if (name != one.name) peers.push_back(address);
    TRY(change.files.edit_config(one, {{"p2p", "peers", fmt::format("{}", fmt::join(peers, ", "))}}));
  }
  TRY(change.files.apply({}));
  for (const LocalNode& one : nodes)
    if (!plan.etcd.empty()) TRY(apply_site_change(plan_sync(one.folder)));
  return {};
}

Result<void> write_chain_files(node::FolderWriter& writer, const ChainPlan& plan, const node::TikvSettings& tikv_tls) {
  TRY(write_keys_files(writer, plan));
  TRY(write_identities(writer, plan));
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  for (std::size_t group = 0; group < plan.groups.size(); ++group) {
    const auto files = TRY(make_group(plan, group, std::chrono::duration_cast<std::chrono::milliseconds>(now).count()));
    for (std::size_t i = 0; i < plan.node_count; ++i) {
      const std::string place = fmt::format("{}/groups/{}/", node_name(i), files.id);
      writer.file(place + "genesis", files.genesis, kPublicMode);
      writer.file(place + "node.key", to_pem(files.keys[i]), kSecretMode);
      if (!files.governors.empty()) writer.file(place + "governor.pem", to_pem(files.governors[i]), kSecretMode);
    }
  }
  for (std::size_t i = 0; i < plan.node_count; ++i)
    write_node_config(writer, node_name(i) + "/", planned_config(plan, (writer.root() / node_name(i)).string(), i));
  if (!plan.site.has_services() || writer.error()) return {};
  return split_nodes(writer.root().string(), plan.site, tikv_tls);
}

}  // namespace

Result<void> write_chain(ChainPlan plan, const std::string& folder, const node::TikvSettings& tikv_tls) {
  TRY(check_plan(plan));
  assign_random_chain_ids(plan);
  const bool is_durable = plan.storage != node::StorageEngine::memory;
  if (is_durable) TRY(check_issuing_clock(folder, wall_clock_ms()));
  return node::write_folder(folder, is_durable, [&](node::FolderWriter& writer) -> Result<void> {
    TRY(make_shared_directory(writer.root()));  // Its nodes may run as other users.
    return write_chain_files(writer, plan, tikv_tls);
  });
}

}  // namespace hanse::admin
