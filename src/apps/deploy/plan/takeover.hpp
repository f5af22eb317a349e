// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Takes over nodes that were installed by hand. A takeover restarts the node under a managed unit, and changes neither
// its keys, its data, its role nor a setting. Until the file describes the node as it is, no step runs.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Adds an error for each node that the file describes wrongly, with the lines that its section lacks.
void check_takeovers(const Context& context, Plan& plan);

// Turns the node's start or restart into a takeover, if it is one.
void plan_takeover(const Context& context, const Process& node, Step& step);

}  // namespace hanse::deploy
