// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The handler at one end of a site link, from the handshake until the link closes. All calls and the destructor run on
// the link's thread. The simulator calls them directly.
#pragma once

#include "access/port/channel.hpp"

namespace hanse::site {

inline constexpr TimeMs kTickMs = 100;

// Makes a node's services witnesses of its progress, so that a stale member of a failover pair cannot use them. Both
// functions are called on any thread.
struct ProgressExchange {
  std::function<Bytes()> current;
  std::function<Result<void>(const std::string& service, BytesView remembered)> check;  // An error rejects the link.
};

class Endpoint {
 public:
  virtual ~Endpoint() = default;
  virtual void serve(const port::Head& head, BytesView body, port::RawReply reply) = 0;  // as port::Serve
  virtual void tick() {}                                                                 // every kTickMs
};

}  // namespace hanse::site
