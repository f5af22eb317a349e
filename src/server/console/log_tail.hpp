// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the latest log lines that match a filter, reading backwards through the rotated files.
#pragma once

#include <string>
#include <vector>

#include "base/log.hpp"

namespace hanse::console {

struct LogFilter {
  LogLevel level = LogLevel::trace;  // The minimum level.
  std::string text;                  // A case-insensitive substring.
  std::size_t count = 200;
};

// Returns the matching lines of the last 64 MiB, newest first. Errors: io.
Result<std::vector<std::string>> log_tail(const std::string& file, const LogFilter& filter);

}  // namespace hanse::console
