// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The logs of a site's processes on this machine, with their rotated files, merged by time.
#pragma once

#include <vector>

#include "base/result.hpp"

namespace hanse::admin {

struct MergedLine {
  std::string time, process, text;
};

struct MergedLog {
  std::vector<MergedLine> lines;
  bool is_cut = false;  // earlier lines were left out
};

// Returns the last `line_count_max` lines; with a `call_id`, only those of that request. Errors: io.
Result<MergedLog> site_log(const std::string& folder, const std::string& call_id, std::size_t line_count_max);

}  // namespace hanse::admin
