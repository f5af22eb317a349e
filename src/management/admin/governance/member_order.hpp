// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One change of a group's members, by whoever may make it: anybody, or the committee that governs the group.
#pragma once

#include <optional>

#include "management/admin/governance/governance.hpp"
#include "protocol/group_config.hpp"

namespace hanse::admin {

enum class Step : std::uint8_t { observe, seal, leave };

struct MemberOrder {
  std::string url, group;  // of a node that stays
  NodeId node;
  Step step = Step::observe;
  Weight weight = 1;  // of one that seals
};
struct OpenProposal {
  std::uint64_t id = 0;
  std::string votes;  // how it stands, and who has not voted
};

// None: it is done. Errors: refused, by the contract or because no key of a governor is here.
Result<std::optional<OpenProposal>> change_member(const MemberOrder& order, const Signers& signers);

}  // namespace hanse::admin
