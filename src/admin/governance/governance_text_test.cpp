// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "admin/governance/governance.hpp"

namespace hanse::admin {
namespace {

Committee committee_of(std::uint8_t count) {
  Committee committee;
  for (std::uint8_t i = 0; i < count; ++i) {
    Governor governor{.account = {}, .weight = 1};
    governor.account.bytes.back() = i;
    committee.governors.push_back(governor);
  }
  return committee;
}

TEST(GovernanceText, NamesAllWhoHaveNotVotedWhereTheyAreFew) {
  const NumberedProposal one{.id = 1, .proposal = {}, .all_votes = {}};
  const std::string text = votes_text(one, committee_of(4));
  for (const char* last : {"00,", "01,", "02,", "03"}) EXPECT_NE(text.find(last), std::string::npos) << text;
}

TEST(GovernanceText, StaysReadableWithFiftyGovernorsAndTwentyChanges) {
  NumberedProposal one{.id = 1, .proposal = {}, .all_votes = {}};
  const Committee committee = committee_of(50);
  EXPECT_LT(votes_text(one, committee).size(), 500u);
  EXPECT_TRUE(votes_text(one, committee).ends_with("and 42 more")) << votes_text(one, committee);
  EXPECT_EQ(missing_votes(one, committee).size(), 50u);

  one.proposal.change = {.type = ProposalType::setting, .name = "tx_count_limit", .value = "2000"};
  EXPECT_EQ(headline_of(one.proposal), "tx_count_limit = 2000");
  one.proposal.more.assign(19, one.proposal.change);
  EXPECT_EQ(headline_of(one.proposal), "tx_count_limit = 2000; and 19 more change(s)");
}

}  // namespace
}  // namespace hanse::admin
