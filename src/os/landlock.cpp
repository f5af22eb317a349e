// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/landlock.hpp"

#include <linux/landlock.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>

#include "os/file_descriptor.hpp"

namespace hanse {
namespace {

// The headers of Debian 12 end at version 2, so later parts of the interface are declared here.
struct RulesetAttributes {
  std::uint64_t files = 0, network = 0, scopes = 0;
};
struct PortRule {
  std::uint64_t access = 0, port = 0;
};
constexpr int kReferVersion = 2, kTruncateVersion = 3, kPortsVersion = 4, kScopesVersion = 6;
constexpr int kPortRuleType = 2;
constexpr std::uint64_t kReferAccess = 1U << 13, kTruncateAccess = 1U << 14;
constexpr std::uint64_t kBindAccess = 1, kConnectAccess = 2;
constexpr std::uint64_t kAbstractSocketScope = 1, kSignalScope = 2;

constexpr std::uint64_t kReadAccess =
    LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR;
constexpr std::uint64_t kFileAccess =
    LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE | kTruncateAccess;

bool allow_path(int ruleset, const std::string& path, std::uint64_t access) {
  const auto file = FileDescriptor::open(path, O_PATH);
  struct stat status{};
  if (!file || ::fstat(file.get(), &status) != 0) return true;
  const landlock_path_beneath_attr rule{S_ISDIR(status.st_mode) ? access : access & kFileAccess, file.get()};
  return ::syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &rule, 0) == 0;
}

bool allow_ports(int ruleset, PortRange range, std::uint64_t access) {
  for (PortRule rule{access, range.first}; rule.port <= range.last; ++rule.port)
    if (::syscall(SYS_landlock_add_rule, ruleset, kPortRuleType, &rule, 0) != 0) return false;
  return true;
}

}  // namespace

int landlock_version() {
  return std::max(
      0, static_cast<int>(::syscall(SYS_landlock_create_ruleset, nullptr, 0, LANDLOCK_CREATE_RULESET_VERSION)));
}

bool can_restrict_ports() { return landlock_version() >= kPortsVersion; }

bool restrict_access(const AccessRules& rules) {
  const int version = landlock_version();
  RulesetAttributes handled{.files = (LANDLOCK_ACCESS_FS_MAKE_SYM << 1) - 1};
  if (version >= kReferVersion) handled.files |= kReferAccess;
  if (version >= kTruncateVersion) handled.files |= kTruncateAccess;
  if (version >= kPortsVersion) handled.network = kBindAccess | kConnectAccess;
  if (version >= kScopesVersion) handled.scopes = kAbstractSocketScope | kSignalScope;
  // An older kernel accepts the larger struct, because the members that it does not know are zero.
  const FileDescriptor ruleset(static_cast<int>(::syscall(SYS_landlock_create_ruleset, &handled, sizeof handled, 0)));
  if (!ruleset) return false;
  for (const std::string& path : rules.readable)
    if (!allow_path(ruleset.get(), path, kReadAccess)) return false;
  for (const std::string& path : rules.writable)
    if (!allow_path(ruleset.get(), path, handled.files)) return false;
  if (handled.network != 0) {
    // Port 0 lets the kernel choose, so the thread cannot take the port of a server that is restarting.
    if (!allow_ports(ruleset.get(), {0, 0}, kBindAccess)) return false;
    for (const PortRange range : rules.ports)
      if (!allow_ports(ruleset.get(), range, kConnectAccess)) return false;
  }
  return ::syscall(SYS_landlock_restrict_self, ruleset.get(), 0) == 0;
}

bool is_beneath(const std::filesystem::path& path, const std::filesystem::path& directory) {
  return (path / "").native().starts_with((directory / "").native());
}

}  // namespace hanse
