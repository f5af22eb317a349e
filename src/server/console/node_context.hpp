// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The parts of a node that the console uses. All of them outlive the console and are thread-safe.
#pragma once

#include "access/rpc/server.hpp"
#include "node/config/node_config.hpp"
#include "node/group/peers/network.hpp"
#include "node/index/group_index.hpp"

namespace hanse::auth {
class AuditLog;
class Gate;
}  // namespace hanse::auth

namespace hanse::console {

// A group that runs on this node.
struct Ledger {
  rpc::GroupEndpoint endpoint;
  node::GroupIndex* index = nullptr;
  std::function<node::NetworkFacts()> network;

  const std::string& id() const { return endpoint.group_id; }
};

struct Method;

struct NodeContext {
  node::NodeConfig config;  // The configuration at startup.
  std::function<std::vector<Ledger>()> ledgers;
  rpc::Neighbours neighbours;
  amop::Broker& amop;
  Registry& metrics;
  Log log;
  std::span<const Method> more_methods;             // Methods that another component adds for its own pages.
  port::Caller<port::HealthPort> more_health = {};  // That component's health. May be null.
  // Returns the node's hash-chained audit log, or null while there is none. A reload can turn the log on, but not off.
  std::function<auth::AuditLog*()> audit = [] { return nullptr; };
  const auth::Gate* gate = nullptr;  // Has the access policy, if there is one. May be null.
};

inline TimeMs wall_ms() {
  return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::system_clock::now().time_since_epoch())
      .count();
}

}  // namespace hanse::console
