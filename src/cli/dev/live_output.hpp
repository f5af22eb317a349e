// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes text to a descriptor from many threads without blocking them, because a parent process may stop reading after
// the first lines. Text that arrives faster than it is read is dropped and counted.
#pragma once

#include <condition_variable>
#include <mutex>
#include <string>
#include <string_view>
#include <thread>

namespace hanse::cli {

class LiveOutput {
 public:
  explicit LiveOutput(int descriptor) : descriptor_(descriptor) {}  // which outlives this
  ~LiveOutput();                                                    // flushes unless the reader has stalled
  LiveOutput(const LiveOutput&) = delete;

  void begin();  // Starts writing. Call it once; earlier text is buffered.

  void write(std::string_view lines);

 private:
  void run();
  bool write_some(std::string_view& text) const;  // Returns false if the descriptor is not writable.

  static constexpr std::size_t kWaitingMax = 4u << 20;

  const int descriptor_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::string waiting_;
  std::size_t dropped_ = 0;  // lines
  bool ends_ = false;
  std::thread thread_;
};

}  // namespace hanse::cli
