// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the archives of groups and channels have in common: the locked directory, and stopping in the middle of a file.
#pragma once

#include <stop_token>

#include "base/result.hpp"
#include "os/file_descriptor.hpp"

namespace hanse::node::archive {

// The name under which the holder of the lock writes a file until the file is verified.
inline constexpr char kUnfinished[] = "unfinished";

// Creates the directory durably and returns its lock. If `keys_file` is set, it is copied there, and the archive's
// files are encrypted. Errors: in_use, bad_config and bad_key (the directory has other keys), io.
Result<FileDescriptor> lock_directory(const std::string& folder, const std::string& keys_file);

// Fails with unreachable if a stop was requested, which ends the work on a file early.
inline Result<void> check_running(const std::stop_token& stop) {
  if (stop.stop_requested()) return fail(Code::unreachable, "the node is stopping");
  return {};
}

}  // namespace hanse::node::archive
