// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The temporary directory of a console job. The job's command needs plain files, so on an encrypted node the directory
// is in memory, and its path is a symbolic link.
#pragma once

#include <string>

#include "base/result.hpp"

namespace hanse::console {

// Replaces what a crash has left at `path` with an empty directory. Errors: io.
Result<void> create_job_directory(const std::string& path);
void remove_job_directory(const std::string& path);

}  // namespace hanse::console
