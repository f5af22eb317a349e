// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The directories in which chaincode is built. All functions block.
#pragma once
#include <filesystem>
#include <stop_token>
#include <utility>

#include "fabric/lifecycle/archive.hpp"

namespace hanse::fabric {

// Writes the files below `folder`, with the modes and the empty directories of `layout`. Errors: io.
Result<void> write_files(const std::filesystem::path& folder, const Files& files, const ArchiveLayout& layout = {});
// Makes a directory and its contents durable, without following links. Errors: io, timeout (a stop was requested).
Result<void> sync_build(const std::filesystem::path& folder, const std::stop_token& stop);
// Removes a directory, including read-only subdirectories such as those of Go's module cache. Ignores errors.
void remove_build(const std::filesystem::path& folder);

// A directory with a unique name that only the node's user can read. The destructor removes it.
class ScratchDirectory {
 public:
  // Appends random characters to `prefix`, and creates missing parents. Errors: io.
  static Result<ScratchDirectory> create(const std::filesystem::path& prefix);
  ScratchDirectory(ScratchDirectory&& other) noexcept : path_(std::exchange(other.path_, {})) {}
  ~ScratchDirectory();
  const std::filesystem::path& path() const { return path_; }

 private:
  explicit ScratchDirectory(std::filesystem::path path) : path_(std::move(path)) {}
  std::filesystem::path path_;
};

}  // namespace hanse::fabric
