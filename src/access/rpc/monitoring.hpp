// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The console port, as far as machines use it. What the groups' nodes find wrong (protocol/ports/health_port.hpp)
// decides:
//   /metrics    Prometheus text
//   /healthz    503 when a group cannot go on by itself. Else 200: who restarts a process that is not healthy mends
//               nothing else by it. The text names what is wrong all the same
//   /readyz     503 when a transaction that is sent here would not be decided; with ?channel=NAME, one of that
//               Fabric channel; with ?group=ID, one of that group
//   /problems   all of it as JSON, with what to do
//   /process-status   the metrics that administration needs, as a ProcessStatus (process_status.hpp)
// An endpoint without the id of a group has the problems that are no group's: those of Fabric's channels.
#pragma once

#include <memory>
#include <vector>

#include "access/rpc/server.hpp"
#include "base/metrics.hpp"
#include "net/http/http_server.hpp"

namespace hanse::rpc {

inline constexpr std::size_t kConsoleBodyBytesMax = 4u << 10;  // nothing there takes a body

std::string_view name_of(port::Severity severity);

// `other_paths`, if there is one, answers the rest. `config.monitoring_clients` does not apply to those paths.
net::HttpHandler monitoring_handler(const RpcConfig& config, std::function<std::vector<GroupEndpoint>()> endpoints,
                                    Registry& metrics, net::HttpHandler other_paths = {});

// That port for a process that runs no group: a service, or a standby.
class MonitoringPort {
 public:
  using Problems = std::function<std::vector<port::Problem>()>;

  // Nothing is opened where `config` names no console port. `metrics` outlives this. Errors: io.
  Result<void> open(const RpcConfig& config, Registry& metrics, Problems problems);
  void close() { server_.reset(); }

  void handle(port::GetProblems, port::ReplyTo<port::GetProblems> reply) const { reply(problems_()); }

 private:
  Problems problems_;
  net::IoPool io_{1};
  std::unique_ptr<net::HttpServer> server_;
};

}  // namespace hanse::rpc
