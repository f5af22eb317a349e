// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/progress/progress_bar.hpp"

#include <sys/ioctl.h>
#include <unistd.h>

#include <condition_variable>
#include <cstdio>
#include <cstdlib>

#include "cli/progress/progress_line.hpp"

namespace hanse::cli {
namespace {

constexpr std::chrono::milliseconds kRedrawInterval{200};

// Leaves the last column free, because writing to it wraps the line on some terminals.
std::size_t usable_terminal_width() {
  winsize window{};
  const bool is_known = ::ioctl(STDERR_FILENO, TIOCGWINSZ, &window) == 0 && window.ws_col > 0;
  return is_known ? window.ws_col - 1U : 79;
}

bool is_background_job() {
  const pid_t foreground = ::tcgetpgrp(STDERR_FILENO);
  return foreground > 0 && foreground != ::getpgrp();
}

}  // namespace

bool can_draw_progress() {
  const char* terminal = std::getenv("TERM");
  return ::isatty(STDERR_FILENO) != 0 && (terminal == nullptr || std::string_view(terminal) != "dumb");
}

ProgressBar::ProgressBar(Format format) {
  if (format == Format::text && can_draw_progress())
    thread_ = std::jthread([this](const std::stop_token& stop) { redraw_until_stopped(stop); });
}

ProgressBar::~ProgressBar() {
  const std::lock_guard lock(mutex_);
  is_visible_ = false;
  draw();
}

OnProgress ProgressBar::on_progress() {
  if (!thread_.joinable()) return {};
  return [this](const Progress& progress) { update(progress); };
}

Notify ProgressBar::notify() {
  return [this](const std::string& line) {
    const std::lock_guard lock(mutex_);
    is_visible_ = false;
    draw();
    print_notice(line);
  };
}

void ProgressBar::update(const Progress& progress) {
  const std::lock_guard lock(mutex_);
  const bool is_new_stage = progress.stage != progress_.stage || (progress.done == 0 && progress_.done > 0);
  if (is_new_stage) stage_started_at_ = std::chrono::steady_clock::now();
  progress_ = progress;
  is_visible_ = true;
  if (is_new_stage || progress.done == progress.total) draw();
}

void ProgressBar::redraw_until_stopped(const std::stop_token& stop) {
  std::condition_variable_any stopped;
  std::unique_lock lock(mutex_);
  while (!stopped.wait_for(lock, stop, kRedrawInterval, [&] { return stop.stop_requested(); })) draw();
}

void ProgressBar::draw() {
  const auto elapsed =
      std::chrono::floor<std::chrono::milliseconds>(std::chrono::steady_clock::now() - stage_started_at_);
  std::string line = is_visible_ ? render_progress(progress_, elapsed, usable_terminal_width()) : "";
  if (line == drawn_ || is_background_job()) return;
  std::fprintf(stderr, "\r%s\x1b[K", line.c_str());
  drawn_ = std::move(line);
}

}  // namespace hanse::cli
