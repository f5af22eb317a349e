// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Adds the groups of [group NAME] sections to the running chain, as `hanse group new` and `hanse group join` do:
//
//   1. One organisation writes NAME.genesis, and sends it to the group's other members.
//   2. The committee of the first group approves that genesis, which is then saved as genesis/NAME.
//   3. Each node starts the group, without a restart. unlisted_work.hpp keeps it in the node's config.ini from then on.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

void plan_added_groups(const Context& context, const std::optional<admin::Invitation>& chain, Plan& plan);

// Returns the name of the file that the group's creator sends to the other members.
std::string proposed_genesis_file(const std::string& group);

}  // namespace hanse::deploy
