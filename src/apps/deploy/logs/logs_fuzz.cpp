// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/logs/log_query.hpp"
#include "base/fuzz_target.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"

namespace hanse::deploy {
namespace {

// Whatever a log or a host contains, it reaches the operator as printable text with a valid time.
FUZZ_TARGET(deployment_log, .per_byte = 4096, .fixed = 256u << 10) {
  HostLogs response = decode<HostLogs>(as_text(input)).value_or(HostLogs());
  for (const auto& entry : {parse_log_line(as_text(input)), parse_journal_line(as_text(input))})
    if (entry) response.entries.push_back(*entry);
  LogLines logs;
  merge_host_logs(logs, "host", response, 10);
  CHECK(logs.lines.size() <= 10);
  for (const LogLine& line : logs.lines) CHECK(printable(line.text) == line.text && parse_rfc3339(line.time));

  const Deployment deployment{.processes = {{.name = "node", .host = "host"}}};
  const auto requests = log_requests(deployment, {.since = std::string(as_text(input))}, 1'000'000);
  CHECK(!requests || requests->at("host").since_ms >= 0);
}

}  // namespace
}  // namespace hanse::deploy
