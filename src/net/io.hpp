// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The threads that wait for sockets. A loop is one thread with one event queue; a connection lives on one loop for its
// whole life, so that what belongs to it needs no lock. The pool outlives everything that runs on it.
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <vector>

#include "base/result.hpp"

namespace hanse::net {

using Task = std::move_only_function<void()>;
// How long a loop that has nothing to do leaves what comes next to gather; asked on the loop. Being woken for each
// message costs more than the message, and work that stands in a long line gains nothing by it.
using Rest = std::function<std::chrono::microseconds()>;

class IoLoop {
 public:
  struct Context;  // io_context.hpp, for the sources of this module

  explicit IoLoop(Rest rest = {});
  ~IoLoop();

  void post(Task task);                                       // any thread; runs on the loop's thread
  void run_and_wait(Task task);                               // from another thread, while the loop runs
  void after(std::chrono::milliseconds delay, Task task);     // any thread; cannot be taken back
  bool is_current() const;                                    // called on the loop's own thread?
  void stop();                                                // joins; tasks that have not run never do
  Context& context() { return *context_; }

 private:
  std::unique_ptr<Context> context_;
};

class IoPool {
 public:
  explicit IoPool(std::size_t thread_count, const Rest& rest = {});  // at least one is started
  ~IoPool();
  void stop();                                 // joins all threads; tasks that have not run never do

  IoLoop& next();                              // takes turns; any thread
  IoLoop& at(std::size_t index) { return *loops_[index]; }
  std::size_t size() const { return loops_.size(); }

 private:
  std::vector<std::unique_ptr<IoLoop>> loops_;
  std::atomic<std::size_t> turn_ = 0;
};

// Whether a listener could be opened there. Errors: bad_config (host), io (the port is taken).
Result<void> check_port_is_free(const std::string& host, std::uint16_t port);

}  // namespace hanse::net
