// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The last lines of a log that meet a filter, read backwards through its rotated files.
#pragma once

#include <string>
#include <vector>

#include "base/log.hpp"

namespace hanse::console {

struct LogFilter {
  LogLevel level = LogLevel::trace;  // at least
  std::string text;                  // in any case
  std::size_t count = 200;
};

// The newest first, from the last 64 MiB. Errors: io.
Result<std::vector<std::string>> log_tail(const std::string& file, const LogFilter& filter);

}  // namespace hanse::console
