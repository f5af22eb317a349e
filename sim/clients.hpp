// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The interface through which the world drives the clients of a group (workload.hpp) or a channel.
#pragma once

#include "sim/host.hpp"

namespace hanse::sim {

class Clients {
 public:
  virtual ~Clients() = default;

  virtual void act() = 0;  // one client does one thing
  virtual bool finished() const = 0;
  virtual TimeUs next_in() = 0;
  // Called repeatedly after the faults, until the transaction is executed.
  virtual void submit_last(const Host& host) = 0;
  virtual bool last_are_run() const = 0;
};

}  // namespace hanse::sim
