// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The configuration that connects the processes of a site (docs/reference/config.md).
#pragma once

#include <array>
#include <optional>

#include "access/rpc/rpc_config.hpp"
#include "base/log.hpp"
#include "crypto/suite.hpp"

namespace hanse::site {

// A site certificate's name starts with its owner's role: "node0", "rpc1", "gateway0". Links treat a standby as a node;
// only the commands distinguish the two.
enum class Role : std::uint8_t { rpc, gateway, executor, node, standby };
constexpr std::string_view name_of(Role role) {
  constexpr std::array<std::string_view, 5> kNames{"rpc", "gateway", "executor", "node", "standby"};
  return kNames.at(static_cast<std::size_t>(role));
}

constexpr bool is_name_for(Role role, std::string_view name) {
  return name.starts_with(name_of(role)) || (role >= Role::node && name.starts_with(name_of(Role::standby)));
}

struct LinkSettings {
  std::string ca_file, cert_file, key_file;  // PEM, of the site's own authority
  // The heartbeat timeout: of a node for a gateway, and of an RPC service for a node.
  std::uint32_t silence_ms = 800;
};

struct NodeSettings {
  std::string listen_host = "127.0.0.1";
  // Each role has a port and threads of its own, so that no vote waits behind a block that a client reads.
  std::optional<std::uint16_t> rpc_port, gateway_port, executor_port;  // none: the node has no such services
  LinkSettings link;

  bool has_services() const { return rpc_port || gateway_port || executor_port; }
};

// How a node uses its executors.
struct ExecutorSettings {
  // `twice`: a result counts when two executors agree on it. `once`: an executor is trusted like the node.
  enum class Check : std::uint8_t { twice, once };
  Check check = Check::twice;
  bool node_executes = true;  // If false, it executes only work that is too small to send or that executors fail.
  bool operator==(const ExecutorSettings&) const = default;
};

struct ServiceConfig {
  std::string folder;
  Role role = Role::rpc;
  std::string chain_id = "chain0";
  std::vector<std::string> nodes;     // "host:port"
  std::vector<std::string> standbys;  // of the first of `nodes`, in their order
  LinkSettings link;
  rpc::RpcConfig rpc;                                 // the others take only the console's host and port from it
  std::vector<std::pair<std::string, Suite>> groups;  // of an RPC service
  std::string p2p_host = "127.0.0.1";                 // of a gateway
  std::vector<std::uint16_t> p2p_ports;               // of a gateway: one for each of `nodes`
  std::optional<std::size_t> threads;                 // of an executor; none: one for each core
  std::size_t cache_mb = 256;                         // of an executor: rows of the state
  LogConfig log;
};

}  // namespace hanse::site
