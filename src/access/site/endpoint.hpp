// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The handler at one end of a site link, from the handshake until the link closes. All calls and the destructor run on
// the link's thread. The simulator calls them directly.
#pragma once

#include "access/port/channel.hpp"

namespace hanse::site {

inline constexpr TimeMs kTickMs = 100;

class Endpoint {
 public:
  virtual ~Endpoint() = default;
  virtual void serve(const port::Head& head, BytesView body, port::RawReply reply) = 0;  // as port::Serve
  virtual void tick() {}                                                                 // every kTickMs
};

}  // namespace hanse::site
