// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How a long operation reports its progress. An operation is a sequence of stages, and each stage counts from zero.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

namespace hanse {

enum class ProgressUnit : std::uint8_t { bytes, blocks, files, transactions, items };

struct Progress {
  std::string stage;  // For example, "group0: copying".
  ProgressUnit unit = ProgressUnit::items;
  std::uint64_t done = 0;
  std::uint64_t total = 0;  // Zero if the total is unknown.
};

// Is called on the operation's thread, possibly for every block, so it must be cheap. It may be empty.
using OnProgress = std::function<void(const Progress&)>;

inline void report_progress(const OnProgress& on_progress, const Progress& progress) {
  if (on_progress) on_progress(progress);
}

// Returns a callback that puts `subject`, such as a group's ID, in front of each stage's name.
inline OnProgress with_subject(const OnProgress& on_progress, const std::string& subject) {
  if (!on_progress) return {};
  return [on_progress, subject](Progress progress) {
    progress.stage = subject + ": " + progress.stage;
    on_progress(progress);
  };
}

// Counts the work of one stage. The constructor reports the start of the stage.
class ProgressStage {
 public:
  ProgressStage() = default;
  ProgressStage(OnProgress on_progress, std::string name, ProgressUnit unit, std::uint64_t total)
      : on_progress_(std::move(on_progress)), progress_{std::move(name), unit, 0, total} {
    set_done(0);
  }

  void advance(std::uint64_t amount = 1) { set_done(progress_.done + amount); }
  void set_done(std::uint64_t done) {
    progress_.done = done;
    report_progress(on_progress_, progress_);
  }

 private:
  OnProgress on_progress_;
  Progress progress_;
};

}  // namespace hanse
