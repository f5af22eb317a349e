// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/log_tail.hpp"

#include <fstream>

#include "base/lower_case.hpp"
#include "os/log_files.hpp"

namespace hanse::console {
namespace {

constexpr std::int64_t kSearchedBytesMax = 64 << 20;

bool meets(std::string_view line, LogLevel least, const std::string& lower_text) {
  const std::string_view after_time = line.substr(line.find(' ') + 1);
  const LogLevel level = parse_log_level(after_time.substr(0, after_time.find(' '))).value_or(LogLevel::error);
  return level >= least && (lower_text.empty() || in_lower_case(line).contains(lower_text));
}

}  // namespace

Result<std::vector<std::string>> log_tail(const std::string& file, const LogFilter& filter) {
  if (!std::ifstream(file)) return fail(Code::io, "cannot read {}", file);
  const std::string lower_text = in_lower_case(filter.text);
  std::vector<std::string> lines;
  TRY(read_log_backwards(file, kSearchedBytesMax, [&](std::string_view line) {
    if (lines.size() < filter.count && meets(line, filter.level, lower_text)) lines.emplace_back(line);
    return lines.size() < filter.count;
  }));
  return lines;
}

}  // namespace hanse::console
