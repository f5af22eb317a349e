// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// How much memory this process may use.
#pragma once

#include <cstddef>
#include <string>

namespace hanse {

// Returns the machine's physical memory or the limit of this process's cgroup, whichever is lower. It is read once.
std::size_t memory_limit_bytes();

// Returns the lowest memory limit of a cgroup and its ancestors (version 1 or 2), or SIZE_MAX if there is none.
// `membership` is the content of /proc/PID/cgroup, and `mount` the directory where cgroups are mounted.
std::size_t cgroup_memory_limit(const std::string& membership, const std::string& mount);

}  // namespace hanse
