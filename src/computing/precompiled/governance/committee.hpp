// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who governs a group. The committee stands in the state, so that a revert undoes what a decision made of it.
#pragma once

#include "computing/precompiled/contract.hpp"
#include "protocol/committee.hpp"

namespace hanse::precompiled {

// Whether a committee decides in this group; else its members are free to change everything.
inline bool is_governed(const GroupConfig& config) { return config.features.has(Feature::governance); }

// As the transactions before this call left it; without governors where the group is not governed.
Result<Committee> committee_of(Call& call);
Result<void> set_committee(Call& call, const Committee& committee);

// What the vote weighs that an account casts, alone or with others; 0: it has none.
Result<std::uint32_t> governor_weight(Call& call, const Address& account);
// isGovernor(address), which CommitteeManager and Committee both have.
Result<void> answer_is_governor(Call& call);
// setSigners(address[],uint32): who signs for the caller's governor, which that governor alone decides. Answers whether
// it holds; else more of the present signers have to ask for the same.
Result<void> set_signers(Call& call);

// What a function answers whose caller lacks the right.
constexpr std::int64_t kOnlyByCommittee = -50000;

// A function that anybody may call while nobody governs; afterwards a proposal has to do it.
template <Result<void> (*run)(Call&)>
Result<void> unless_governed(Call& call) {
  return is_governed(call.config) ? answer(call, kOnlyByCommittee) : run(call);
}

}  // namespace hanse::precompiled
