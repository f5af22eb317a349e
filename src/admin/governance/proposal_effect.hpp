// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Predicts what a proposal does to a group, so that a command can check it before it casts the deciding vote. Pure.
#pragma once

#include <span>

#include "admin/process/node_client.hpp"
#include "computing/precompiled/governance/committee_proposal.hpp"

namespace hanse::admin {

// Applies changes of members, and of the seats of a rotating committee, to `members`. `seats` is the current number of
// seats. Returns nothing if the same sealers vote afterwards, with the same weights.
std::optional<GroupMembers> members_after(const GroupMembers& members, std::size_t seats,
                                          std::span<const precompiled::ProposedChange> changes);

// Returns whether the proposal can pass if `voters` also agree. A committee's vote computer may demand more votes.
bool would_pass(precompiled::CommitteeProposal proposal, const Committee& committee, std::span<const Address> voters);

}  // namespace hanse::admin
