// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The pure parts of a log search on the operator's machine.
#pragma once

#include "apps/deploy/logs/host_logs.hpp"
#include "apps/deploy/logs/logs.hpp"

namespace hanse::deploy {

// Returns the request for each host that has a selected process. Ages count back from `now_ms`. Errors: bad_request.
Result<std::map<std::string, LogRequest>> log_requests(const Deployment& deployment, const LogQuery& query,
                                                       std::int64_t now_ms);

// Merges one host's response into `logs`, and keeps the latest `count` lines. The order of the hosts does not matter.
void merge_host_logs(LogLines& logs, const std::string& host, const HostLogs& response, std::size_t count);

}  // namespace hanse::deploy
