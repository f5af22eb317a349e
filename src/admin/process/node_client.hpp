// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the commands ask a node over its native (FISCO BCOS) JSON-RPC port.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "admin/process/member_change.hpp"
#include "base/result.hpp"
#include "net/client/server_url.hpp"
#include "node/config/node_config.hpp"
#include "protocol/group_config.hpp"

namespace hanse::admin {

struct NodeStatus {
  BlockNumber block_number = 0;
  std::string block_hash, state_root;    // 0x…
  View view = 0;
  std::uint64_t leader = 0;              // node index in the group's sealer list
  // "sealer", "candidate" (a sealer that waits for a seat), "observer", "suspended" (a sealer that observes for a
  // time), or "no member": it was removed, or lacks the block that admits it.
  std::string role;
  std::size_t peers = 0;                 // connected members of the group, without this node
  std::string rules;                     // protocol/features.hpp
  ConsensusKind consensus = ConsensusKind::pbft;
};

struct GroupMembers {
  std::vector<Sealer> sealers;  // the working ones, then the candidates
  std::vector<NodeId> observers;
  std::set<NodeId> answering;  // the queried node and its peers, without sealers that cannot vote
  Voting voting;
};

// Returns the node's native port with the credentials that the environment has for it (local_access.hpp), or nothing if
// there is no such port. A node without a native port of its own is reached through one of its RPC services that runs
// here, if possible one that answers.
std::optional<net::ServerUrl> native_url(const node::NodeConfig& config);
// Returns an https URL if the port requires TLS from this machine.
std::optional<std::string> web3_url(const node::NodeConfig& config);
std::string client_urls(const rpc::RpcConfig& config);  // all client ports, for display

// Returns true if the port serves the group, or responds by denying access.
bool answers(const net::ServerUrl& native_url, const std::string& group_id);
Result<NodeStatus> ask_status(const net::ServerUrl& native_url, const std::string& group_id);
// An RPC service with several nodes answers from any of them; this puts in the block, peers and role of that very node.
Result<NodeStatus> ask_own_status(const node::NodeConfig& config, const net::ServerUrl& native_url,
                                  const std::string& group_id);
Result<GroupMembers> ask_members(const net::ServerUrl& native_url, const std::string& group_id);

}  // namespace hanse::admin
