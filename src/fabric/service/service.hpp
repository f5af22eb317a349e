// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// All of Fabric that a node runs, on a thread of its own and with its own ports and stores. It shares only the worker
// pool, the log and the metrics with the node's groups.
#pragma once
#include <memory>

#include "access/port/caller.hpp"
#include "base/log.hpp"
#include "base/metrics.hpp"
#include "node/runtime/runtime.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::fabric {

struct Roles;

class Service {
 public:
  // Null where the folder has no fabric.ini. Errors: bad_config, bad_certificate, bad_key, io (a port is taken).
  static Result<std::unique_ptr<Service>> start(const std::string& node_folder, node::Runtime& runtime,
                                                Registry& metrics, const Log& log);
  ~Service();

  Roles roles() const;
  port::Caller<port::HealthPort> health();                         // for callers that stop before it; any thread
  std::string why_not_ready(const std::string& channel_id) const;  // a line for each reason; any thread
  // For a backup, as fabric::copy_stores(). Any thread but its own.
  Result<void> copy_stores(const std::string& to) const;

 private:
  struct Impl;
  explicit Service(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::fabric
