// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What makes a channel of the nodes in a folder, and puts a chaincode on it. For the sources of this module.
#pragma once
#include "management/channels/local_network.hpp"
#include "fabric/config/genesis.hpp"

namespace hanse::fabric {

inline constexpr const char* kDefaultChannel = "mychannel";

// Errors: bad_config, where a channel could neither reach the organisation's nodes nor ever change it.
Result<FabricMspConfig> check_organisation(Result<FabricMspConfig> msp, const std::string& folder);
Result<BftConsenter> consenter_of(const LocalNode& node, std::uint32_t id);
Result<Block> genesis_of(const LocalNetwork& network, ChannelPlan plan);  // of all its peers and orderers

// Answers for each node "joined" or "joins at its next start". Errors: what a node that runs has answered.
Result<std::vector<std::string>> join_nodes(const LocalNetwork& network, const std::string& block);

struct CreatedChannel {
  ConfigPtr config;
  std::vector<std::string> outcomes;  // of join_nodes(); empty if the nodes were not to join
};

// Writes FOLDER/ID.block and joins all nodes if `joins`. After an interruption it continues with the same block, which
// some nodes may have joined. Errors: in_use, io, and those of genesis_of() and join_nodes().
Result<CreatedChannel> create_channel(const LocalNetwork& network, const std::string& folder, const ChannelPlan& plan,
                                      bool joins);

struct ChaincodePlan {
  std::string channel_id = kDefaultChannel, name;
  std::string package;     // to install; empty: none
  std::string package_id;  // to approve
  std::string policy;      // as people write one; empty: the channel's
  std::string collections_file;
  std::string version;  // empty: the committed one where nothing else changes, else the sequence
  bool init_required = false;
};

// Installs at the folder's peers of the channel, approves for their organisations, and commits. Returns the definition.
// Steps that are already done are skipped.
Result<DefinitionArgs> define_chaincode(LocalNetwork& network, const ChaincodePlan& plan);

}  // namespace hanse::fabric
