// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the processes of a site are told of one another (docs/CONFIG.md).
#pragma once

#include <optional>

#include "access/rpc/server.hpp"

namespace hanse::site {

// The name in a certificate of the site's authority begins with its owner's role: "node0", "rpc1", "gateway0".
enum class Role : std::uint8_t { rpc, gateway, node };
constexpr std::string_view name_of(Role role) {
  return role == Role::rpc ? "rpc" : role == Role::gateway ? "gateway" : "node";
}

struct LinkSettings {
  std::string ca_file, cert_file, key_file;  // PEM, of the site's own authority
  std::uint32_t silence_ms = 800;            // then a node gives up a gateway, and an RPC service a node
};

struct NodeSettings {
  std::string listen_host = "127.0.0.1";
  // Each role has a port and threads of its own, so that no vote waits behind a block that a client reads.
  std::optional<std::uint16_t> rpc_port, gateway_port;  // none: the node has no such services
  LinkSettings link;

  bool has_services() const { return rpc_port || gateway_port; }
};

struct ServiceConfig {
  std::string folder;
  Role role = Role::rpc;
  std::string chain_id = "chain0";
  std::vector<std::string> nodes;  // "host:port"
  LinkSettings link;
  rpc::RpcConfig rpc;                                 // a gateway takes only the console's host and port from it
  std::vector<std::pair<std::string, Suite>> groups;  // of an RPC service
  std::string p2p_host = "127.0.0.1";                 // of a gateway
  std::vector<std::uint16_t> p2p_ports;               // of a gateway: one for each of `nodes`
  LogConfig log;
};

}  // namespace hanse::site
