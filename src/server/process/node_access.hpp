// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The access control of a node: the gate of its own client ports, and the settings that it passes to its RPC services.
// A standby loads them too, so that it can take over even if its policy file is damaged later. Use it from the main
// thread; gate() is thread-safe.
#pragma once

#include "access/auth/gate.hpp"
#include "access/rpc/server.hpp"
#include "access/site/messages.hpp"
#include "access/site/service.hpp"
#include "node/config/node_config.hpp"
#include "node/revocation/revocations.hpp"

namespace hanse::node {

class NodeAccess {
 public:
  // `settings` and `metrics` must outlive this object.
  NodeAccess(NodeConfig& settings, Registry& metrics, const Log& log);

  Result<void> load();  // Call it once, at startup.
  // Calls load_revocations() for the files that config.ini names. After an error, no CA file may be loaded.
  Result<void> update_record();
  // Updates the record, reads the access keys of config.ini and their files, and updates `settings` with those that it
  // applies. It logs errors in these and keeps what is in force, but applies every revocation. Errors: update_record().
  Result<void> reload();
  // Notes what the P2P and native ports trust once they have reloaded. Unless `has_loaded`, they kept their CAs.
  void note_trust(bool has_loaded);

  const Revocations& record() const { return record_; }
  std::vector<site::PortTrust> trust() const;
  auth::Gate& gate() { return gate_; }
  void apply_tls(rpc::Server& server) const { server.set_web3_tls(web3_tls_, settings_.rpc.web3_plain); }
  site::ClientAccess for_services() const;

 private:
  NodeConfig next_settings() const;
  Result<void> load_policy(const std::string& path);

  NodeConfig& settings_;
  const Log log_;
  auth::Gate gate_;
  Revocations record_;
  std::vector<site::PortTrust> saved_trust_, trust_;  // As update_record() found it, and as it is in force.
  std::shared_ptr<const net::TlsContext> web3_tls_;   // second owner: the server
};

}  // namespace hanse::node
