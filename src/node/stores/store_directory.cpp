// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/store_directory.hpp"

#include <fcntl.h>
#include <fmt/chrono.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <ctime>
#include <filesystem>
#include <vector>

#include "node/config/paths.hpp"
#include "os/directories.hpp"
#include "os/disk_usage.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

fs::path incomplete_mark(const fs::path& directory) { return directory / "HANSE-INCOMPLETE"; }

std::string damaged_prefix(const fs::path& directory) { return directory.filename().string() + ".damaged-"; }

bool is_damaged_store_of(const fs::path& directory, const fs::path& entry) {
  return entry.filename().string().starts_with(damaged_prefix(directory));
}

std::string unused_damaged_path(const fs::path& directory, const fs::path& parent) {
  const std::string first =
      parent / fmt::format("{}{:%Y%m%dT%H%M%SZ}", damaged_prefix(directory), fmt::gmtime(std::time(nullptr)));
  std::string path = first;
  for (int number = 2; path_exists(path); ++number) path = fmt::format("{}-{}", first, number);
  return path;
}

Result<std::vector<fs::path>> contents_of(const fs::path& directory) {
  std::vector<fs::path> paths;
  std::error_code error;
  for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error))
    if (at->path().filename() != "lost+found" && !is_damaged_store_of(directory, at->path()))
      paths.push_back(at->path());
  if (error && error != std::errc::no_such_file_or_directory)
    return fail(Code::io, "cannot read {}: {}", directory.string(), error.message());
  return paths;
}

Result<void> sync_tree(const fs::path& root) {
  for (std::vector<fs::path> pending{root}; !pending.empty();) {
    const fs::path path = std::move(pending.back());
    pending.pop_back();
    TRY(sync_path(path));
    if (std::error_code ignored; !fs::is_directory(path, ignored)) continue;
    const auto contents = TRY(contents_of(path));
    pending.insert(pending.end(), contents.begin(), contents.end());
  }
  return {};
}

Result<void> remove_contents(const fs::path& directory) {
  const auto contents = TRY(contents_of(directory));
  for (const fs::path& path : contents)
    if (path != incomplete_mark(directory)) TRY(remove_tree(path));
  return {};
}

}  // namespace

bool is_vacant(const std::string& directory) {
  const auto contents = contents_of(directory);
  return contents && contents->empty();
}

bool is_incomplete(const std::string& directory) {
  std::error_code ignored;
  return fs::is_directory(incomplete_mark(directory), ignored) && fs::is_empty(incomplete_mark(directory), ignored);
}

bool is_own_volume(const std::string& directory) {
  struct statx status{};
  return ::statx(AT_FDCWD, directory.c_str(), AT_SYMLINK_NOFOLLOW, STATX_TYPE, &status) == 0 &&
         (S_ISLNK(status.stx_mode) || (status.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0);
}

Result<std::string> move_damaged_store(const std::string& directory) {
  const bool is_volume = is_own_volume(directory);
  const fs::path parent = is_volume ? fs::path(directory) : fs::path(directory).parent_path();
  std::string aside = unused_damaged_path(directory, parent);
  if (is_volume) {
    const auto contents = TRY(contents_of(directory));
    TRY(make_directories(aside));
    for (const fs::path& path : contents) TRY(rename_path(path, aside / path.filename()));
    TRY(sync_path(aside));
  } else {
    TRY(rename_path(directory, aside));
  }
  TRY(sync_path(parent));
  return aside;
}

std::vector<std::string> damaged_stores_of(const std::string& directory) {
  std::vector<std::string> paths;
  for (const fs::path& parent : {fs::path(directory).parent_path(), fs::path(directory)}) {
    std::error_code error;
    for (fs::directory_iterator at(parent, error), end; !error && at != end; at.increment(error))
      if (is_damaged_store_of(directory, at->path())) paths.push_back(at->path());
  }
  return paths;
}

Result<void> begin_filling(const std::string& directory) {
  std::error_code error;
  if (fs::is_symlink(directory, error) && !fs::exists(directory, error))
    return fail(Code::io, "{} is a link to {}, which does not exist: mount the volume, or create that directory",
                directory, fs::read_symlink(directory, error).string());
  fs::create_directories(incomplete_mark(directory), error);
  if (error) return fail(Code::io, "cannot write {}: {}", directory, error.message());
  TRY(sync_path(directory));
  return remove_contents(directory);
}

Result<void> copy_files(const std::string& from, const std::string& directory, const OnProgress& on_progress) {
  const auto contents = TRY(contents_of(from));
  ProgressStage stage(on_progress, "copying", ProgressUnit::bytes, total_file_bytes(from));
  for (const fs::path& path : contents) {
    const fs::path copy = directory / path.filename();
    std::error_code error;
    if (fs::is_directory(path, error)) continue;
    fs::copy_file(path, copy, error);
    if (!error)
      fs::permissions(copy, fs::perms::owner_write, fs::perm_options::add, error);  // backups may be read-only
    if (error) return fail(Code::io, "cannot write {}: {}", copy.string(), error.message());
    stage.advance(total_file_bytes(path));
  }
  return {};
}

Result<void> copy_directory(const std::string& from, const std::string& to, const OnProgress& on_progress) {
  std::error_code error;
  fs::create_directories(fs::path(to).parent_path(), error);
  if (!error) fs::create_directory(to, from, error);
  if (error) return fail(Code::io, "cannot write {}: {}", to, error.message());
  return copy_files(from, to, on_progress);
}

Result<void> finish_filling(const std::string& directory) {
  TRY(sync_tree(directory));
  if (const std::string parent = directory + "/.."; ::access(parent.c_str(), R_OK | W_OK) == 0) TRY(sync_path(parent));
  if (::rmdir(incomplete_mark(directory).c_str()) != 0)
    return fail(Code::io, "cannot remove {}: {}", incomplete_mark(directory).string(), std::strerror(errno));
  return sync_path(directory);
}

void abandon_filling(const std::string& directory) {
  if (!is_incomplete(directory) || !remove_contents(directory)) return;
  ::rmdir(incomplete_mark(directory).c_str());
  ::rmdir(directory.c_str());  // fails for a link or a mount point
}

Result<void> remove_tree(const std::string& path) {
  std::error_code error;
  fs::remove_all(path, error);
  if (error) return fail(Code::io, "cannot remove {}: {}", path, error.message());
  return {};
}

Result<void> copy_file_atomically(const std::string& from, const std::string& to) {
  const fs::path parent = fs::path(to).parent_path(), temporary = parent / ".copying";
  std::error_code error;
  fs::create_directories(parent, error);
  if (!error) fs::remove(temporary, error);
  if (!error) fs::copy_file(from, temporary, error);
  if (error) return fail(Code::io, "cannot write {}: {}", to, error.message());
  TRY(sync_path(temporary));
  fs::rename(temporary, to, error);
  if (error) return fail(Code::io, "cannot write {}: {}", to, error.message());
  return sync_path(parent);
}

}  // namespace hanse::node
