// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/monitoring_client.hpp"

#include "codec/tars.hpp"
#include "net/http/http_client.hpp"

namespace hanse::admin {

bool has_console(const rpc::RpcConfig& config) { return config.console_port.value_or(0) != 0; }

Result<net::HttpResponse> get_monitoring_page(const rpc::RpcConfig& config, const std::string& path) {
  constexpr std::uint32_t kPageWithinMs = 1'500;
  if (!has_console(config))
    return fail(Code::not_supported, "cannot query the node's health: [rpc] console_port is not set");
  net::IoPool io(1);
  net::HttpClient console(io, {.host = net::reachable_host(config.listen_host),
                               .port = config.console_port.value_or(0),
                               .connection_count = 1,
                               .timeout_ms = kPageWithinMs});
  return console.get_and_wait(path);
}

// An exporter serves only /metrics.
Result<rpc::ProcessStatus> query_process_status(const GetPage& get_page) {
  const auto page = TRY(get_page(rpc::kProcessStatusPath));
  if (page.status == 200) {
    auto status = tars::decode<rpc::ProcessStatus>(as_bytes(page.body));
    if (status && !status->build.empty()) return status;
  }
  const auto metrics = TRY(get_page("/metrics"));
  if (metrics.status != 200) return fail(Code::io, "/metrics returned HTTP status {}", metrics.status);
  return rpc::status_from_metrics(metrics.body);
}

Result<rpc::ProcessStatus> query_process_status(const rpc::RpcConfig& config) {
  return query_process_status([&](const std::string& path) { return get_monitoring_page(config, path); });
}

Result<std::uint64_t> query_policy_fingerprint(const rpc::RpcConfig& config) {
  return TRY(query_process_status(config)).policy_fingerprint;
}

}  // namespace hanse::admin
