// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a change of a group's sealers does to it, for the person who orders it: how many of them may fail before and
// after, and whether those who answer now are still a quorum. Pure; weights as docs/internals/pbft.md counts them.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "protocol/group_config.hpp"

namespace hanse::admin {

using Sealers = std::vector<Sealer>;

// How a group counts the votes of its sealers.
struct Voting {
  ConsensusKind kind = ConsensusKind::pbft;
  std::set<NodeId> working;  // read where the committee rotates

  bool counts(const NodeId& sealer) const { return kind != ConsensusKind::rpbft || working.contains(sealer); }
};

// So many may fail, whichever they are, and the others still decide.
std::size_t may_fail(const Sealers& sealers, const Voting& voting);
// "4 sealers, 1 may fail → 5 sealers, 1 may fail"
std::string change_text(const Sealers& before, const Sealers& after, const Voting& voting);

// Why a group of these sealers would stand still while only `answering` do; none: it goes on.
std::optional<std::string> standstill(const Sealers& sealers, const std::set<NodeId>& answering, const Voting& voting);

}  // namespace hanse::admin
