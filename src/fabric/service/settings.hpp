// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// fabric.ini, beside a node's config.ini: with it the node is a Fabric peer, an orderer, or both (docs/FABRIC.md).
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "fabric/transport/transport.hpp"

namespace hanse::fabric {

struct RoleSettings {
  std::uint16_t port = 0;
  std::string msp_id, msp_folder, tls_cert_file, tls_key_file;
};

struct Settings {
  std::string data_folder;
  std::string listen_host;
  std::int64_t time_window_s = 0;
  std::map<std::string, std::string> reached_at;

  std::optional<RoleSettings> peer;
  std::string peer_address;
  std::vector<std::string> bootstrap;
  std::uint16_t chaincode_port = 0;
  bool builds_chaincode = false, is_development = false;
  std::int64_t chaincode_timeout_ms = 0;
  std::map<std::string, std::string> variables;

  std::optional<RoleSettings> orderer;
  std::uint16_t admin_port = 0;
  std::string admin_ca_file;  // empty: the TLS authorities of the orderer's MSP
};

std::string settings_file_in(const std::string& node_folder);
bool has_settings(const std::string& node_folder);

// Paths come back ready to open. Errors name file, line and key: io, bad_config.
Result<Settings> load_settings(const std::string& node_folder);
Result<Settings> parse_settings(std::string_view saved, const std::string& node_folder);

Result<TlsIdentity> read_tls(const RoleSettings& role);

// A block that is put there is joined, and then removed; one that is refused gives way to NAME.refused with the reason.
inline std::string join_folder_of(const Settings& settings) { return settings.data_folder + "/join"; }

}  // namespace hanse::fabric
