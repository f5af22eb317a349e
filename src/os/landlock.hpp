// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Restricts the files and TCP ports that a thread and its future children can use, with Linux's Landlock.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace hanse {

struct PortRange {
  std::uint16_t first = 0, last = 0;
};

struct AccessRules {
  std::vector<std::string> readable, writable;  // Files or directories. Those that do not exist are ignored.
  std::vector<PortRange> ports;                 // The TCP ports to connect to, on any host.
};

// Returns the version of the kernel's Landlock interface, or 0 if Landlock is missing or disabled.
int landlock_version();
bool can_restrict_ports();

// Permanently denies everything else that the kernel's version can deny. The thread must have set no_new_privs.
// Returns false, with errno set, on failure.
bool restrict_access(const AccessRules& rules);

// Returns true if `path` is `directory` or is below it. Both must be canonical.
bool is_beneath(const std::filesystem::path& path, const std::filesystem::path& directory);

}  // namespace hanse
