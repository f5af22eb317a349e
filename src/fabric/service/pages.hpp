// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What people are shown of a node's channels: the methods behind the console's pages, and problems.
#pragma once
#include "fabric/orderer/orderer.hpp"
#include "fabric/peer/peer.hpp"
#include "management/console/methods.hpp"

namespace hanse::fabric {

struct Roles {
  net::IoLoop& loop;
  const Peer* peer;  // null: the node is none
  const Orderer* orderer;
};

std::vector<console::Method> methods_for(const Roles& roles);
std::vector<port::Problem> problems_of(const Roles& roles);  // on the loop

}  // namespace hanse::fabric
