// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Submits one membership change, either directly or through the committee if the group has one.
#pragma once

#include <optional>

#include "admin/governance/governance.hpp"

namespace hanse::admin {

enum class Step : std::uint8_t { observe, seal, leave };

struct MemberOrder {
  net::ServerUrl url;  // of a node that stays
  std::string group;
  NodeId node;
  Step step = Step::observe;
  Weight weight = 1;  // of one that seals
  Risks accepted = {};
  std::optional<Address> governor = {};  // Leaves the committee in the same proposal.
};
struct OpenProposal {
  std::uint64_t id = 0;
  std::string votes;  // how it stands, and who has not voted
};

// Returns the open proposal, or nothing if the change is complete. Errors: refused (by the contract, or no governor key
// is available).
Result<std::optional<OpenProposal>> change_member(const MemberOrder& order, const Signers& signers);

}  // namespace hanse::admin
