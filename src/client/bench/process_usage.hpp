// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the resource usage of local processes from /proc.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::bench {

struct ProcessUsage {
  double cpu_us = 0;
  std::map<std::string, double> thread_cpu_us;  // Running threads, summed by name.
  std::optional<double> written_bytes;          // Absent if it cannot be read, as for another user's process.
  double network_bytes = 0;                     // Sent by any process in the first process's network namespace.
  double peak_rss_mib = 0;                      // The maximum over the processes since they started.
};

// Returns the total usage so far. `pids` must not be empty. Errors: not_found.
Result<ProcessUsage> read_usage(const std::vector<int>& pids);

// Returns the growth of the counters, and the later peak of memory.
ProcessUsage usage_between(const ProcessUsage& before, ProcessUsage after);

// Waits until the processes have finished background work such as compactions. Returns false if they are still busy
// after 30 seconds. Errors: not_found.
Result<bool> wait_until_idle(const std::vector<int>& pids);

}  // namespace hanse::bench
