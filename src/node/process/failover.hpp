// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node process as one of a pair (docs/MAX.md): the stores of its groups, which stay open whatever its role, the links
// with the other process, and etcd. Until it leads, its console port tells only of this.
#pragma once

#include "node/failover/pair.hpp"
#include "node/folder/memory_budget.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::node {

class Failover {
 public:
  // Returns once its first role is known, or etcd has had its chance. `config`, `runtime` and `metrics` outlive it.
  // Errors: those of open_store(), bad_certificate, io (a taken port, named).
  static Result<std::unique_ptr<Failover>> start(const NodeConfig& config, const MemoryShare& memory, Runtime& runtime,
                                                 Registry& metrics, const Log& log);
  ~Failover();  // after the groups have stopped; the standby takes over as the link closes

  failover::Pair& pair();
  Result<void> serve_console(std::function<std::vector<port::Problem>()> other_problems);
  Result<void> start_leading();  // frees the console port
  bool must_restart();       // it has resigned, or a store is broken
  Result<void> reload_certificates();

 private:
  struct Impl;
  explicit Failover(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

}  // namespace hanse::node
