// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates directories and renames their entries. All functions block, and fail with io and an error that names the
// path.
#pragma once

#include <string>

#include "base/result.hpp"

namespace hanse {

// Creates the directory and its missing parents, without syncing them. An existing directory is not an error.
Result<void> make_directories(const std::string& path);

// Atomically renames a file or directory. It replaces a file or an empty directory at `to`, and syncs nothing.
Result<void> rename_path(const std::string& from, const std::string& to);
// Gives a finished file or directory its final name in the same way, and syncs the directory that contains `path`. The
// caller must have synced the content. The error names `path`, because users do not know the temporary name.
Result<void> publish_path(const std::string& temporary, const std::string& path);

}  // namespace hanse
