// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Works out what stopping a process does to the quorums of groups and channels. Votes are counted by weight and include
// other organisations' nodes.
#pragma once

#include "apps/deploy/plan/context.hpp"

namespace hanse::deploy {

// Adds the effect on each group and channel to the step's details, and refuses the step if one would lose its quorum.
void guard_interruption(const Context& context, const Process& process, Step& step);

// Refuses the step if the node would reject so many sealers that the others are no quorum.
void guard_peer_rules(const Context& context, const Process& node, Step& step);

// Returns why an upgrade must not start or continue, or an empty string: every sealer has to be up.
std::string missing_sealers(const Context& context);

// Adds a note for each host or zone whose failure would stall a group.
void note_single_points_of_failure(const Context& context, Plan& plan);

// Returns how many of the available sealers may fail, whichever they are.
std::size_t spare_sealers(const GroupState& view, std::set<std::string> available);

// Returns the sealers and observers that are connected and, if they belong to this organisation, ready.
std::set<std::string> available_nodes(const Context& context, const std::string& group, const GroupState& view);

}  // namespace hanse::deploy
