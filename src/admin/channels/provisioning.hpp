// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sets up channels on nodes whose keys are on other machines, from public certificates alone. `hanse deploy` calls
// these functions. This header includes nothing from fabric/, so its users need not compile those headers.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"
#include "protocol/consensus_kind.hpp"

namespace hanse::fabric {

// What other programs need to know about a fabric.ini. A port is 0 if the node lacks that role.
struct SettingsSummary {
  std::string listen_host;
  std::uint16_t peer_port = 0, chaincode_port = 0, orderer_port = 0, admin_port = 0;
  std::int64_t chaincode_timeout_ms = 0;
};
// Parses a fabric.ini without reading the files that it names. Errors: bad_config, bad_encoding. An error about a key
// starts with its section, and names no file or line.
Result<SettingsSummary> summarise_settings(std::string_view text);

bool is_channel_name(std::string_view name);

// Returns an MSP's config.yaml that enables NodeOUs for the CA in cacerts/`ca_file`, or for any CA if it is empty.
std::string node_units_text(const std::string& ca_file);

struct ChannelNode {
  std::string host;
  std::uint16_t port = 0;
  std::string identity = {}, tls_certificate = {};  // of a consenter, as PEM; a Raft block has no identity
};

struct GenesisRequest {
  std::string channel;
  ConsensusKind consensus = ConsensusKind::raft;
  std::uint32_t block_size = 0;
  std::string peer_msp_id, peer_msp_folder, orderer_msp_id, orderer_msp_folder;
  std::vector<ChannelNode> anchors, consenters;
};
// Returns an encoded genesis block. It reads only the public MSP directories. Errors: io, bad_config, bad_request.
Result<std::string> create_genesis(const GenesisRequest& request, std::int64_t time_ms);

struct GenesisSummary {
  std::string channel;
  std::string hash;  // of the block's header, in hex
  ConsensusKind consensus = ConsensusKind::raft;
  std::vector<std::string> peer_msp_ids;
  std::vector<ChannelNode> consenters;
};
// Validates an encoded genesis block. Errors: bad_encoding, bad_config, not_supported.
Result<GenesisSummary> summarise_genesis(std::string_view block);

struct JoinedRoles {
  bool peer = false, orderer = false;
  std::optional<std::uint64_t> sequence;  // of the newest configuration that the orderer has recorded
};
// Returns the channels that the node has joined, even if their databases are lost. The node need not be running.
std::map<std::string, JoinedRoles> joined_channels(const std::string& node_folder);

// Gives the block to a running node, and waits until the node has joined. Errors: io, timeout, refused.
Result<void> join_running_node(const std::string& node_folder, const std::string& block);

}  // namespace hanse::fabric
