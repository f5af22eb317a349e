// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Enforces what exit status 0 of `apply` and `status` means: the running network is what the file says, and it
// tolerates the failures that it should. The steps correct what they can. This compares the rest with the facts: the
// members of each group, the connections of every node, the standbys, the directories on the hosts and the credentials.
//
// No finding blocks a step, so `apply` does all that it can during an outage, and then reports what is still wrong.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Adds to Plan::mismatches, to Plan::waiting if only another organisation can help, and to Plan::warnings.
void check_facts(const Context& context, Plan& plan);

// Returns true if nothing is left to do, to wait for or to correct. An upgrade or a rollback ignores drift, because the
// file names one release only.
bool has_converged(const Plan& plan, Goal goal);

// Returns the name of each node whose request is in the directory, by node ID.
std::map<std::string, std::string> node_names(const LocalState& local);

}  // namespace hanse::deploy
