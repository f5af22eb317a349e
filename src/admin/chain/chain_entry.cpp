// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/chain_entry.hpp"

#include <algorithm>
#include <filesystem>
#include <limits>
#include <map>

#include "admin/layout/site_addresses.hpp"
#include "admin/layout/trust_bundle.hpp"
#include "admin/pki/certificate_trust.hpp"
#include "admin/pki/pki_change.hpp"
#include "base/hex.hpp"
#include "crypto/x509/x509.hpp"
#include "keys/certificate_files.hpp"
#include "keys/key_file.hpp"
#include "keys/pem_file.hpp"
#include "net/address.hpp"
#include "node/config/config_edit.hpp"
#include "node/config/group_status.hpp"
#include "node/config/paths.hpp"
#include "node/stores/store_state.hpp"
#include "os/files.hpp"
#include "protocol/chain_name.hpp"

namespace hanse::admin {
namespace {

std::string config_file(const node::NodeConfig& node) { return node.folder + "/config.ini"; }

// A node that has voted in one chain must not begin another with the same data.
Result<void> check_genesis(const node::GroupFolder& group, const Genesis& genesis) {
  const auto key = TRY(load_key_file(group.key_file));
  if (key.suite != genesis.config.suite)
    return fail(Code::bad_config, "{} uses a different crypto suite from group {}", group.key_file, group.id);
  if (node::store_state(group.data_folder) == node::StoreState::unused) return {};
  const auto old = TRY(Genesis::load(group.genesis_file));
  const std::string difference = genesis_difference(old.to_text(), genesis.to_text());
  if (difference.empty()) return {};
  return fail(Code::wrong_genesis, "{} contains blocks of group {} with a different genesis ({})", group.data_folder,
              group.id, difference);
}

Result<const Genesis*> genesis_for(const node::NodeConfig& node, const node::GroupFolder& group,
                                   const Invitation& chain) {
  const auto found = std::ranges::find(chain.groups, group.id, [](const Genesis& one) { return one.config.group_id; });
  if (found == chain.groups.end())
    return fail(Code::group_not_found,
                "{} is configured for group {}, which is missing from the chain or the invitation (see `hanse chain "
                "invite --group`)",
                node.name, group.id);
  if (chain_name_of(found->config.chain_id) != node.chain_id)
    return fail(Code::bad_config, "{} is configured for chain {}, not {}", node.name, node.chain_id,
                found->config.chain_id);
  return &*found;
}

// `protocols` is set too, unless it is empty.
Result<void> set_peers(const node::NodeConfig& node, const std::vector<std::string>& peers, CertificateChange& change,
                       const std::string& protocols = {}) {
  if (peers == node.gateway.peers && protocols.empty()) return {};
  std::error_code ignored;
  const std::string file = std::filesystem::weakly_canonical(config_file(node), ignored);
  const auto saved = TRY(read_small_file(file));
  std::vector<node::ConfigEdit> edits{{"p2p", "peers", fmt::format("{}", fmt::join(peers, ", "))}};
  if (!protocols.empty()) edits.push_back({"p2p", "protocols", protocols});
  auto text = TRY(node::edit_config(saved, file, edits));
  change.write(file, std::move(text), static_cast<unsigned>(std::filesystem::status(file, ignored).permissions()));
  return {};
}

// Enables TLCP if every CA also has an SM2 certificate, because all members then support it.
Result<std::string> choose_protocols(const node::NodeConfig& node, const std::string& authorities) {
  const auto all = TRY(x509::parse_certificates(authorities));
  const auto twin_count = static_cast<std::size_t>(std::ranges::count(all, Suite::sm, &x509::Certificate::suite));
  return 2 * twin_count == all.size() && node.gateway.protocols.empty() ? "tlcp, tls" : "";
}

// Returns the address in the node's request, which is not updated when the node moves, or an empty string.
std::string requested_address(const node::NodeConfig& node) {
  const auto saved = read_small_file(fmt::format("{}/../{}.request", node.folder, node.name));
  const auto request = saved ? read_request(*saved, node.name) : pass(saved);
  return request ? request->address : "";
}

// Returns the node's listen address, unless that is a wildcard or the request has a DNS name, which moves with the
// node.
std::string p2p_address(const node::NodeConfig& node) {
  const gateway::GatewayConfig& p2p = node.gateway;
  std::string requested = requested_address(node);
  const bool is_dns_name = requested.find_first_not_of("0123456789.:") != requested.npos &&
                           !requested.starts_with('[') && !requested.starts_with("localhost:");
  if (is_dns_name || net::reachable_host(p2p.listen_host) != p2p.listen_host) return requested;
  return net::to_text({p2p.listen_host, p2p.listen_port});
}

// A site has an address for each gateway. One that listens on all addresses is reached at the node's host.
std::vector<std::string> p2p_addresses(const node::NodeConfig& node) {
  const std::string own = p2p_address(node);
  if (services_of(node, Role::gateway).empty()) return {own};
  const auto known = net::parse_host_port(own);
  std::vector<std::string> addresses;
  for (const net::HostPort& one : p2p_listeners(node)) {
    if (net::reachable_host(one.host) == one.host) addresses.push_back(net::to_text(one));
    else if (known) addresses.push_back(net::to_text({known->host, one.port}));
  }
  return addresses;
}

// Returns the members' CAs plus the node's own CA, which the inviting organisation may not trust yet.
Result<std::string> authorities_for(const node::NodeConfig& node, const Invitation& chain) {
  const auto own = TRY(x509::load_certificate(node.gateway.cert_file));
  auto trusted = TRY(read_pem_file(node.gateway.ca_file));
  Result<std::string> bundle = chain.authorities;
  for (const std::string& one : split_certificates(trusted)) {
    const auto authority = x509::parse_certificate(one);
    if (bundle && authority && authority->name == own.issuer) bundle = add_authority(*bundle, one);
  }
  return bundle;
}

// Adds lines of the form "ADDRESS ORGANISATION" to conf/governors, which the console shows as labels.
void name_governors(const node::NodeConfig& node, std::span<const NodeRequest> requests, CertificateChange& change) {
  const std::string file = node.folder + "/conf/governors";
  auto text = node::path_exists(file) ? read_text_file(file) : std::string();
  if (requests.empty() || !text) return;
  if (!text->empty() && !text->ends_with('\n')) *text += '\n';
  for (const NodeRequest& request : requests)
    for (const RequestedGroup& group : request.groups)
      if (!text->contains(to_hex0x(group.governor)))
        *text += fmt::format("{} {}\n", to_hex0x(group.governor), request.organisation);
  change.write(file, *text, kPublicMode);
}

Result<void> enter(const node::NodeConfig& node, const Invitation& chain, CertificateChange& change) {
  for (const node::GroupFolder& group : node.groups) {
    const auto genesis = TRY(genesis_for(node, group, chain));
    TRY(check_genesis(group, *genesis));
    change.write(group.genesis_file, genesis->to_text(), kPublicMode);
  }
  const auto authorities = TRY(authorities_for(node, chain));
  change.write(node.gateway.ca_file, authorities, kPublicMode);
  const std::string of_clients = node.rpc.ca_file.empty() ? "" : read_pem_file(node.rpc.ca_file).value_or("");
  const auto lists = TRY(collect_revocation_lists({node}, authorities + of_clients, chain.revocation_lists));
  change.write(net::revocation_file(node.gateway.ca_file), lists, kPublicMode);
  const auto protocols = TRY(choose_protocols(node, authorities));
  std::vector<std::string> others = chain.peers;
  for (const std::string& own : {p2p_address(node), requested_address(node)}) std::erase(others, own);
  return set_peers(node, others, change, protocols);
}

// The groups of `chain new` or `chain assemble` share one genesis timestamp. Any later group may be private, so it is
// included only by name. Groups that the nodes have left still count when that timestamp is determined.
Result<std::vector<Genesis>> invited_groups(const Nodes& nodes, const std::vector<std::string>& named) {
  std::map<std::string, Genesis> known;
  TimeMs created_ms = std::numeric_limits<TimeMs>::max();
  for (const node::NodeConfig& node : nodes)
    for (const node::GroupFolder& group : node.groups) {
      auto genesis = TRY(Genesis::load(group.genesis_file));
      created_ms = std::min(created_ms, genesis.timestamp_ms);
      if (group.status != node::GroupStatus::removed) known.emplace(group.id, std::move(genesis));
    }
  for (const std::string& id : named)
    if (!known.contains(id)) return fail(Code::group_not_found, "no local node has group {}", id);
  std::vector<Genesis> groups;
  for (auto& [id, genesis] : known)
    if (named.empty() ? genesis.timestamp_ms == created_ms : std::ranges::count(named, id) > 0)
      groups.push_back(std::move(genesis));
  if (groups.empty())
    return fail(Code::group_not_found,
                "these nodes have left the chain's initial groups; specify the groups to join with --group");
  return groups;
}

Result<void> remove_peers(const node::NodeConfig& node, const std::vector<std::string>& addresses,
                          CertificateChange& change) {
  std::vector<std::string> peers = node.gateway.peers;
  for (const std::string& address : addresses) std::erase(peers, address);
  return set_peers(node, peers, change);
}

Result<void> plan_org_trust(const NodeRequest& newcomer, const Nodes& nodes, CertificateChange& change,
                            CertificateReport&) {
  for (const node::NodeConfig& node : nodes) {
    const auto bundle = TRY(read_pem_file(node.gateway.ca_file));
    const auto more = TRY(add_authority(bundle, newcomer.authority));
    change.write(node.gateway.ca_file, more, kPublicMode);
    std::vector<std::string> peers = node.gateway.peers;
    if (std::ranges::find(peers, newcomer.address) == peers.end()) peers.push_back(newcomer.address);
    name_governors(node, {&newcomer, 1}, change);
    TRY(set_peers(node, peers, change));
  }
  return {};
}

Result<void> plan_org_distrust(const std::string& folder, const std::string& organisation,
                               const std::vector<std::string>& addresses, const Nodes& nodes, CertificateChange& change,
                               CertificateReport&) {
  const auto is_meant = [&](const std::string& authority) {
    return authority == organisation || organisation_of(authority) == organisation;
  };
  for (const node::NodeConfig& node : nodes) {
    const auto own = TRY(x509::load_certificate(node.gateway.cert_file));
    if (is_meant(own.issuer))
      return fail(Code::refused, "cannot distrust {}: it issued the certificate of local node {}", organisation,
                  node.name);
    TRY(remove_peers(node, addresses, change));
  }
  const auto found = TRY(
      take_out_authorities(nodes, folder, [&](const x509::Certificate& one) { return is_meant(one.name); }, change));
  if (!found)
    return fail(Code::not_found, "no CA named \"{}\"; list the CAs with `hanse certificate show {}`", organisation,
                folder);
  return {};
}

}  // namespace

Result<CertificateReport> enter_chain(const std::string& folder, const Invitation& chain, Risks accepted,
                                      std::span<const NodeRequest> founders) {
  const PkiChange command{
      .folder = folder, .operation = "chain assemble or join", .scope = PkiScope::membership, .accepted = accepted};
  return run_pki_change(command,
                        [&](const Nodes& nodes, CertificateChange& change, CertificateReport&) -> Result<void> {
                          for (const node::NodeConfig& node : nodes) {
                            TRY(enter(node, chain, change));
                            name_governors(node, founders, change);
                          }
                          return {};
                        });
}

Result<Invitation> invite(const std::string& folder, const std::vector<std::string>& groups,
                          const std::vector<std::string>& peers) {
  for (const std::string& address : peers) TRY(net::parse_host_port(address));
  const auto nodes = TRY(nodes_in(folder));
  auto invited = TRY(invited_groups(nodes, groups));
  Invitation chain{.groups = std::move(invited), .authorities = {}, .peers = {}};
  for (const node::NodeConfig& node : nodes) {
    const auto is_served = [&](const Genesis& one) {
      const node::GroupFolder* group = find_group(node, one.config.group_id);
      return group != nullptr && group->status != node::GroupStatus::removed;
    };
    if (std::ranges::none_of(chain.groups, is_served)) continue;
    const auto trusted = read_pem_file(node.gateway.ca_file);
    chain.authorities = TRY(trusted ? add_authority(chain.authorities, *trusted) : trusted);
    for (const auto& addresses : {node.gateway.peers, p2p_addresses(node)})
      for (const std::string& address : addresses)
        if (!address.empty() && std::ranges::count(chain.peers, address) == 0) chain.peers.push_back(address);
  }
  if (!peers.empty()) chain.peers = peers;
  if (chain.peers.empty())
    return fail(Code::bad_config, "{} lists no node address that other organisations can reach; pass one with --peer",
                config_file(nodes.front()));
  chain.revocation_lists = TRY(collect_revocation_lists(nodes, chain.authorities));
  return chain;
}

Result<CertificateReport> trust(const std::string& folder, const NodeRequest& newcomer) {
  const PkiChange command{.folder = folder, .operation = "org trust " + newcomer.organisation};
  return run_pki_change(command, std::bind_front(plan_org_trust, newcomer));
}

Result<void> stop_dialling(const std::string& folder, const node::NodeConfig& removed) {
  std::vector<std::string> addresses = p2p_addresses(removed);
  for (const net::HostPort& listener : p2p_listeners(removed)) addresses.push_back(dial_address(listener));
  const auto plan = [&](const Nodes& nodes, CertificateChange& change, CertificateReport&) -> Result<void> {
    for (const node::NodeConfig& node : nodes) TRY(remove_peers(node, addresses, change));
    return {};
  };
  // The change closes no session, so it cannot cost a quorum.
  TRY(run_pki_change({.folder = folder, .operation = "node remove", .accepted = {Risk::outage}}, plan));
  return {};
}

Result<CertificateReport> distrust(const std::string& folder, const std::string& organisation,
                                   const std::vector<std::string>& addresses, Risks accepted) {
  const PkiChange command{.folder = folder,
                          .operation = "org distrust " + organisation,
                          .runs_once = true,
                          .accepted = accepted,
                          .expels = true};
  return run_pki_change(command, std::bind_front(plan_org_distrust, folder, organisation, addresses));
}

}  // namespace hanse::admin
