// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Dishonest candidates of a rotating committee. Until everything heals, some withhold their random values, and any
// node's key signs claims that are early, replayed, forged or another's.
#pragma once

#include "sim/whole/vote_watch.hpp"

namespace hanse::whole {

class World;

void start_false_claims(World& world);
bool is_withheld(const World& world, NodeNumber from, const Bytes& message);

}  // namespace hanse::whole
