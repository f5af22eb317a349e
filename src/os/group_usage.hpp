// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Measures the threads and the memory of a process group that no process can leave. It finds new threads by testing the
// IDs that the kernel has assigned since the last measurements, so its cost does not depend on the size of /proc.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <deque>
#include <map>
#include <optional>

namespace hanse {

struct GroupUsage {
  std::size_t thread_count = 0;
  std::uint64_t memory_bytes = 0;  // Resident and swapped memory and page tables, without the cache of files.
  bool is_complete = true;         // False if /proc did not show everything.
};

class GroupMeter {
 public:
  // The group's leader must be its oldest process.
  explicit GroupMeter(pid_t group) : group_(group), cursors_{group - 1} {}
  GroupUsage measure();

 private:
  void find_threads(pid_t after, pid_t last);

  const pid_t group_;
  std::deque<pid_t> cursors_;         // The newest ID at each recent measurement.
  std::map<pid_t, pid_t> processes_;  // By thread. 0 until the thread's status has been read.
};

// Returns the ID that the kernel assigned last, or nothing if /proc/loadavg is hidden.
std::optional<pid_t> newest_process_id();

// Counts the threads of this process's user, as RLIMIT_NPROC does.
std::size_t count_user_threads();

}  // namespace hanse
