// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Views that FISCO BCOS's contracts lack: the full record of proposals, votes and changes, and the committee's decision
// rules. They return parallel arrays, as getCommitteeInfo does.
#pragma once

#include "computing/precompiled/governance/committee_proposal.hpp"

namespace hanse::precompiled {

// (uint8 type, address account, address contract, string name, string value, uint32 weight, uint8 rate, bool adds)
std::vector<abi::Value> members_of(const ProposedChange& change);  // borrows its texts

// getProposalRecord(uint256) → (changes[] as above, string[] what they replaced, address[] governors, address[] voters,
// bool[] agrees, uint256[] blocks, bool[] counts, uint256 decided in this block, uint256 agreed, uint256 disagreed,
// uint256 weight of all). The weights are those of the decision, or stand as they are.
Result<void> get_record(Call& call);
// getThresholds() → (uint8[] subjects, uint8[] percents)
Result<void> get_thresholds(Call& call);
// getSigners() → (address[] governors, address[] signers, uint32[] how many of them it takes): a line for each signer.
Result<void> get_signers(Call& call);

}  // namespace hanse::precompiled
