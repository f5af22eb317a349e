// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Starts tracing processes for a node. It is thread-safe, and each trace blocks the calling thread.
#pragma once

#include <atomic>

#include "computing/executor/calls/trace.hpp"

namespace hanse::trace_process {

class Processes {
 public:
  // Runs a job with a client's script in a child process of this binary, whose main() must call serve() when given
  // kArgument. Fails with rate_limited if too many traces are running, with execution_failed if the script fails or
  // exceeds a limit, or as executor::run does.
  Result<std::string> trace(const executor::TraceJob& job, const state::StateReader& state);

 private:
  std::atomic<int> running_ = 0;
};

}  // namespace hanse::trace_process
