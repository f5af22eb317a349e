// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The production Runtime: a thread per strand, the system clocks, and two worker pools shared by all groups. Blocks
// have their own pool, because they may execute for seconds while votes and transactions need verifying. It must
// outlive the hosts that use it.
#pragma once

#include <atomic>

#include "node/runtime/runtime.hpp"
#include "node/runtime/worker_pool.hpp"

namespace hanse::node {

// Lightly loaded strands that this thread wakes within this scope run their next task on this thread when the scope
// ends. That is faster than waking their threads, and lets a vote pass through a node on one thread. Strands that do
// file I/O or execute blocks are excluded. Tasks never nest.
class RunInline {
 public:
  RunInline();
  ~RunInline();
  RunInline(const RunInline&) = delete;
  RunInline& operator=(const RunInline&) = delete;

 private:
  const bool outermost_;
};

class Threads final : public Runtime {
 public:
  Threads();
  std::unique_ptr<Strand> strand(StrandKind kind, Turn turn) override;
  std::unique_ptr<Jobs> jobs() override;
  std::unique_ptr<Jobs> client_jobs() override;
  static std::size_t client_threads();  // Returns the thread count per owner of client_jobs().
  WorkerLimits worker_limits() const override;
  void at_once(std::size_t count, const std::function<void(std::size_t)>& each) override;
  TimeMs steady_ms() const override;
  TimeMs wall_ms() const override;
  // The offset of wall_ms() from the real time, for development chains.
  TimeMs wall_ahead() const { return wall_ahead_ms_; }
  void set_wall_ahead(TimeMs ahead_ms) { wall_ahead_ms_ = ahead_ms; }

 private:
  void spread(std::size_t count, const std::function<void(std::size_t)>& each) override;

  WorkerPool workers_, block_workers_;
  std::atomic<TimeMs> wall_ahead_ms_{0};
};

}  // namespace hanse::node
