// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/service/port_limits.hpp"

#include <algorithm>
#include <array>

#include "fabric/wire/services.hpp"

namespace hanse::fabric {
namespace {

// In the order of GrpcPort and net::GrpcRejection.
constexpr std::array kGrpcPortLabels = {"peer", "orderer", "chaincode"};
constexpr std::array kRejectionLabels = {"port_limit", "address_limit", "handshake_timeout", "evicted"};

std::uint32_t lower_ms(std::uint32_t own_ms, std::chrono::milliseconds limit) {
  return static_cast<std::uint32_t>(std::min<std::int64_t>(own_ms, limit.count()));
}

}  // namespace

net::GrpcServerConfig limited_grpc_config(GrpcPort port, const net::GrpcLimits& limits, const net::GrpcMethods& methods,
                                          Registry& metrics) {
  net::GrpcServerConfig config{.limits = limits};
  // Every chaincode process connects from the loopback address.
  if (port == GrpcPort::chaincode) config.limits.connections_per_address_max = limits.connections_max;
  for (const auto& [path, handler] : methods)
    if (path.starts_with("/hanse.") || path.starts_with("/gossip.") || path == kOrdererDeliver || path == kPeerDeliver)
      config.link_methods.insert(path);

  std::array<Counter*, kRejectionLabels.size()> counters{};
  for (std::size_t i = 0; i < counters.size(); ++i)
    counters.at(i) = &metrics.counter(
        "hanse_fabric_rejected_connections_total",
        "gRPC connections that were rejected at a connection limit, were too slow in the handshake, or were evicted.",
        {{"port", kGrpcPortLabels.at(static_cast<std::size_t>(port))}, {"reason", kRejectionLabels.at(i)}});
  config.on_rejected = [counters](net::GrpcRejection reason) { counters.at(static_cast<std::size_t>(reason))->add(); };
  return config;
}

net::HttpServerConfig limited_admin_config(net::HttpServerConfig config, const net::GrpcLimits& limits) {
  config.connection_count_max = std::min(config.connection_count_max, limits.connections_max);
  config.connection_count_per_address_max =
      std::min(config.connection_count_per_address_max, limits.connections_per_address_max);
  config.idle_ms_max = lower_ms(config.idle_ms_max, limits.idle_timeout);
  return config;
}

}  // namespace hanse::fabric
