// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Governance requests as plain values. The contracts receive the same requests as transactions.
#pragma once

#include <variant>

#include "computing/precompiled/governance/committee_proposal.hpp"
#include "computing/precompiled/governance/sealers_act.hpp"

namespace hanse::whole {

using Change = precompiled::ProposedChange;
using ChangeType = precompiled::ProposalType;
using precompiled::ProposalStatus;

struct Propose {
  std::vector<Change> changes;
  BlockNumber blocks = 0;  // that it is open for
};
struct CastVote {
  std::uint64_t id = 0;
  bool agrees = false;
};
struct Withdraw {
  std::uint64_t id = 0;
};
struct CountAgain {
  std::uint64_t id = 0;
};
struct LetSign {  // for the governor of whoever asks
  std::vector<Address> accounts;
  std::uint32_t needed = 0;
};
struct SealersDecide {
  precompiled::SealersAct act;
  std::vector<NodeId> signers;  // as they signed, some perhaps twice
};
// An attempt to bypass the committee, without a vote or through a contract. Whatever it returns, nothing may change.
struct PastCommittee {};

struct Deed {
  Address from;
  std::variant<Propose, CastVote, Withdraw, CountAgain, LetSign, SealersDecide, PastCommittee> what;
};

}  // namespace hanse::whole
