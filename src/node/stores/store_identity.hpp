// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tells an ordinary restart from a start on a database that may have been rolled back. A copy of a database has other
// inodes or change times than the original, and a machine that was restored from a disk snapshot has booted since.
#pragma once

#include <string>

#include "base/result.hpp"

namespace hanse::node {

// Returns a text that changes when the database is copied or the machine boots, or "" if a fact is missing.
std::string store_identity(const std::string& folder);

// Returns true if `folder` has a database other than the one that remember_store() saw since the machine booted.
bool may_be_copy(const std::string& folder);

// Records the database's identity in a file next to `folder`. Errors: io.
Result<void> remember_store(const std::string& folder);

}  // namespace hanse::node
