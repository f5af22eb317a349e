// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What stands at one end of a link inside a site, from the hellos until the link ends. All calls, and the destructor,
// are on the link's thread; the simulator makes them without one.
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
