// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/chain_entry.hpp"

#include <algorithm>
#include <csignal>
#include <filesystem>

#include "access/net/address.hpp"
#include "crypto/key_file.hpp"
#include "crypto/pem_file.hpp"
#include "crypto/x509.hpp"
#include "management/cli/certificate_trust.hpp"
#include "management/cli/config_text.hpp"
#include "management/cli/site_addresses.hpp"
#include "management/cli/trust_bundle.hpp"

namespace hanse::cli {
namespace {

std::string config_file(const LocalNode& node) { return node.folder + "/config.ini"; }

// A node that has voted in one chain must not begin another with the same data.
Result<void> check_genesis(const node::GroupFolder& group, const Genesis& genesis) {
  const auto key = load_key_file(group.key_file);
  if (!key) return pass(key);
  if (key->suite != genesis.config.suite)
    return fail(Code::bad_config, "{} is a key of the other suite than group {} has", group.key_file, group.id);
  std::error_code failed;
  if (!std::filesystem::exists(group.data_folder + ".initialised", failed)) return {};
  const auto old = Genesis::load(group.genesis_file);
  if (!old) return pass(old);
  const std::string difference = genesis_difference(old->to_text(), genesis.to_text());
  if (difference.empty()) return {};
  return fail(Code::wrong_genesis, "{} holds blocks of group {} that began otherwise ({})", group.data_folder, group.id,
              difference);
}

Result<const Genesis*> genesis_for(const LocalNode& node, const node::GroupFolder& group, const Invitation& chain) {
  const auto found = std::ranges::find(chain.groups, group.id, [](const Genesis& one) { return one.config.group_id; });
  if (found == chain.groups.end())
    return fail(Code::group_not_found, "{} is to take part in group {}, which the chain does not have",
                node.config.name, group.id);
  if (found->config.chain_id != node.config.chain_id)
    return fail(Code::bad_config, "{} is to take part in chain {}, and this is {}", node.config.name,
                node.config.chain_id, found->config.chain_id);
  return &*found;
}

Result<void> set_peers(const LocalNode& node, std::vector<std::string> peers) {
  if (peers == node.config.gateway.peers) return {};
  const auto text = read_text_file(config_file(node));
  if (!text) return pass(text);
  return write_small_file(config_file(node),
                          set_value(*text, "p2p", "peers", fmt::format("{}", fmt::join(peers, ", "))), kPublicMode);
}

// Where each authority has a twin for SM2, every member speaks TLCP.
Result<void> choose_protocols(const LocalNode& node, const std::string& authorities) {
  const auto all = x509::parse_certificates(authorities);
  if (!all) return pass(all);
  const auto twin_count = static_cast<std::size_t>(std::ranges::count(*all, Suite::sm, &x509::Certificate::suite));
  if (2 * twin_count != all->size() || !node.config.gateway.protocols.empty()) return {};
  const auto text = read_text_file(config_file(node));
  if (!text) return pass(text);
  return write_small_file(config_file(node), set_value(*text, "p2p", "protocols", "tlcp, tls"), kPublicMode);
}

// Where others reach it: as its request says, or where it listens. Empty: nobody here knows.
std::string p2p_address(const LocalNode& node) {
  const gateway::GatewayConfig& p2p = node.config.gateway;
  const auto saved = read_small_file(fmt::format("{}/../{}.request", node.folder, node.config.name));
  const auto request = saved ? read_request(*saved, node.config.name) : pass(saved);
  if (request) return request->address;
  return net::reachable_host(p2p.listen_host) == p2p.listen_host ? net::to_text({p2p.listen_host, p2p.listen_port})
                                                                 : "";
}

// A site has an address for each gateway. One that listens on all addresses is reached at the node's host.
std::vector<std::string> p2p_addresses(const LocalNode& node) {
  const std::string own = p2p_address(node);
  if (services_of(node.config, Role::gateway).empty()) return {own};
  const auto known = net::parse_host_port(own);
  std::vector<std::string> addresses;
  for (const net::HostPort& one : p2p_listeners(node.config)) {
    if (net::reachable_host(one.host) == one.host) addresses.push_back(net::to_text(one));
    else if (known) addresses.push_back(net::to_text({known->host, one.port}));
  }
  return addresses;
}

// Of all members, and the node's own: whoever invites it may not trust its organisation yet.
Result<std::string> authorities_for(const LocalNode& node, const Invitation& chain) {
  const auto own = x509::load_certificate(node.config.gateway.cert_file);
  if (!own) return pass(own);
  const auto trusted = read_pem_file(node.config.gateway.ca_file);
  if (!trusted) return trusted;
  Result<std::string> bundle = chain.authorities;
  for (const std::string& one : split_certificates(*trusted)) {
    const auto authority = x509::parse_certificate(one);
    if (bundle && authority && authority->name == own->issuer) bundle = add_authority(*bundle, one);
  }
  return bundle;
}

Result<void> enter(const LocalNode& node, const Invitation& chain) {
  for (const node::GroupFolder& group : node.config.groups) {
    const auto genesis = genesis_for(node, group, chain);
    if (!genesis) return pass(genesis);
    if (auto written = write_small_file(group.genesis_file, (*genesis)->to_text(), kPublicMode); !written)
      return written;
  }
  const auto authorities = authorities_for(node, chain);
  if (!authorities) return pass(authorities);
  if (auto written = write_small_file(node.config.gateway.ca_file, *authorities, kPublicMode); !written) return written;
  if (auto chosen = choose_protocols(node, *authorities); !chosen) return chosen;
  std::vector<std::string> others = chain.peers;
  std::erase(others, p2p_address(node));
  return set_peers(node, std::move(others));
}

Result<void> set_authorities(const LocalNode& node, const std::string& bundle) {
  if (auto written = write_small_file(node.config.gateway.ca_file, bundle, kPublicMode); !written) return written;
  if (node.pid != 0) ::kill(node.pid, SIGHUP);
  return {};
}

}  // namespace

Result<void> enter_chain(const std::string& folder, const Invitation& chain) {
  const auto nodes = load_nodes(folder);
  if (!nodes) return pass(nodes);
  for (const LocalNode& node : *nodes)  // all of them before the first is changed
    for (const node::GroupFolder& group : node.config.groups) {
      const auto genesis = genesis_for(node, group, chain);
      if (!genesis) return pass(genesis);
      if (const auto good = check_genesis(group, **genesis); !good) return good;
    }
  for (const LocalNode& node : *nodes)
    if (const auto entered = enter(node, chain); !entered) return entered;
  return {};
}

Result<Invitation> invite(const std::string& folder) {
  const auto nodes = load_nodes(folder);
  if (!nodes) return pass(nodes);
  const node::NodeConfig& first = nodes->front().config;
  Invitation chain{.groups = {}, .authorities = {}, .peers = first.gateway.peers};
  for (const node::GroupFolder& group : first.groups) {
    auto genesis = Genesis::load(group.genesis_file);
    if (!genesis) return pass(genesis);
    chain.groups.push_back(std::move(*genesis));
  }
  std::ranges::sort(chain.groups, {}, [](const Genesis& one) { return one.config.group_id; });
  const auto trusted = read_pem_file(first.gateway.ca_file);
  if (!trusted) return pass(trusted);
  for (const std::string& one : split_certificates(*trusted)) chain.authorities += one;
  for (const LocalNode& node : *nodes)
    for (const std::string& own : p2p_addresses(node))
      if (!own.empty() && std::ranges::find(chain.peers, own) == chain.peers.end()) chain.peers.push_back(own);
  if (chain.peers.empty())
    return fail(Code::bad_config, "{} knows no address at which others reach a node: write one into [p2p] peers",
                config_file(nodes->front()));
  return chain;
}

Result<void> trust(const std::vector<LocalNode>& nodes, const NodeRequest& newcomer) {
  for (const LocalNode& node : nodes) {
    const auto bundle = read_pem_file(node.config.gateway.ca_file);
    if (!bundle) return pass(bundle);
    const auto more = add_authority(*bundle, newcomer.authority);
    if (!more) return pass(more);
    if (const auto written = set_authorities(node, *more); !written) return written;
    std::vector<std::string> peers = node.config.gateway.peers;
    if (std::ranges::find(peers, newcomer.address) == peers.end()) peers.push_back(newcomer.address);
    if (const auto written = set_peers(node, std::move(peers)); !written) return written;
  }
  return {};
}

Result<void> distrust(const std::string& folder, const std::string& organisation,
                      const std::vector<std::string>& addresses) {
  const auto nodes = load_nodes(folder);
  if (!nodes) return pass(nodes);
  const auto is_meant = [&](const std::string& authority) {
    return authority == organisation || organisation_of(authority) == organisation;
  };
  Nodes configs;
  for (const LocalNode& node : *nodes) {
    const auto own = x509::load_certificate(node.config.gateway.cert_file);
    if (!own) return pass(own);
    if (is_meant(own->issuer))
      return fail(Code::refused, "{} certifies {} itself: without it nobody would let that node in", organisation,
                  node.config.name);
    configs.push_back(node.config);
  }
  CertificateChange change;
  const auto found =
      take_out_authorities(configs, folder, [&](const x509::Certificate& one) { return is_meant(one.name); }, change);
  if (!found) return pass(found);
  if (!*found)
    return fail(Code::not_found, "no authority is called \"{}\"; `hanse certificate show {}` lists them", organisation,
                folder);
  if (const auto applied = change.apply(configs); !applied) return applied;
  CertificateReport().tell(configs);
  for (const LocalNode& node : *nodes) {
    std::vector<std::string> peers = node.config.gateway.peers;
    for (const std::string& address : addresses) std::erase(peers, address);
    if (const auto written = set_peers(node, std::move(peers)); !written) return written;
  }
  return {};
}

}  // namespace hanse::cli
