// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs the groups of one node directory. In Air mode it also hosts the gateway and RPC server, connected by local
// calls; in Pro mode these are services that dial in (site_ports.hpp). Several nodes can share a process (`hanse dev`).
// The caller handles signals and runs the main loop.
#pragma once

#include <cstdint>
#include <memory>

#include "node/config/node_config.hpp"
#include "node/development/development_plan.hpp"

namespace hanse::node {

class NodeProcess {
 public:
  // Starts the node, which is serving on return. With a plan, it is a single in-memory development node that signs with
  // the plan's keys and serves the development methods (development.hpp). Errors: bad_config, io (names a port that is
  // in use), in_use, wrong_genesis, corrupt, newer_data, older_data.
  static Result<std::unique_ptr<NodeProcess>> start(NodeConfig config, std::optional<DevelopmentPlan> development = {});
  // Stops RPC, hands over leadership, and stops the gateway, groups and databases, in that order. Acknowledged data is
  // durable.
  ~NodeProcess();

  // Reloads the allow and deny lists from config.ini; other settings, except groups, need a restart. Also reloads TLS
  // certificates, CAs and revocation lists, and immediately closes sessions that they reject. An invalid file is logged
  // and changes nothing. Reopens the log file if it has been moved.
  void reload();
  // From now on, publishes the settings in force (running_settings.hpp). The caller must hold the directory's lock.
  void publish_settings();

  // Restarts each group whose database has been repaired or fetched, or whose disk is writable again. Returns true if
  // that takes a restart of the whole node within this process, as in a failover pair. Call it periodically. It also
  // saves what a restart needs to know about a group whose database is unreadable (open_store.hpp).
  bool must_restart();

  // With [failover], starts the groups and listeners once the process is primary; until then the other functions do
  // nothing. Call it every poll_interval(). Errors: those of start().
  Result<void> follow_role();
  std::chrono::milliseconds poll_interval() const;
  // Serves pending requests for database copies (recovery/backup.hpp). Call it periodically.
  void answer_copy_requests();

  // Starts and stops groups if a command has requested it (group_status.hpp). Call it periodically.
  void answer_group_request();
  const NodeConfig& config() const;  // with the groups as they are now

  Result<std::string> dump_state();  // Requires a development node. See state_file.hpp.

  std::uint16_t native_port() const;  // 0: not served
  std::uint16_t wasm_port() const;    // 0: not served
  std::uint16_t web3_port() const;
  std::uint16_t console_port() const;

 private:
  struct Impl;
  explicit NodeProcess(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::node
