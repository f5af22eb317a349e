// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a proposal does once it has passed.
#pragma once

#include "computing/precompiled/governance/committee_proposal.hpp"

namespace hanse::precompiled {

using Changes = std::span<const ProposedChange>;  // of one proposal; at least one

// Checks that the changes can be applied in order to the current state. Fails with refused and the reason.
Result<void> check_changes(Call& call, Changes proposed);

// Applies all changes. Returns 0 on success, or for a single change the affected contract's return code. After an error
// some changes may have been applied, so the call must be reverted.
Result<std::int64_t> make_changes(Call& call, Changes changes);

// These return the affected value before and after a change. If they are equal, the change has no effect.
Result<std::string> value_before(Call& call, const ProposedChange& change);
std::string value_after(const ProposedChange& change);

// Calls the vote computer contract and returns open, passed or rejected. Fails with refused if it gives no result.
Result<ProposalStatus> ask_vote_computer(Call& call, const Address& computer, std::span<const Address> agree,
                                         std::span<const Address> against);

}  // namespace hanse::precompiled
