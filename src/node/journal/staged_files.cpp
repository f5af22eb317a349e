// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/journal/staged_files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <set>

#include "crypto/suite.hpp"
#include "keys/encryption/encrypted_pem.hpp"
#include "keys/encryption/node_keys.hpp"
#include "node/config/paths.hpp"
#include "node/stores/open_store.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

// Resolves symbolic links in the directories, but not in the file name.
fs::path resolve_target(const std::string& path) {
  std::error_code failed;
  const fs::path whole = fs::absolute(path, failed);
  const fs::path directory = fs::weakly_canonical(whole.parent_path(), failed);
  return failed ? whole : directory / whole.filename();
}

fs::path relative_if_below(const fs::path& path, const fs::path& base) {
  const fs::path inside = path.lexically_relative(base);
  return inside.empty() || *inside.begin() == ".." ? path : inside;
}

bool removes_nothing(const FileWrite& file) {
  return file.text.empty() && !entry_exists(file.path) && !entry_exists(staged_path(file.path));
}

Result<Hash> digest_of_file(const fs::path& path) {
  const auto text = TRY(path_exists(path) ? read_small_file(path) : Result<std::string>(""));
  return sha256(as_bytes(text));
}

std::vector<fs::path> missing_directories(const fs::path& file) {
  std::vector<fs::path> missing;
  for (fs::path path = file.parent_path(); path.has_relative_path() && !entry_exists(path); path = path.parent_path())
    missing.insert(missing.begin(), path);
  return missing;
}

// A new standby gets its encryption.ini in the same change as its keys, so as_stored() cannot find that file yet.
Result<std::string> stored_text(const FileWrite& file) {
  if (file.is_as_stored || !encryption::has_open_private_key(file.text)) return file.text;
  const std::string keys_file =
      staged_path(resolve_target(file.path).parent_path().parent_path() / encryption::kKeysFileName);
  if (read_small_file(keys_file).value_or("").empty()) return encryption::as_stored(file.path, file.text);
  const auto keys = TRY(encryption::load_node_keys(keys_file));
  return encryption::encrypt_pem(keys.ring.front(), file.text);
}

Result<void> stage_file(const FileWrite& file) {
  const auto text = TRY(stored_text(file));
  const std::string path = staged_path(resolve_target(file.path));
  if (entry_exists(path)) ::unlink(path.c_str());
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, file.mode);
  if (descriptor < 0) return fail(Code::io, "cannot write {}: {}", file.path, std::strerror(errno));
  auto written = write_and_sync(descriptor, text, file.path);
  ::close(descriptor);
  return written ? inherit_owner(path) : written;
}

Result<void> install_file(const fs::path& target, const Hash& old_digest) {
  const std::string staged = staged_path(target);
  const auto digest = TRY(digest_of_file(target));
  if (entry_exists(target) && digest != old_digest)
    return fail(Code::refused,
                "{0} was edited during an unfinished change. Merge the staged version, {1}, into it, delete {1} and "
                "run the command again",
                target.string(), staged);
  std::error_code failed;
  if (fs::is_empty(staged, failed)) {
    fs::remove(target, failed);
    if (!failed) fs::remove(staged, failed);
  } else {
    fs::rename(staged, target, failed);
  }
  if (failed) return fail(Code::io, "cannot replace {}: {}", target.string(), failed.message());
  return {};
}

Result<void> sync_directories(const std::set<fs::path>& directories) {
  for (const fs::path& directory : directories) TRY(sync_path(directory));
  return {};
}

}  // namespace

std::string staged_path(const std::string& path) {
  fs::path staged(path);
  return staged.replace_filename(fmt::format(".{}.staged", staged.filename().string()));
}

Result<StagePlan> plan_staging(const FileWrites& files, const std::string& base) {
  StagePlan plan;
  std::set<fs::path> seen;
  for (const FileWrite& file : files) {
    const fs::path target = resolve_target(file.path);
    if (removes_nothing(file) || !seen.insert(target).second) continue;
    const auto digest = TRY(digest_of_file(target));
    plan.targets.emplace_back(relative_if_below(target, base), digest);
    for (const fs::path& directory : missing_directories(target))
      if (seen.insert(directory).second) plan.new_directories.push_back(relative_if_below(directory, base));
  }
  return plan;
}

Result<void> stage_files(const FileWrites& files) {
  std::set<fs::path> changed;
  for (const FileWrite& file : files) {
    if (removes_nothing(file)) continue;
    const fs::path target = resolve_target(file.path);
    TRY(create_parent_directories(target));
    TRY(stage_file(file));
    changed.insert(target.parent_path());
  }
  return sync_directories(changed);
}

Result<void> install_staged(const StagePlan& plan, const std::string& base) {
  std::set<fs::path> changed;
  for (const auto& [path, old_digest] : plan.targets) {
    const fs::path target = fs::path(base) / path;
    if (entry_exists(target.parent_path())) changed.insert(target.parent_path());
    if (!entry_exists(staged_path(target))) continue;
    TRY(install_file(target, old_digest));
  }
  return sync_directories(changed);
}

void discard_staged(const StagePlan& plan, const std::string& base) {
  for (const auto& target : plan.targets) ::unlink(staged_path(fs::path(base) / target.first).c_str());
  std::for_each(plan.new_directories.rbegin(), plan.new_directories.rend(),
                [&](const std::string& directory) { ::rmdir((fs::path(base) / directory).c_str()); });
}

Result<void> create_parent_directories(const std::string& file) {
  for (const fs::path& directory : missing_directories(resolve_target(file))) {
    std::error_code failed;
    fs::create_directory(directory, failed);
    if (failed) return fail(Code::io, "cannot create {}: {}", directory.string(), failed.message());
    TRY(inherit_owner(directory));
    TRY(sync_path(directory.parent_path()));
  }
  return {};
}

Result<void> inherit_owner(const std::string& path) {
  struct stat owner{};
  if (::geteuid() == 0 && ::stat(fs::path(path).parent_path().c_str(), &owner) == 0 &&
      ::lchown(path.c_str(), owner.st_uid, owner.st_gid) != 0)
    return fail(Code::io, "cannot change the owner of {} to match its directory: {}", path, std::strerror(errno));
  return {};
}

}  // namespace hanse::node
