// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides which connections a gRPC server keeps. Each connection has a slot in one of three pools, and each pool has a
// total limit and a limit per address:
// - clients: the configured limits. When they are reached, a new connection replaces the one that has had no request
//   in progress for the longest time. Handlers must therefore finish a call whose first message does not authenticate.
// - reserve: connections that found no room. They may only call the methods of links, and are closed after the
//   handshake timeout. This gives a node the chance to authenticate while clients occupy the port.
// - links: connections of authenticated nodes. Other connections never replace them.
// For the sources of this module. Used on the server's loop only.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <unordered_map>

#include "net/grpc/grpc.hpp"

namespace hanse::net {

class GrpcSlots {
 public:
  static constexpr std::size_t kReserveMax = 256;
  static constexpr std::size_t kReservePerAddressMax = 16;
  static constexpr std::size_t kLinksMax = 1024;
  static constexpr std::size_t kLinksPerAddressMax = 64;

  // Finds a slot, closing another connection if necessary. Returns false if the caller must close this one.
  bool admit(const GrpcServerConfig& config, GrpcConnection& connection, const std::string& origin);
  // Returns true if the connection may start a call. If there is room by now, it leaves the reserve.
  bool admit_call(const GrpcServerConfig& config, GrpcConnection& connection, std::string_view path);
  void promote_to_link(GrpcConnection& connection);  // Does nothing if the pool of links is full.
  void release(GrpcConnection& connection);
  void expire_reserve(const GrpcServerConfig& config);

 private:
  using Clock = std::chrono::steady_clock;
  struct Slot {
    std::string origin;
    Clock::time_point since = Clock::now();
    std::optional<GrpcRejection> unreported = {};  // Why it is in the reserve.
  };
  struct Pool {
    std::size_t count_of(const std::string& origin) const;
    void add(GrpcConnection& connection, Slot slot);
    void remove(GrpcConnection& connection);

    std::unordered_map<GrpcConnection*, Slot> slots;
    std::map<std::string, std::size_t> counts;  // By origin.
  };

  // Makes room among the clients, or returns the limit that prevents it.
  std::optional<GrpcRejection> make_room(const GrpcServerConfig& config, const std::string& origin,
                                         Clock::duration idle_min);
  void make_room_in_reserve(const GrpcServerConfig& config, const std::string& origin);
  void close_in_reserve(const GrpcServerConfig& config, GrpcConnection& connection);

  Pool clients_;
  Pool reserve_;
  Pool links_;
};

}  // namespace hanse::net
