// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Draws a command's progress on standard error. A thread redraws the line a few times per second, so reports are cheap
// and the time advances while the operation is blocked. The destructor erases the line, before the result is printed.
#pragma once

#include <chrono>
#include <mutex>
#include <thread>

#include "base/progress.hpp"
#include "cli/command.hpp"

namespace hanse::cli {

// Returns true if standard error is a terminal and TERM is not "dumb".
bool can_draw_progress();

class ProgressBar {
 public:
  // The bar is disabled with JSON output, and unless can_draw_progress().
  explicit ProgressBar(Format format);
  ProgressBar(const ProgressBar&) = delete;
  ProgressBar& operator=(const ProgressBar&) = delete;
  ~ProgressBar();

  // Returns an empty callback if the bar is disabled. Neither callback may outlive the bar.
  OnProgress on_progress();
  // Returns a replacement for print_notice(). It hides the bar until the next report, so a prompt may follow.
  Notify notify();

 private:
  void update(const Progress& progress);
  void redraw_until_stopped(const std::stop_token& stop);
  void draw();  // The caller holds the mutex.

  std::mutex mutex_;
  Progress progress_;
  bool is_visible_ = false;
  std::chrono::steady_clock::time_point stage_started_at_;
  std::string drawn_;
  std::jthread thread_;  // Destroyed first.
};

}  // namespace hanse::cli
