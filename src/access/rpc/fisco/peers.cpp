// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "access/rpc/continuation.hpp"
#include "access/rpc/fisco/errors.hpp"
#include "access/rpc/fisco/handlers.hpp"
#include "codec/json_writer.hpp"

namespace hanse::rpc::fisco {
namespace {

void write_members(JsonWriter& json, const gateway::Neighbour& process) {
  json.key("p2pNodeID").bare_hex(process.certificate).key("endPoint").text(process.address);
  json.key("groupNodeIDInfo").begin_array();
  for (const auto& [group_id, node] : process.nodes) {
    json.begin_object().key("group").text(group_id).key("nodeIDList").begin_array().bare_hex(node).end_array();
    json.end_object();
  }
  json.end_array();
}

}  // namespace

void get_peers(const Groups& groups, Params&, Reply reply) {
  std::vector<gateway::Neighbour> processes;
  if (groups.neighbours) processes = groups.neighbours();
  if (processes.empty()) processes.emplace_back();  // it is alone
  JsonWriter json(512 * processes.size());
  write_members(json.begin_object(), processes.front());
  json.key("peers").begin_array();
  for (std::size_t i = 1; i < processes.size(); ++i) {
    write_members(json.begin_object(), processes[i]);
    json.end_object();
  }
  reply(json.end_array().end_object().take());
}

// Nodes that run and are no members yet are among them: the SDK and the console add nobody else to a group.
void get_group_peers(const Groups& groups, const Group& group, Reply reply) {
  get_connected_nodes(groups, group, [&](const std::string& id) { return id == group.group_id; }, std::move(reply));
}

void get_connected_nodes(const Groups& groups, const Group& group,
                         const std::function<bool(const std::string& group_id)>& includes, Reply reply) {
  std::vector<NodeId> others;
  for (const gateway::Neighbour& process : groups.neighbours ? groups.neighbours() : std::vector<gateway::Neighbour>())
    for (const auto& [group_id, node] : process.nodes)
      if (includes(group_id)) others.push_back(node);
  group.node->send(
      port::GetGroupInfo{},
      then(std::move(reply), node_error,
           [node = group.node, others = std::move(others)](const port::GetGroupInfo::Reply& info, Reply reply) mutable {
             node->send(
                 port::GetStatus{},
                 answer_with(std::move(reply), node_error,
                             [self = info.self, others = std::move(others)](const port::GetStatus::Reply& status) {
                               std::vector<NodeId> nodes{self};
                               for (const PeerHead& peer : status.peers) nodes.push_back(peer.node);
                               for (const NodeId& other : others)
                                 if (std::ranges::find(nodes, other) == nodes.end()) nodes.push_back(other);
                               JsonWriter json;
                               json.begin_array();
                               for (const NodeId& one : nodes) json.bare_hex(one);
                               return json.end_array().take();
                             }));
           }));
}

}  // namespace hanse::rpc::fisco
