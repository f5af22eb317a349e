// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks the permissions of a database's files, because an unreadable database would look corrupt or missing.
#pragma once

#include <sys/types.h>

#include <string>

#include "base/result.hpp"

namespace hanse::kv {

// Checks a file, or a directory and its files. A missing path passes. Fails with io, naming the first inaccessible
// file, its owner and the command that fixes it.
Result<void> check_access(const std::string& path);
// Checks access for `user` by owner and mode, including write access if `is_written`. The suggested command fixes all
// of `whole`, which contains `path`.
Result<void> check_access(const std::string& path, uid_t user, const std::string& whole, bool is_written);

}  // namespace hanse::kv
