// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the world asks of its clients: those of a group (workload.hpp), or of a channel.
#pragma once

#include "sim/host.hpp"

namespace hanse::sim {

class Clients {
 public:
  virtual ~Clients() = default;

  virtual void act() = 0;  // one client does one thing
  virtual bool finished() const = 0;
  virtual TimeUs next_in() = 0;
  virtual void submit_last(const Host& host) = 0;  // after the faults, again and again until it is run
  virtual bool last_are_run() const = 0;
};

}  // namespace hanse::sim
