// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "net/grpc/grpc_slots.hpp"

#include <algorithm>

#include "net/grpc/grpc_connection.hpp"

namespace hanse::net {
namespace {

// A connection without calls that is younger than this may be a link in its handshake, so a flood must not replace it.
constexpr std::chrono::seconds kLinkHandshakeTime(1);

void report_once(const GrpcServerConfig& config, std::optional<GrpcRejection>& reason) {
  if (reason && config.on_rejected) config.on_rejected(*reason);
  reason.reset();
}

}  // namespace

std::size_t GrpcSlots::Pool::count_of(const std::string& origin) const {
  const auto found = counts.find(origin);
  return found == counts.end() ? 0 : found->second;
}

void GrpcSlots::Pool::add(GrpcConnection& connection, Slot slot) {
  ++counts[slot.origin];
  slots.emplace(&connection, std::move(slot));
}

void GrpcSlots::Pool::remove(GrpcConnection& connection) {
  const auto found = slots.find(&connection);
  if (found == slots.end()) return;
  if (--counts.at(found->second.origin) == 0) counts.erase(found->second.origin);
  slots.erase(found);
}

bool GrpcSlots::admit(const GrpcServerConfig& config, GrpcConnection& connection, const std::string& origin) {
  const bool has_links = !config.link_methods.empty();
  auto limit = make_room(config, origin, has_links ? kLinkHandshakeTime : std::chrono::seconds(0));
  if (!limit) {
    clients_.add(connection, {origin});
    return true;
  }
  if (!has_links) {
    report_once(config, limit);
    return false;
  }
  make_room_in_reserve(config, origin);
  reserve_.add(connection, {.origin = origin, .unreported = limit});
  return true;
}

bool GrpcSlots::admit_call(const GrpcServerConfig& config, GrpcConnection& connection, std::string_view path) {
  const auto found = reserve_.slots.find(&connection);
  if (found == reserve_.slots.end()) return true;
  if (!make_room(config, found->second.origin, kLinkHandshakeTime)) {
    clients_.add(connection, {found->second.origin});
    reserve_.remove(connection);
    return true;
  }
  if (config.link_methods.contains(path)) return true;
  report_once(config, found->second.unreported);
  return false;
}

void GrpcSlots::promote_to_link(GrpcConnection& connection) {
  for (Pool* pool : {&clients_, &reserve_}) {
    const auto found = pool->slots.find(&connection);
    if (found == pool->slots.end()) continue;
    if (links_.slots.size() >= kLinksMax || links_.count_of(found->second.origin) >= kLinksPerAddressMax) return;
    links_.add(connection, {found->second.origin});
    pool->remove(connection);
  }
}

void GrpcSlots::release(GrpcConnection& connection) {
  for (Pool* pool : {&clients_, &reserve_, &links_}) pool->remove(connection);
}

void GrpcSlots::expire_reserve(const GrpcServerConfig& config) {
  const auto deadline = Clock::now() - config.limits.handshake_timeout;
  std::vector<std::shared_ptr<GrpcConnection>> expired;  // Closing runs handlers, which may close other connections.
  for (const auto& [connection, slot] : reserve_.slots)
    if (slot.since < deadline) expired.push_back(connection->shared_from_this());
  for (const auto& connection : expired) close_in_reserve(config, *connection);
}

std::optional<GrpcRejection> GrpcSlots::make_room(const GrpcServerConfig& config, const std::string& origin,
                                                  Clock::duration idle_min) {
  const bool is_address_full = clients_.count_of(origin) >= config.limits.connections_per_address_max;
  if (!is_address_full && clients_.slots.size() < config.limits.connections_max) return std::nullopt;
  GrpcConnection* idlest = nullptr;
  Clock::time_point idle_since = Clock::now() - idle_min;
  for (const auto& [connection, slot] : clients_.slots) {
    if ((is_address_full && slot.origin != origin) || connection->unserved_since() > idle_since) continue;
    idlest = connection;
    idle_since = connection->unserved_since();
  }
  if (idlest == nullptr) return is_address_full ? GrpcRejection::address_limit : GrpcRejection::port_limit;
  // gRPC clients reconnect on their next call.
  idlest->close("the connection was closed");
  if (config.on_rejected) config.on_rejected(GrpcRejection::evicted);
  return std::nullopt;
}

// Closes the oldest connection of this address if it has its share, or else of the address that has the most.
void GrpcSlots::make_room_in_reserve(const GrpcServerConfig& config, const std::string& origin) {
  const bool is_address_full = reserve_.count_of(origin) >= kReservePerAddressMax;
  if (!is_address_full && reserve_.slots.size() < kReserveMax) return;
  const auto rank = [&](const auto& entry) {
    const Slot& slot = entry.second;
    const bool is_spared = is_address_full && slot.origin != origin;
    return std::tuple(is_spared, kReserveMax - reserve_.count_of(slot.origin), slot.since);
  };
  close_in_reserve(config, *std::ranges::min_element(reserve_.slots, {}, rank)->first);
}

void GrpcSlots::close_in_reserve(const GrpcServerConfig& config, GrpcConnection& connection) {
  const auto found = reserve_.slots.find(&connection);
  if (found == reserve_.slots.end()) return;
  report_once(config, found->second.unreported);
  connection.close("the port has too many connections");
}

}  // namespace hanse::net
