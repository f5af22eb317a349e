// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs one apply, upgrade or rollback at a time on its own thread, and keeps its progress, so that a page can be closed
// and opened again while it runs. All functions are thread-safe. The destructor waits for the run.
#pragma once

#include <mutex>
#include <thread>

#include "apps/deploy/run/apply.hpp"

namespace hanse::deploy::page {

constexpr std::array<std::string_view, 3> kGoalNames{"apply", "upgrade", "rollback"};  // in the order of Goal

class ApplyJob {
 public:
  // `report` is also told of each step, on the run's threads.
  explicit ApplyJob(ReportProgress report) : report_(std::move(report)) {}

  // Forgets the previous run and starts another. Errors: in_use (a run is in progress).
  Result<void> start(Deployment deployment, ApplyOptions options);
  bool is_running() const;

  // Returns {"id", "running", "goal", "plan", "started_ms", "elapsed_ms", "steps"}, and "result" or "error" once the
  // run has ended. Before the first run, the ID is 0.
  std::string to_json() const;

 private:
  void record(const Progress& progress);

  const ReportProgress report_;
  mutable std::mutex mutex_;
  std::uint64_t id_ = 0;
  ApplyOptions options_;
  std::int64_t started_ms_ = 0, ended_ms_ = 0;
  std::vector<Progress> steps_;  // One entry for each step. A run repeats no step more than a few times.
  std::optional<Result<ApplyResult>> result_;
  std::jthread thread_;  // It is last, so that it ends before the other members are destroyed.
};

}  // namespace hanse::deploy::page
