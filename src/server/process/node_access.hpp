// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The access control of a node: the gate of its own client ports, and the settings that it passes to its RPC services.
// A standby loads them too, so that it can take over even if its policy file is damaged later. Use it from the main
// thread; gate() is thread-safe.
#pragma once

#include "access/auth/gate.hpp"
#include "access/rpc/server.hpp"
#include "access/site/messages.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::node {

class NodeAccess {
 public:
  // `settings` and `metrics` must outlive this object.
  NodeAccess(NodeConfig& settings, Registry& metrics, const Log& log);

  Result<void> load();  // Call it once, at startup.
  // Reads the access keys of config.ini and their files, and updates `settings` with those that it applies. It
  // logs errors and keeps what is in force, but applies the revocations of an invalid policy.
  void reload();

  auth::Gate& gate() { return gate_; }
  void apply_tls(rpc::Server& server) const { server.set_web3_tls(web3_tls_, settings_.rpc.web3_plain); }
  site::ClientAccess for_services() const;

 private:
  void apply_revocations(const std::string& path);  // Does nothing if the file is valid.

  NodeConfig& settings_;
  const Log log_;
  auth::Gate gate_;
  std::shared_ptr<const net::TlsContext> web3_tls_;  // second owner: the server
};

}  // namespace hanse::node
