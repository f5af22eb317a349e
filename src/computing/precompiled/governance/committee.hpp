// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads and writes a group's committee. It is stored in the state, so that a revert undoes changes to it.
#pragma once

#include "computing/precompiled/contract.hpp"
#include "protocol/committee.hpp"

namespace hanse::precompiled {

// Returns true if the group has a committee. Without one, changes need no vote.
inline bool is_governed(const GroupConfig& config) { return config.features.has(Feature::governance); }

// Returns the committee as of this call. It has no governors in an ungoverned group.
Result<Committee> committee_of(Call& call);
Result<void> set_committee(Call& call, const Committee& committee);

// Returns the weight of the vote that the account casts, alone or as a co-signer, or 0 if it has no vote.
Result<std::uint32_t> governor_weight(Call& call, const Address& account);
// isGovernor(address), which CommitteeManager and Committee both have.
Result<void> answer_is_governor(Call& call);
// setSigners(address[],uint32) sets the signers of the caller's governor, without a committee vote. It returns true if
// the change took effect, and false if more of the current signers must request it.
Result<void> set_signers(Call& call);

// The return code for a caller that lacks permission.
constexpr std::int64_t kOnlyByCommittee = -50000;

// Wraps a function that anyone may call in an ungoverned group, but that needs a proposal in a governed one.
template <Result<void> (*run)(Call&)>
Result<void> unless_governed(Call& call) {
  return is_governed(call.config) ? answer(call, kOnlyByCommittee) : run(call);
}

}  // namespace hanse::precompiled
