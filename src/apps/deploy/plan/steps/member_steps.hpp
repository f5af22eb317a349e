// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plans this organisation's votes on members, and tells which processes wait for other organisations. A new node is
// admitted as an observer, and becomes a sealer once it has caught up.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

void plan_membership(const Context& context, Plan& plan);

// Adds each running process that is not ready to `waiting` or `unhealthy`.
void report_readiness(const Context& context, Plan& plan);

}  // namespace hanse::deploy
