// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse deploy logs`: searches the logs of all processes on their hosts, and merges the matches by time.
#pragma once

#include "apps/deploy/file/deployment.hpp"

namespace hanse::deploy {

constexpr std::size_t kLogLinesMax = 10'000;

// A line must pass every filter. An empty filter passes all lines.
struct LogQuery {
  std::vector<std::string> processes;
  std::string level;         // the lowest level to include: debug, info, warn or error
  std::string since, until;  // a time such as 2030-01-31T12:00:00Z, a date, or an age such as 90s, 15m, 2h or 7d
  std::string text;          // plain text that the line must contain, in any letter case
  std::size_t lines = 100;   // how many of the latest matches to return; from 1 to kLogLinesMax
};

struct LogLine {
  std::string time;  // by the host's clock, as 2030-01-31T23:59:59.999Z
  std::string host, process;
  std::string level;   // trace, debug, info, warn or error
  std::string source;  // "file" or "journal"
  std::string text;    // It comes from the host, so escape it before showing it.

  bool operator==(const LogLine&) const = default;
};

// Logs that could not be searched, or not completely.
struct LogProblem {
  std::string host, text;
};

struct LogLines {
  std::vector<LogLine> lines;  // oldest first
  bool is_cut = false;         // Earlier lines match too.
  std::vector<LogProblem> problems;
};

// Changes nothing on the hosts. A host that cannot be reached is a problem in the result rather than an error.
// Errors: bad_request, for an invalid query; the errors of Fleet::connect().
Result<LogLines> search_logs(const Deployment& deployment, const LogQuery& query);

// {"lines": [{"time", "host", "process", "level", "source", "text"}], "cut": bool, "problems": [{"host", "text"}]}
std::string json_of(const LogLines& logs);

}  // namespace hanse::deploy
