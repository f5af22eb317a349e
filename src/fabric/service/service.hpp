// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a node's Fabric peer and orderer on their own thread, with their own ports and databases. They share only the
// worker pool, the log and the metrics with the node's groups.
#pragma once
#include <memory>

#include "access/port/caller.hpp"
#include "base/log.hpp"
#include "base/metrics.hpp"
#include "fabric/transport/stores.hpp"
#include "node/config/archive_config.hpp"
#include "node/runtime/runtime.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::fabric {

struct Roles;

class Service {
 public:
  // Returns null if the directory has no fabric.ini. Errors: bad_config, bad_certificate, bad_key, io (a port is in
  // use). With `replication`, a busy port is reported as a problem and opened later.
  static Result<std::unique_ptr<Service>> start(const std::string& node_folder, ChannelMemory memory,
                                                std::optional<Replication> replication, node::Runtime& runtime,
                                                Registry& metrics, const Log& log,
                                                const node::ArchiveConfig& archive = {});
  ~Service();

  // The peer and the orderer live as long as the service. Access them only within Roles::run_and_wait().
  Roles roles() const;
  port::Caller<port::HealthPort> health();  // Thread-safe. The result must not outlive the service.
  std::string why_not_ready(const std::string& channel_id) const;  // Returns one line per reason. Thread-safe.
  // Copies the databases for a backup, like fabric::copy_stores(). Must not be called on the service's own threads.
  Result<void> copy_stores(const std::string& to) const;
  // Prepares the orderer's channels for a shutdown (group::BeginHandover). The same threading rule applies to both.
  void begin_handover();
  bool has_handed_over() const;

 private:
  struct Impl;
  explicit Service(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::fabric
