// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// 2.x has no proposals: a change happens once enough committee members have requested it. Here the first request
// creates a proposal of Hanse's committee, and equal requests vote for it.
#pragma once

#include "computing/fisco2/context.hpp"
#include "computing/precompiled/governance/committee_proposal.hpp"

namespace hanse::precompiled::fisco2 {

// Returns the open proposal on the subject of `change`, if there is one.
Result<std::optional<CommitteeProposal>> find_open_proposal(Context& call, const ProposedChange& change);

// Casts the caller's vote. As on 2.x, the call returns 1 if the changes were made, and 0 if they need more votes. It
// returns `denial` unless the caller is a governor, and reverts if another proposal on the same subject is open.
Result<void> request_changes(Context& call, const std::vector<ProposedChange>& changes, ReturnCode denial);

// Runs a function of one of Hanse's own contracts as the same caller, and returns true if it returned 0.
Result<bool> run_function(Context& call, const Contract& contract, std::string_view signature,
                          std::initializer_list<abi::Value> arguments);

inline Result<Address> next_account(Context& call) { return address_in(TRY(call.arguments.number())); }

}  // namespace hanse::precompiled::fisco2
