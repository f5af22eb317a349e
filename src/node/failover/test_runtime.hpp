// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: runs strands under a virtual clock.
#pragma once

#include <map>

#include "node/runtime/runtime.hpp"

namespace hanse::failover {

class SteppedRuntime final : public node::Runtime {
 public:
  void run_for(TimeMs duration_ms) {
    for (const TimeMs end_ms = now_ms_ + duration_ms; now_ms_ < end_ms; now_ms_ += 50)
      for (const auto& [kind, turn] : turns_)
        if (kind != held) turn();
  }

  std::unique_ptr<node::Strand> strand(node::StrandKind kind, node::Turn turn) override {
    turns_[kind] = std::move(turn);
    return std::make_unique<IdleStrand>();
  }
  std::unique_ptr<node::Jobs> jobs() override { return nullptr; }
  WorkerLimits worker_limits() const override { return {}; }
  TimeMs steady_ms() const override { return now_ms_; }
  TimeMs wall_ms() const override { return now_ms_; }

  std::optional<node::StrandKind> held;  // This strand gets no turns.

 private:
  struct IdleStrand final : node::Strand {
    void wake() override {}
    void stop() override {}
  };
  void spread(std::size_t, const std::function<void(std::size_t)>&) override {}

  std::map<node::StrandKind, node::Turn> turns_;
  TimeMs now_ms_ = 1'000'000;
};

}  // namespace hanse::failover
