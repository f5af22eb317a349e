// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/kv/access_check.hpp"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <optional>
#include <vector>

namespace hanse::kv {
namespace {

namespace fs = std::filesystem;

std::optional<passwd> entry_of(uid_t user, std::array<char, 4096>& text) {
  passwd entry{}, *found = nullptr;
  const bool is_known = ::getpwuid_r(user, &entry, text.data(), text.size(), &found) == 0 && found != nullptr;
  return is_known ? std::optional(entry) : std::nullopt;
}

std::string name_of(uid_t user) {
  std::array<char, 4096> text{};
  const auto entry = entry_of(user, text);
  return entry ? entry->pw_name : std::to_string(user);
}

std::vector<gid_t> groups_of(uid_t user) {
  std::array<char, 4096> text{};
  const auto entry = entry_of(user, text);
  if (!entry) return {};
  std::vector<gid_t> groups(256);
  int count = static_cast<int>(groups.size());
  ::getgrouplist(entry->pw_name, entry->pw_gid, groups.data(), &count);
  groups.resize(std::min(groups.size(), static_cast<std::size_t>(std::max(count, 0))));
  return groups;
}

// Returns 0 or an errno value. Access by another user is judged by owner and mode only.
int refusal_of(const fs::path& path, uid_t user, int wanted) {
  if (user == ::geteuid()) return ::faccessat(AT_FDCWD, path.c_str(), wanted, AT_EACCESS) == 0 ? 0 : errno;
  struct stat found{};
  if (::stat(path.c_str(), &found) != 0) return errno;
  if (user == 0) return 0;
  const std::vector<gid_t> groups = groups_of(user);
  unsigned bits = found.st_mode;
  if (found.st_uid == user) bits >>= 6;
  else if (std::ranges::find(groups, found.st_gid) != groups.end()) bits >>= 3;
  return (~bits & static_cast<unsigned>(wanted)) == 0 ? 0 : EACCES;
}

bool is_within(const fs::path& path, const fs::path& whole) {
  return std::ranges::mismatch(whole, path).in1 == whole.end();
}

// The suggested command fixes all files in `whole`. `path` may also be an ancestor of `whole`.
Result<void> check_one(const fs::path& path, int wanted, uid_t user, const fs::path& whole) {
  const int reason = refusal_of(path, user, wanted);
  if (reason == 0 || reason == ENOENT || reason == ENOTDIR) return {};
  struct stat found{};
  if (reason != EACCES || ::stat(path.c_str(), &found) != 0)
    return fail(Code::io, "cannot access {}: {}", path.string(), std::strerror(reason));
  const std::string name = name_of(user);
  const std::string command = !is_within(path, whole) ? fmt::format("chmod o+x {}", path.string())
                              : found.st_uid != user  ? fmt::format("chown -R {} {}", name, whole.string())
                                                      : fmt::format("chmod -R u+rwX {}", whole.string());
  return fail(Code::io,
              "{} belongs to {} and has mode {:03o}, so user {}, which runs {}, cannot access it; run '{}' as root",
              path.string(), name_of(found.st_uid), found.st_mode & 0777, name,
              user == ::geteuid() ? "this command" : "the node", command);
}

}  // namespace

Result<void> check_access(const std::string& path, uid_t user, const std::string& whole, bool is_written) {
  const fs::path asked = fs::absolute(path).lexically_normal(), all = fs::absolute(whole).lexically_normal();
  fs::path above;
  for (const fs::path& part : asked.parent_path()) {
    above /= part;
    TRY(check_one(above, X_OK, user, all));
  }
  std::error_code error;
  if (!fs::is_directory(asked, error)) return check_one(asked, is_written ? R_OK | W_OK : R_OK, user, all);
  TRY(check_one(asked, R_OK | W_OK | X_OK, user, all));
  for (fs::directory_iterator at(asked, error), end; !error && at != end; at.increment(error))
    TRY(check_one(at->path(), at->path().filename() == "LOCK" ? R_OK | W_OK : R_OK, user, all));
  return {};
}

Result<void> check_access(const std::string& path) { return check_access(path, ::geteuid(), path, false); }

}  // namespace hanse::kv
