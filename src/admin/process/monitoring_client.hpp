// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Queries the console port of a running process (access/rpc/monitoring.hpp). Every function blocks.
#pragma once

#include <functional>

#include "access/rpc/process_status.hpp"
#include "net/http/http_message.hpp"
#include "node/config/node_config.hpp"

namespace hanse::admin {

bool has_console(const rpc::RpcConfig& config);

// Returns the response whatever its HTTP status. Errors: not_supported (no console port), unreachable, timeout.
Result<net::HttpResponse> get_monitoring_page(const rpc::RpcConfig& config, const std::string& path);

// Reads /metrics if the process serves no status. Errors: those of fetching a page, io (an HTTP error).
using GetPage = std::function<Result<net::HttpResponse>(const std::string& path)>;
Result<rpc::ProcessStatus> query_process_status(const GetPage& get_page);
Result<rpc::ProcessStatus> query_process_status(const rpc::RpcConfig& config);

// Returns ProcessStatus::policy_fingerprint. Errors: those of query_process_status().
Result<std::uint64_t> query_policy_fingerprint(const rpc::RpcConfig& config);

}  // namespace hanse::admin
