// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Works out what a proposal would do to its group, and when its votes were cast.
#pragma once

#include <map>

#include "management/admin/governance/governance.hpp"

namespace hanse::admin {

struct GovernedGroup {
  std::string url, id;  // of a node's native port
  std::unique_ptr<GroupClient> client;
  Committee committee;
  std::vector<LocalNode> nodes;
};

enum class ProposalDetail : std::uint8_t { state, effect, history };  // each includes the ones before it

struct ProposalReport {
  NumberedProposal numbered;
  Committee committee;
  ProposalDetail detail = ProposalDetail::state;
  std::string effect;                                  // lines on what an open proposal would change
  std::map<BlockNumber, std::int64_t> block_times_ms;  // of the blocks with votes; 0 if unknown
  std::string warnings;
};

// Fails with Code::refused if the votes of `keys` would pass the proposal and leave the group without a quorum.
Result<void> check_deciding_vote(const GovernedGroup& group, const precompiled::CommitteeProposal& proposal,
                                 std::span<const KeyPair> keys);
// Returns a line for each other group that a node remains in after `changes` remove it from `group`.
std::string describe_other_memberships(std::span<const LocalNode> nodes, const std::string& group,
                                       const std::vector<ProposedChange>& changes);
// Queries the group for as much as `detail` needs.
Result<ProposalReport> report_proposal(const GovernedGroup& group, const NumberedProposal& one, ProposalDetail detail);

}  // namespace hanse::admin
