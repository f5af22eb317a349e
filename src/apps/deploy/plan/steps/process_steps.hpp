// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Plans the start, reload, restart and stop of each process, and reports its drift.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Without `chain`, a process that is not installed gets a step that cannot run yet, and the others get none.
void plan_processes(const Context& context, const std::optional<admin::Invitation>& chain, Plan& plan);

}  // namespace hanse::deploy
