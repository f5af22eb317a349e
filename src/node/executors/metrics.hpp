// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The kinds and outcomes of jobs, and the metrics that both nodes and executors keep for them.
#pragma once

#include <array>

#include "base/metrics.hpp"

namespace hanse::node::executors {

enum class JobKind : std::uint8_t { part, query, signers };
inline constexpr std::array kJobKinds{"part", "query", "signers"};

template <class T>
struct ByKind {
  std::array<T, kJobKinds.size()> all{};
  T& operator[](JobKind kind) { return all[static_cast<std::size_t>(kind)]; }
  const T& operator[](JobKind kind) const { return all[static_cast<std::size_t>(kind)]; }
};

// An executor reports only the first three outcomes.
enum class JobOutcome : std::uint8_t { done, failed, cancelled, late, malformed, wrong };
inline constexpr std::array kJobOutcomes{"done", "failed", "cancelled", "late", "malformed", "wrong"};

class JobMetrics {
 public:
  explicit JobMetrics(Registry& registry)
      : threads(registry.gauge("hanse_executor_threads", "Executor threads that accept jobs.")) {
    for (std::size_t kind = 0; kind < kJobKinds.size(); ++kind) {
      const Labels labels{{"kind", kJobKinds[kind]}};
      for (std::size_t outcome = 0; outcome < kJobOutcomes.size(); ++outcome)
        jobs_.all[kind][outcome] = &registry.counter("hanse_executor_jobs_total", "Executor jobs, by kind and outcome.",
                                                     {labels.front(), {"outcome", kJobOutcomes[outcome]}});
      run_seconds_.all[kind] = &registry.histogram(
          "hanse_executor_run_seconds", "Run time of executor jobs, excluding waits.", kSecondsBounds, labels);
      wait_seconds_.all[kind] = &registry.histogram(
          "hanse_executor_wait_seconds", "Time that executor jobs spent waiting for state.", kSecondsBounds, labels);
    }
  }

  Counter& jobs(JobKind kind, JobOutcome outcome) const { return *jobs_[kind][static_cast<std::size_t>(outcome)]; }
  void observe(JobKind kind, std::uint32_t run_us, std::uint32_t wait_us) const {
    run_seconds_[kind]->observe(run_us / 1e6);
    wait_seconds_[kind]->observe(wait_us / 1e6);
  }

  Gauge& threads;

 private:
  ByKind<std::array<Counter*, kJobOutcomes.size()>> jobs_;
  ByKind<Histogram*> run_seconds_, wait_seconds_;
};

}  // namespace hanse::node::executors
