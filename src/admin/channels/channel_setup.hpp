// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The steps that create a channel from the nodes in a directory and define a chaincode on it.
#pragma once
#include "admin/channels/local_network.hpp"
#include "fabric/config/genesis.hpp"
#include "fabric/wire/lifecycle.hpp"

namespace hanse::fabric {

inline constexpr const char* kDefaultChannel = "mychannel";

// Returns `msp`. Fails with bad_config if a channel could not connect to the organisation's nodes or update its MSP.
Result<FabricMspConfig> check_organisation(Result<FabricMspConfig> msp, const std::string& folder);
Result<BftConsenter> consenter_of(const LocalNode& node, std::uint32_t id);
// Returns the genesis block of a channel with all peers and orderers of the network.
Result<Block> genesis_of(const LocalNetwork& network, ChannelPlan plan);

// Writes the block where the node looks for channels to join, and returns the file's path. Errors: io.
Result<std::string> write_join_block(const std::string& node_folder, const std::string& block);
// Waits until the running node has processed that file. Errors: timeout, refused (with the node's reason).
Result<void> wait_for_joining(const std::string& file, const std::string& node_folder);

// Returns "joined" or "joins at its next start" for each node. Fails if a running node rejects the block.
Result<std::vector<std::string>> join_nodes(const LocalNetwork& network, const std::string& block);

struct CreatedChannel {
  ConfigPtr config;
  std::vector<std::string> outcomes;  // The result of join_nodes(). Empty if joining was not requested.
};

// Writes FOLDER/ID.block and joins all nodes if `joins`. After an interruption it continues with the same block, which
// some nodes may have joined. Errors: in_use, io, and those of genesis_of() and join_nodes().
Result<CreatedChannel> create_channel(const LocalNetwork& network, const std::string& folder, const ChannelPlan& plan,
                                      bool joins);

// A setting that is empty keeps its committed value.
struct ChaincodePlan {
  std::string channel_id = kDefaultChannel, name;
  std::string package;     // The bytes of the package to install, if any.
  std::string package_id;  // The package id to approve.
  std::string policy;      // A text for parse_policy(), or the path of one of the channel's policies.
  std::string collections_file;
  std::string version;  // Defaults to the committed version if nothing else changes, else to the sequence.
  std::optional<bool> init_required;
};

// Returns the definition that the plan leads to. It equals `committed` in everything that the plan does not set, and
// has the next sequence number if it differs at all. Errors: io, bad_config.
Result<DefinitionArgs> next_definition(const ChaincodePlan& plan, const std::optional<DefinitionArgs>& committed);

// Installs at the folder's peers of the channel, approves for their organisations, and commits. Returns the definition.
// Steps that are already done are skipped.
Result<DefinitionArgs> define_chaincode(LocalNetwork& network, const ChaincodePlan& plan);

}  // namespace hanse::fabric
