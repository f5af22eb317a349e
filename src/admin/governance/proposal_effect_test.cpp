// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/proposal_effect.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"

namespace hanse::admin {
namespace {

using Changes = std::vector<precompiled::ProposedChange>;

precompiled::ProposedChange weight_change(std::uint8_t node, std::uint32_t weight) {
  return {.type = precompiled::ProposalType::node_weight, .name = to_hex(NodeId{{node}}), .weight = weight};
}

precompiled::ProposedChange setting_change(const char* name, const char* value) {
  return {.type = precompiled::ProposalType::setting, .name = name, .value = value};
}

// Four PBFT sealers, of which the first is down.
GroupMembers degraded_group() {
  GroupMembers members;
  for (std::uint8_t i = 0; i < 4; ++i) members.sealers.push_back({NodeId{{i}}, 1});
  members.answering = {NodeId{{1}}, NodeId{{2}}, NodeId{{3}}};
  return members;
}

TEST(ProposalEffect, PredictsWhetherTheQuorumSurvives) {
  const struct {
    const char* name;
    Changes changes;
    bool halts;
  } cases[] = {
      {"promote an absent node", {weight_change(9, 1)}, true},
      {"demote a running sealer", {weight_change(1, 0)}, true},
      {"demote the stopped sealer", {weight_change(0, 0)}, false},
      {"raise the stopped sealer's weight", {weight_change(0, 2)}, true},
      {"replace the stopped sealer", {weight_change(9, 1), weight_change(0, 0)}, false},
      {"rotate with four seats", {setting_change("feature_rpbft", "1")}, false},
      {"rotate with two seats",
       {setting_change("feature_rpbft_epoch_sealer_num", "2"), setting_change("feature_rpbft", "1")},
       true},
      {"rotate, then lower the seats",
       {setting_change("feature_rpbft", "1"), setting_change("feature_rpbft_epoch_sealer_num", "3")},
       true},
  };
  for (const auto& test : cases) {
    const auto after = members_after(degraded_group(), 4, test.changes);
    ASSERT_TRUE(after) << test.name;
    EXPECT_EQ(standstill(after->sealers, after->answering, after->voting).has_value(), test.halts) << test.name;
  }
}

TEST(ProposalEffect, IgnoresChangesThatLeaveTheSealersAlone) {
  EXPECT_FALSE(members_after(degraded_group(), 4, Changes{weight_change(9, 0), setting_change("tx_count_limit", "5")}));
}

TEST(ProposalEffect, RecognisesTheDecidingVote) {
  Committee committee;
  for (std::uint8_t i = 0; i < 4; ++i) committee.governors.push_back({.account = Address{{i}}, .weight = 1});
  const precompiled::CommitteeProposal proposal{.change = weight_change(9, 1), .votes = {{Address{{0}}, true}}};
  EXPECT_FALSE(would_pass(proposal, committee, std::vector{Address{{1}}}));
  EXPECT_FALSE(would_pass(proposal, committee, std::vector{Address{{0}}, Address{{1}}, Address{{9}}}));
  EXPECT_TRUE(would_pass(proposal, committee, std::vector{Address{{1}}, Address{{2}}}));
}

}  // namespace
}  // namespace hanse::admin
