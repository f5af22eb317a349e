// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a proposal does once it has passed.
#pragma once

#include "computing/precompiled/governance/committee_proposal.hpp"

namespace hanse::precompiled {

using Changes = std::span<const ProposedChange>;  // of one proposal; at least one

// Whether they could be made as things stand, each upon what the ones before it leave; refused with the reason.
Result<void> check_changes(Call& call, Changes changes);

// Makes all of them. Answers the code of the contract that a single one changes; 0: done. After an error some may have
// been made: the call has to be reverted.
Result<std::int64_t> make_changes(Call& call, Changes changes);

// What holds for the thing that a change is about, and what will hold once it is made. The same: it changes nothing.
Result<std::string> value_before(Call& call, const ProposedChange& change);
std::string value_after(const ProposedChange& change);

// What a vote computer says about a proposal: open, passed or rejected. Refused: it does not answer.
Result<ProposalStatus> ask_vote_computer(Call& call, const Address& computer, std::span<const Address> agree,
                                         std::span<const Address> against);

}  // namespace hanse::precompiled
