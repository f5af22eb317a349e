// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The runtime of a process: a thread for each strand, one TBB arena for the CPU work of all groups and one for their
// blocks, which may run for seconds while votes and transactions are checked, the clocks of the operating system.
// Outlives the hosts that use it.
#pragma once

#include <tbb/global_control.h>
#include <tbb/task_arena.h>

#include <atomic>

#include "node/runtime/runtime.hpp"

namespace hanse::node {

// While it lives, strands that this thread wakes and that have little to do get their next turn from this thread, when
// this ends: that takes less time than waking theirs, and a vote goes through a node on one thread. Strands that keep
// files or execute are not among them. Their turns never run inside one another.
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
  static std::size_t client_threads();  // of each owner of client_jobs()
  WorkerLimits worker_limits() const override;
  void at_once(std::size_t count, const std::function<void(std::size_t)>& each) override;
  TimeMs steady_ms() const override;
  TimeMs wall_ms() const override;
  // Of the true time: for development.
  TimeMs wall_ahead() const { return wall_ahead_ms_; }
  void set_wall_ahead(TimeMs ahead_ms) { wall_ahead_ms_ = ahead_ms; }

 private:
  void spread(std::size_t count, const std::function<void(std::size_t)>& each) override;
  static void spread_in(tbb::task_arena& arena, std::size_t count, const std::function<void(std::size_t)>& each);

  const tbb::global_control threads_of_both_;
  tbb::task_arena arena_, blocks_;
  std::atomic<TimeMs> wall_ahead_ms_{0};
};

}  // namespace hanse::node
