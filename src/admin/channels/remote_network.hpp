// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An organisation's peers and orderers on other machines. `hanse deploy` lists them in fabric/network.ini of the
// organisation's directory, so that the channel and chaincode commands accept that directory. This header includes
// nothing from fabric/, so its users need not compile those headers.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.hpp"

namespace hanse::fabric {

// These paths are relative to the organisation's directory, and to an administrator's directory.
inline constexpr const char* kRemoteNetworkFile = "fabric/network.ini";
inline constexpr const char *kClientCertificateFile = "tls/client.crt", *kClientKeyFile = "tls/client.key";

struct RemoteNode {
  std::string name, host;
  std::uint16_t peer_port = 0, orderer_port = 0;  // A port is 0 if the node lacks that role.
  std::int64_t chaincode_timeout_ms = 0;
  std::vector<std::string> channels = {};
  bool operator==(const RemoteNode&) const = default;
};

struct RemoteNetwork {
  std::string organisation;
  std::string peer_msp_id, orderer_msp_id;
  std::vector<RemoteNode> nodes = {};
  bool operator==(const RemoteNetwork&) const = default;
};

std::string remote_network_text(const RemoteNetwork& network);
// `name` appears in error messages. Errors: bad_config, bad_encoding.
Result<RemoteNetwork> parse_remote_network(std::string_view saved, const std::string& name);

// Returns the directory with the msp/ and tls/ of the administrator of the "peer" or "orderer" organisation.
std::string administrator_directory(std::string_view role, const std::string& organisation);

}  // namespace hanse::fabric
