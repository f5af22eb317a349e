// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/pending_operation.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include "node/stores/open_store.hpp"
#include "os/file_lock.hpp"
#include "os/files.hpp"

namespace hanse::node {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kOperationExtension = ".incomplete";

bool is_locked(const fs::path& path) {
  const auto file = FileDescriptor::open(path, O_RDONLY);
  return file && try_lock_file(file, LockMode::shared) != LockStatus::locked;
}

}  // namespace

Result<PendingOperation> PendingOperation::begin(const std::string& node_folder, std::string_view name,
                                                 std::string_view command) {
  const std::string path = fmt::format("{}/{}{}", node_folder, name, kOperationExtension);
  const bool existed = ::access(path.c_str(), F_OK) == 0;
  auto file = FileDescriptor::open(path, O_WRONLY | O_CREAT | O_NOFOLLOW, kPublicMode);
  if (!file) return fail(Code::io, "cannot write {}: {}", path, std::strerror(errno));
  PendingOperation operation(path, std::move(file));
  if (try_lock_file(operation.file_) != LockStatus::locked)
    return fail(Code::in_use, "another {} command is running on {}; wait for it to finish", name, node_folder);
  operation.is_resumed_ = existed;
  operation.must_remove_ = !existed;
  if (!read_small_file(path).value_or("").empty()) return operation;
  TRY(write_and_sync(operation.file_.get(), command, path));
  TRY(sync_path(node_folder));
  return operation;
}

PendingOperation::PendingOperation(PendingOperation&& other) noexcept
    : path_(std::move(other.path_)),
      file_(std::move(other.file_)),
      is_resumed_(other.is_resumed_),
      must_remove_(std::exchange(other.must_remove_, false)) {}

PendingOperation::~PendingOperation() {
  if (must_remove_) ::unlink(path_.c_str());
}

Result<void> PendingOperation::finish() {
  must_remove_ = false;
  if (::unlink(path_.c_str()) != 0) return fail(Code::io, "cannot remove {}: {}", path_, std::strerror(errno));
  return sync_path(fs::path(path_).parent_path());
}

std::vector<InterruptedOperation> interrupted_operations(const std::string& node_folder) {
  std::vector<InterruptedOperation> operations;
  std::error_code error;
  for (fs::directory_iterator at(node_folder, error), end; !error && at != end; at.increment(error)) {
    const fs::path& path = at->path();
    if (path.extension() != kOperationExtension || is_locked(path)) continue;
    const std::string name = path.stem(), command = read_small_file(path).value_or("");
    operations.push_back({name, command.empty() ? "hanse " + name : command, path});
  }
  return operations;
}

}  // namespace hanse::node
