// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Bulk work yields to the threads that carry a block from proposal to decision. Otherwise a flood of transactions
// delays every step of consensus until its timer fires, and the view change costs more than the flood.
#pragma once

#include <sys/resource.h>
#include <unistd.h>

#include <cstdint>

namespace hanse::node {

// Added to the nice value of the process. Each step of four cuts a thread's share of a busy CPU by more than half.
enum class Niceness : std::uint8_t { bulk_work = 4, client_jobs = 8 };

inline void lower_thread_priority(Niceness niceness) {
  const int of_process = getpriority(PRIO_PROCESS, static_cast<id_t>(getpid()));
  setpriority(PRIO_PROCESS, static_cast<id_t>(gettid()), of_process + static_cast<int>(niceness));
}

}  // namespace hanse::node
