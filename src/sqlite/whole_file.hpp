// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Copies and checks an existing SQLite file as a whole. Errors name the file.
#pragma once

#include "base/result.hpp"

namespace hanse::sqlite {

// Returns the database as of one transaction, including its write-ahead log. Another process may be writing to it.
// Errors: io.
Result<std::string> read_image(const std::string& path);

// Runs SQLite's integrity check. Errors: corrupt.
Result<void> check_integrity(const std::string& path);

}  // namespace hanse::sqlite
