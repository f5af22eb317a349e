// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node process: the groups of its folder with their stores. In the Air form the gateway and the RPC server are
// in it too, joined by local calls; in the Pro form they are services that dial in (site_ports.hpp). Several nodes can
// live in one process (`hanse dev`). Signals and waiting are the caller's.
#pragma once

#include <cstdint>
#include <memory>

#include "node/development/development_plan.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::node {

class NodeProcess {
 public:
  // Serving when it returns. Errors: bad_config, io (a taken port, named), in_use, wrong_genesis, corrupt,
  // newer_data, older_data.
  // With a plan it is a developer's node: alone, in memory, signing with the plan's keys, and it serves the development
  // port (development.hpp).
  static Result<std::unique_ptr<NodeProcess>> start(NodeConfig config, std::optional<DevelopmentPlan> development = {});
  ~NodeProcess();  // stops RPC, gateway, groups, stores, in this order; what was acknowledged is durable

  // Reads the folder's config.ini again and takes its allow and deny lists; all but these and the groups needs a
  // restart. Reads the files of TLS again: certificates, authorities, revocation lists. Sessions that the new ones do
  // not let in end at once. A file with an error is logged and changes nothing. The log goes on in a new file when
  // somebody has moved the present one away.
  void reload();

  // True when a store cannot go on as it is and can once the node begins again, in this process: one that turned out
  // damaged and that the other members can replace, or one whose disk takes writes again. Asked from time to time; what
  // a start needs to know of the group when its store cannot be read is kept on the way (open_store.hpp).
  bool must_restart();

  // Of a process with [failover]: starts its groups and ports once it leads; until then the rest of this class does
  // nothing. Errors: those of start(). To be called every poll_interval().
  Result<void> follow_role();
  std::chrono::milliseconds poll_interval() const;
  // Copies stores for who asked for it (copy_request.hpp). From time to time.
  void answer_copy_requests();

  // Starts and stops groups as the folder says, if a command has asked for it (group_status.hpp). From time to time.
  void answer_group_request();
  const NodeConfig& config() const;  // with the groups as they are now

  Result<std::string> dump_state();  // of a developer's node (state_file.hpp)

  std::uint16_t native_port() const;  // 0: not served
  std::uint16_t web3_port() const;
  std::uint16_t console_port() const;

 private:
  struct Impl;
  explicit NodeProcess(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::node
