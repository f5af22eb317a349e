// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/daemon.hpp"

#include <csignal>
#include <future>

#include "apps/export/service/auditor_keys.hpp"
#include "net/http/http_server.hpp"
#include "os/sd_notify.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::exporter {
namespace {

constexpr std::chrono::milliseconds kProgressInterval{100};
constexpr std::chrono::seconds kStopTimeout{2};

Result<std::unique_ptr<net::HttpServer>> serve_monitoring(net::IoPool& io, const net::HostPort& address,
                                                          Monitor& monitor) {
  net::HttpServerConfig config{
      .host = address.host, .port = address.port, .limits = {.body_bytes_max = 1024}, .connection_count_max = 64};
  // A port that is open to the network is scraped under any host name.
  if (address.host.starts_with("127.") || address.host == "::1" || address.host == "localhost")
    config.origin_policy = net::OriginPolicy::local_only();
  auto server = net::HttpServer::start(io, config, [&monitor](const net::HttpRequest& request, net::HttpReply reply) {
    reply(monitor.respond(request));
  });
  if (server) return server;
  return fail(server.error(), "[export] monitoring: {}. Check the address, and whether this export is already running",
              server.error().text);
}

ExportStatus status_after_signal(const Monitor& monitor, const RunOptions& options) {
  ExportStatus status = monitor.status();
  status.phase = Phase::stopped;
  const bool is_bounded = options.stops_at_head || options.last_block != kBlockNumberMax;
  status.error = is_bounded ? "the export was interrupted; run the command again to resume" : "";
  return status;
}

}  // namespace

Result<ExportStatus> run_daemon(const ExportConfig& config, const RunOptions& options,
                                const DaemonCallbacks& callbacks) {
  TRY(prepare_decryption(config));
  std::signal(SIGPIPE, SIG_IGN);
  node::allow_open_files();
  const node::StopSignals signals;
  Monitor monitor(config);
  net::IoPool io(1);
  std::unique_ptr<net::HttpServer> server;
  if (config.monitoring) server = TRY(serve_monitoring(io, *config.monitoring, monitor));
  // The exporter waits for its servers, so their absence must not fail the unit's start.
  std::ignore = sd_notify("READY=1");

  const std::stop_source stop;
  auto task = std::async(std::launch::async, [&] { return run_export(config, options, monitor, stop.get_token()); });
  while (task.wait_for(kProgressInterval) != std::future_status::ready) {
    callbacks.on_progress(monitor.status());
    if (!signals.wait_for(std::chrono::milliseconds(0))) continue;
    std::ignore = sd_notify("STOPPING=1");
    stop.request_stop();
    if (task.wait_for(kStopTimeout) != std::future_status::ready)
      callbacks.on_stop_timeout(status_after_signal(monitor, options));
  }
  if (const auto outcome = task.get(); !outcome && outcome.error().code != Code::not_current) return pass(outcome);
  return stop.stop_requested() ? status_after_signal(monitor, options) : monitor.status();
}

}  // namespace hanse::exporter
