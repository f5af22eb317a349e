// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/proposal_effect.hpp"

#include <algorithm>
#include <charconv>

#include "base/hex.hpp"
#include "protocol/rotation.hpp"

namespace hanse::admin {
namespace {

void set_sealer_weight(Sealers& sealers, const NodeId& node, Weight weight) {
  const auto found = std::ranges::find(sealers, node, &Sealer::node);
  if (found == sealers.end()) sealers.push_back({node, weight});
  else found->weight = weight;
  std::erase_if(sealers, [](const Sealer& sealer) { return sealer.weight == 0; });
}

// The first working sealers keep their seats.
void limit_seats(GroupMembers& members, std::size_t seats) {
  std::set<NodeId> working;
  for (const Sealer& sealer : members.sealers)
    if (working.size() < seats && members.voting.counts(sealer.node)) working.insert(sealer.node);
  members.voting = {ConsensusKind::rpbft, std::move(working)};
}

}  // namespace

std::optional<GroupMembers> members_after(const GroupMembers& members, std::size_t seats,
                                          std::span<const precompiled::ProposedChange> changes) {
  using enum precompiled::ProposalType;
  GroupMembers after = members;
  for (const precompiled::ProposedChange& change : changes) {
    if (change.type == node_weight || change.type == node_removal) {
      if (const auto node = fixed_from_hex<NodeId::kSize>(change.name))
        set_sealer_weight(after.sealers, *node, change.type == node_weight ? change.weight : 0);
    } else if (change.type == setting && change.name == kSeatsKey) {
      std::from_chars(change.value.data(), change.value.data() + change.value.size(), seats);
      if (after.voting.kind == ConsensusKind::rpbft) limit_seats(after, seats);
    } else if (change.type == setting && change.name == kRotationFlag && after.voting.kind == ConsensusKind::pbft) {
      limit_seats(after, seats);
    }
  }
  if (after.sealers == members.sealers && after.voting.working == members.voting.working) return std::nullopt;
  return after;
}

bool would_pass(precompiled::CommitteeProposal proposal, const Committee& committee, std::span<const Address> voters) {
  for (const Address& voter : voters) {
    const Governor* governor = governor_for(committee, voter);
    if (governor == nullptr || std::ranges::count(proposal.votes, voter, &precompiled::CommitteeVote::voter) > 0)
      continue;
    proposal.votes.push_back({.governor = governor->account, .agrees = true, .at = committee.change, .signer = voter});
  }
  const auto requirement = requirement_of(with_seats_as_members(proposal.changes()), committee, {});
  return decision_of(requirement, tally_of(proposal, committee)) == precompiled::ProposalStatus::passed;
}

}  // namespace hanse::admin
