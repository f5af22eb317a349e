// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Counts CPU cores, for sizing thread pools.
#pragma once

#include <sched.h>

#include <algorithm>
#include <cstddef>
#include <thread>

namespace hanse {

// Returns the number of cores that this process may run on, which taskset or a container's cpuset can restrict.
inline std::size_t core_count() {
  cpu_set_t allowed;
  if (sched_getaffinity(0, sizeof allowed, &allowed) == 0) return static_cast<std::size_t>(CPU_COUNT(&allowed));
  return std::max(1u, std::thread::hardware_concurrency());
}

}  // namespace hanse
