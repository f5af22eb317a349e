// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The node's side of a process that traces. Any thread; each trace blocks its own.
#pragma once

#include <atomic>

#include "computing/executor/calls/trace.hpp"

namespace hanse::trace_process {

class Processes {
 public:
  // Runs the job, which a client's script takes part in, in a process of this very program: its main() calls serve()
  // when it is told kArgument. Errors: rate_limited when as many run as may, execution_failed for what the script did
  // wrong or took too much of, and those of executor::run.
  Result<std::string> trace(const executor::TraceJob& job, const state::StateReader& state);

 private:
  std::atomic<int> running_ = 0;
};

}  // namespace hanse::trace_process
