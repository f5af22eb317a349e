// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Searches the logs of the host that the agent runs on: each process's log file with its rotated files, and the journal
// of its unit, which has what the process printed and what systemd did. Both are read backwards, so memory use depends
// only on the number of lines requested. The rules of agent/messages.hpp apply to the request.
#pragma once

#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/agent/messages.hpp"
#include "base/log.hpp"

namespace hanse::deploy {

constexpr std::int64_t kLogTimeMsMax = 253'402'300'799'999;  // the end of the year 9999
constexpr std::size_t kHostLogBytesMax = 8u << 20;           // of text in one response

struct LogEntry {
  std::int64_t time_ms = 0;
  std::string process;
  LogLevel level = LogLevel::info;
  bool is_from_journal = false;
  std::string text;  // escaped by printable()
};

struct HostLogs {
  std::vector<LogEntry> entries;  // newest first
  bool is_cut = false;            // Earlier entries match too.
  std::vector<std::string> problems;
};

struct LogRequest {
  static constexpr std::string_view kName = "logs";
  using Response = HostLogs;
  std::vector<std::string> processes;
  LogLevel level = LogLevel::trace;
  std::int64_t since_ms = 0, until_ms = kLogTimeMsMax;  // inclusive
  std::string text;
  std::size_t count = 0;
};

// Errors: bad_request. A log that cannot be read is a problem in the response.
Result<HostLogs> search_host_logs(const HostLayout& layout, const LogRequest& request);

// Parses `TIME LEVEL TEXT`, as base/log.hpp writes it. Returns nothing for any other line.
std::optional<LogEntry> parse_log_line(std::string_view line);
// Parses one line of `journalctl --output=json`. Returns nothing if it has no valid time or message.
std::optional<LogEntry> parse_journal_line(std::string_view line);

}  // namespace hanse::deploy
