// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/memory.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <sstream>

#include "base/parse_int.hpp"
#include "os/files.hpp"

namespace hanse {
namespace {

// A container sees its own cgroup at the mount point, so the directories along `group` need not exist.
std::size_t lowest_limit(const std::string& mount, std::string group, std::string_view file) {
  std::size_t lowest = SIZE_MAX;
  for (group += '/'; group.contains('/');) {
    group.resize(group.rfind('/'));
    const std::string text = read_small_file(fmt::format("{}{}/{}", mount, group, file)).value_or("max");
    lowest = std::min(lowest, parse_int<std::size_t>(text.substr(0, text.find('\n'))).value_or(SIZE_MAX));
  }
  return lowest;
}

}  // namespace

std::size_t cgroup_memory_limit(const std::string& membership, const std::string& mount) {
  std::size_t lowest = SIZE_MAX;
  std::istringstream lines(membership);
  for (std::string line; std::getline(lines, line);) {
    const std::string group = line.substr(std::min(line.find('/'), line.size()));
    if (line.starts_with("0::"))
      lowest = std::min({lowest, lowest_limit(mount, group, "memory.max"), lowest_limit(mount, group, "memory.high")});
    else if (line.contains(":memory:"))
      lowest = std::min(lowest, lowest_limit(mount + "/memory", group, "memory.limit_in_bytes"));
  }
  return lowest;
}

std::size_t memory_limit_bytes() {
  static const std::size_t limit =
      std::min(static_cast<std::size_t>(sysconf(_SC_PHYS_PAGES)) * static_cast<std::size_t>(sysconf(_SC_PAGESIZE)),
               cgroup_memory_limit(read_small_file("/proc/self/cgroup").value_or(""), "/sys/fs/cgroup"));
  return limit;
}

}  // namespace hanse
