// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates, joins and lists the channels of the nodes in a chain's or a node's directory.
#pragma once

#include "admin/channels/channel_setup.hpp"
#include "admin/channels/local_network.hpp"
#include "admin/channels/organisations.hpp"
#include "admin/layout/chain_files.hpp"
#include "base/verdict.hpp"

namespace hanse::fabric {

struct NewChannelOptions {
  std::string folder, consensus;
  admin::ChainPlan chain{.groups = {{"group0"}}, .governed = true};
  NetworkPlan network;
  ChannelPlan channel;
  bool does_not_join = false;
};

struct JoinedChannel {
  ConfigPtr config;
  std::string block_file;
  std::vector<LocalNode> nodes;
  std::vector<std::string> outcomes;  // One for each node, as from join_nodes(). Empty with `does_not_join`.
};

// Creates a channel of all nodes. First creates the nodes and their organisations if they do not exist. Fails with
// in_use if the channel exists, or if running nodes would need a new fabric.ini.
Result<JoinedChannel> new_channel(NewChannelOptions options);

// Joins all nodes to the channel whose configuration block is in `file`.
Result<JoinedChannel> join_channel(const std::string& file, const std::string& folder);

// The height of each channel at a node's peer, or at its orderer if it has no peer.
using ChannelHeights = std::map<std::string, Result<std::uint64_t>>;
struct ChannelListing {
  std::vector<Result<ChannelHeights>>
      nodes;        // In the network's order. An error if the peer does not list its channels.
  Verdict verdict;  // Omits each height that is unknown, or that a local node does not vouch for.
};
ChannelListing list_channels(LocalNetwork& network);

// Proves the result of a channel's transaction to a contract of a group.
struct TransactionProof {
  std::string statement;                                         // An ABI-encoded Statement.
  std::vector<std::pair<IdentityPtr, RawSignature>> signatures;  // Every signer has a P-256 key.
};

// Requests the statement from a local peer, and signatures of the same statement from the anchor peers. Fails with
// unreachable if the signers do not satisfy the chaincode's endorsement policy.
Result<TransactionProof> prove_transaction(LocalNetwork& network, const std::string& channel_id,
                                           const std::string& tx_id);

}  // namespace hanse::fabric
