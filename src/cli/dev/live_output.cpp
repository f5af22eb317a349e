// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/dev/live_output.hpp"

#include <fmt/format.h>
#include <limits.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>

namespace hanse::cli {
namespace {

constexpr std::size_t kWriteBytesMax = PIPE_BUF;  // a writable pipe accepts this without blocking
constexpr int kPollTimeoutMs = 100;

}  // namespace

void LiveOutput::begin() {
  thread_ = std::thread([this] { run(); });
}

LiveOutput::~LiveOutput() {
  {
    const std::lock_guard lock(mutex_);
    ends_ = true;
  }
  changed_.notify_one();
  if (thread_.joinable()) thread_.join();
}

void LiveOutput::write(std::string_view lines) {
  {
    const std::lock_guard lock(mutex_);
    if (waiting_.size() + lines.size() > kWaitingMax) {
      dropped_ += static_cast<std::size_t>(std::ranges::count(lines, '\n'));
      return;
    }
    if (dropped_ > 0) waiting_ += fmt::format("… {} line(s) omitted\n", std::exchange(dropped_, 0));
    waiting_ += lines;
  }
  changed_.notify_one();
}

bool LiveOutput::write_some(std::string_view& text) const {
  pollfd ready{.fd = descriptor_, .events = POLLOUT, .revents = 0};
  if (poll(&ready, 1, kPollTimeoutMs) <= 0) return false;
  const ssize_t written = ::write(descriptor_, text.data(), std::min(text.size(), kWriteBytesMax));
  if (written < 0 && errno != EINTR && errno != EAGAIN) text = {};  // the reader went away
  if (written > 0) text.remove_prefix(static_cast<std::size_t>(written));
  return true;
}

void LiveOutput::run() {
  for (;;) {
    std::string taken;
    {
      std::unique_lock lock(mutex_);
      changed_.wait(lock, [this] { return ends_ || !waiting_.empty(); });
      if (waiting_.empty()) return;
      taken = std::exchange(waiting_, {});
    }
    for (std::string_view text = taken; !text.empty();) {
      if (write_some(text)) continue;
      const std::lock_guard lock(mutex_);
      if (ends_) return;
    }
  }
}

}  // namespace hanse::cli
