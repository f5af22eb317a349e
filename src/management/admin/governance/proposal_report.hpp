// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a person and a program read about a proposal: its changes, what they make of the group, and who voted when.
#pragma once

#include "codec/json_writer.hpp"
#include "management/cli/command.hpp"
#include "management/admin/governance/governance.hpp"

namespace hanse::admin {

struct GovernedGroup {
  std::string url, id;  // of a node's native port
  std::unique_ptr<GroupClient> client;
  Committee committee;
};

enum class Shown : std::uint8_t { state, effect, history };  // each with what stands before it

// Fails with Code::refused if the votes of `keys` would pass the proposal and leave the group without a quorum.
Result<void> check_deciding_vote(const GovernedGroup& group, const precompiled::CommitteeProposal& proposal,
                                 std::span<const KeyPair> keys);
// Returns a line for each other group that a node remains in after `changes` remove it from `group`.
std::string describe_other_memberships(std::span<const LocalNode> nodes, const std::string& group,
                                       const std::vector<ProposedChange>& changes);

Result<Answer> describe(const GovernedGroup& group, const NumberedProposal& one, Shown shown);
void write_proposal(JsonWriter& json, const NumberedProposal& one, const Committee& committee);

}  // namespace hanse::admin
