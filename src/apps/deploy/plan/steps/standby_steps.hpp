// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Orders the steps of a node and its standby, so that at most one of the two ever votes without etcd's consent.
//
// - A new standby gets the node's keys, and starts once the node has restarted as a member of the pair.
// - The primary restarts last, and only while the other process can take over.
// - A removed standby stops first. The node leaves the pair once it is the primary and has no standby in sync.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Adjusts the steps of plan_processes(), and adds those that transfer keys.
void plan_standbys(const Context& context, Plan& plan);

}  // namespace hanse::deploy
