// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/topology.hpp"

#include <algorithm>

#include "codec/json_writer.hpp"

namespace hanse::deploy::page {
namespace {

using LinkState = Link::State;

// A node of any organisation.
struct Peer {
  std::string name;
  std::set<std::string> ids;  // one for each group
  // The processes that carry its P2P sessions: its gateways, or else itself. A foreign node has none.
  std::vector<const ProcessStatus*> carriers;

  std::string first_endpoint() const { return carriers.empty() ? name : carriers.front()->name; }
};

bool is_in_state(const Peer& peer, std::string_view state) {
  return !peer.carriers.empty() &&
         std::ranges::all_of(peer.carriers, [&](const ProcessStatus* carrier) { return carrier->state == state; });
}

std::vector<Peer> own_peers(const Status& status) {
  std::vector<Peer> peers;
  for (const ProcessStatus& node : status.processes) {
    if (node.kind != name_of(Kind::node) || node.state == "removed") continue;
    Peer peer{.name = node.name};
    for (const auto& [group, state] : node.groups)
      if (!state.node_id.empty()) peer.ids.insert(state.node_id);
    for (const auto& [id, name] : status.node_names)
      if (name == node.name) peer.ids.insert(id);
    for (const ProcessStatus& service : status.processes)
      if (service.kind == name_of(Kind::gateway) && service.node == node.name) peer.carriers.push_back(&service);
    if (peer.carriers.empty()) peer.carriers.push_back(&node);
    peers.push_back(std::move(peer));
  }
  return peers;
}

// Returns whether each member of any group is a sealer, by node ID.
std::map<std::string, bool> group_members(const Status& status) {
  std::map<std::string, bool> members;
  for (const ProcessStatus& process : status.processes)
    for (const auto& [group, state] : process.groups) {
      for (const auto& [id, weight] : state.sealers) members[id] = true;
      for (const std::string& id : state.observers) members.try_emplace(id, false);
    }
  return members;
}

void add_foreign_peers(const Status& status, std::vector<Peer>& peers, Topology& topology) {
  std::map<std::string, std::pair<std::set<std::string>, bool>> by_name;
  for (const auto& [id, is_sealer] : group_members(status)) {
    if (std::ranges::any_of(peers, [&](const Peer& peer) { return peer.ids.contains(id); })) continue;
    auto& [ids, seals] = by_name[status.node_names.contains(id) ? status.node_names.at(id) : id.substr(0, 16)];
    ids.insert(id);
    seals = seals || is_sealer;
  }
  for (const auto& [name, member] : by_name) {
    peers.push_back({.name = name, .ids = member.first});
    topology.foreign_nodes.push_back({name, name.contains('/') ? name.substr(0, name.find('/')) : "", member.second});
  }
}

// Returns the processes of `peer` that report a session with `other`. Metrics contain only the start of a node ID.
std::vector<std::string> connected_endpoints(const Peer& peer, const Peer& other) {
  const auto is_other = [&](const std::string& prefix) {
    return std::ranges::any_of(other.ids, [&](const std::string& id) { return id.starts_with(prefix); });
  };
  std::vector<std::string> names;
  for (const ProcessStatus* carrier : peer.carriers)
    if (std::ranges::any_of(carrier->connected_peers, is_other)) names.push_back(carrier->name);
  return names;
}

void add_p2p_links(const Peer& own, const Peer& other, std::vector<Link>& links) {
  const auto is_observed = [](const Peer& peer) { return !peer.carriers.empty() && !is_in_state(peer, "unknown"); };
  std::vector<std::string> from = connected_endpoints(own, other), to = connected_endpoints(other, own);
  LinkState state = LinkState::up;
  if (is_in_state(own, "absent") || is_in_state(other, "absent")) state = LinkState::planned;
  else if (!is_observed(own) && !is_observed(other)) state = LinkState::unknown;
  else if ((is_observed(own) && from.empty()) || (is_observed(other) && to.empty())) state = LinkState::down;
  if (from.empty()) from.push_back(own.first_endpoint());
  if (to.empty()) to.push_back(other.first_endpoint());
  for (std::size_t i = 0; i < std::max(from.size(), to.size()); ++i)
    links.push_back({from[std::min(i, from.size() - 1)], to[std::min(i, to.size() - 1)], true, state});
}

LinkState service_link_state(const ProcessStatus& service) {
  if (service.state == "absent") return LinkState::planned;
  if (service.state == "stopped") return LinkState::down;
  if (service.site_links.empty()) return LinkState::unknown;
  const bool is_up = std::ranges::any_of(service.site_links, [](const auto& link) { return link.second > 0; });
  return is_up ? LinkState::up : LinkState::down;
}

}  // namespace

Topology make_topology(const Deployment& deployment, const Status& status) {
  Topology topology{.hosts = deployment.hosts};
  std::vector<Peer> peers = own_peers(status);
  const std::size_t own_count = peers.size();
  add_foreign_peers(status, peers, topology);
  for (std::size_t i = 0; i < own_count; ++i)
    for (std::size_t j = i + 1; j < peers.size(); ++j) add_p2p_links(peers[i], peers[j], topology.links);
  for (const ProcessStatus& service : status.processes)
    if (!service.node.empty() && service.node != service.name && service.state != "removed")
      topology.links.push_back({service.name, service.node, false, service_link_state(service)});
  return topology;
}

std::string json_of(const Topology& topology) {
  constexpr std::array<std::string_view, 4> kStates{"up", "down", "unknown", "planned"};
  JsonWriter json;
  json.begin_object().key("hosts").begin_array();
  for (const Host& host : topology.hosts)
    json.begin_object()
        .key("name")
        .text(host.name)
        .key("address")
        .text(host.address)
        .key("zone")
        .text(host.zone)
        .end_object();
  json.end_array().key("foreign_nodes").begin_array();
  for (const ForeignNode& node : topology.foreign_nodes) {
    json.begin_object().key("name").text(node.name).key("organisation").text(node.organisation);
    json.key("role").text(node.is_sealer ? "sealer" : "observer").end_object();
  }
  json.end_array().key("links").begin_array();
  for (const Link& link : topology.links) {
    json.begin_object().key("from").text(link.from).key("to").text(link.to).key("p2p").boolean(link.is_p2p);
    json.key("state").text(kStates.at(std::to_underlying(link.state))).end_object();
  }
  return json.end_array().end_object().take();
}

}  // namespace hanse::deploy::page
