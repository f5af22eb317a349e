// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// fabric.ini, beside a node's config.ini: with it the node is a Fabric peer, an orderer, or both
// (docs/fabric/network.md).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "fabric/chaincode/builder_settings.hpp"
#include "fabric/transport/transport.hpp"
#include "node/stores/channel_stores.hpp"

namespace hanse::fabric {

inline constexpr const char* kChaincodeHost = "127.0.0.1";

struct RoleSettings {
  std::uint16_t port = 0;
  std::string msp_id, msp_folder, tls_cert_file, tls_key_file;
  bool requires_client_auth = false;
  std::string client_ca_file;     // Optional client CAs in addition to the TLS CAs of the MSP and the channels.
  std::string admin_folder = {};  // The MSP directory from a command's --sign. It is not a key of the file.
  std::string tls_ca_file = {};   // The organisation's TLS CAs, if the MSP has none.
};

struct Settings {
  node::ChannelFiles files;
  std::string listen_host;
  std::int64_t time_window_s = 0;
  std::map<std::string, std::string> reached_at;
  net::GrpcLimits limits = {};  // Of each port.

  std::optional<RoleSettings> peer;
  std::string peer_address, internal_address;
  std::vector<std::string> bootstrap;
  bool follows_couchdb = false, has_couchdb_reads = false;
  bool elects_leader = true;
  std::string reference_peer;
  std::chrono::milliseconds private_push_timeout{3000};
  std::uint16_t chaincode_port = 0;
  bool builds_chaincode = false, is_development = false;
  std::int64_t chaincode_timeout_ms = 0;
  std::map<std::string, std::string> variables;
  BuilderSettings builders;

  std::optional<RoleSettings> orderer;
  std::uint16_t admin_port = 0;
  std::string admin_ca_file;  // If empty, the TLS CAs of the orderer's MSP are used.
};

inline std::string settings_file_in(const std::string& node_folder) {
  return node::ChannelFiles{node_folder}.settings_file();
}
inline bool has_settings(const std::string& node_folder) { return node::ChannelFiles{node_folder}.has_settings(); }

// Reads fabric.ini and resolves its relative paths. Errors name the file, line and key: io, bad_config.
Result<Settings> load_settings(const std::string& node_folder);
Result<Settings> parse_settings(std::string_view saved, const std::string& node_folder);
Result<Settings> read_settings(ConfigFile& file, const std::string& node_folder);

Result<TlsIdentity> read_tls(const RoleSettings& role);

// The files by which an interrupted `hanse channel new` resumes, and by which `hanse doctor` recognises it.
//
// A directory in the chain's organizations/ with the fabric.ini of each node, named after the node. It is removed once
// all nodes have theirs.
inline constexpr const char* kStagedSettings = "unfinished";

// The chain's directory has a new channel's first block under this suffix until all nodes have been given the block.
inline constexpr std::string_view kUnfinishedBlock = ".block.joining";

}  // namespace hanse::fabric
