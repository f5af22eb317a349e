// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/group_proposal.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"

namespace hanse::admin {
namespace {

std::vector<ProposedChange> founding_of(const std::string& id, TimeMs timestamp_ms) {
  Genesis genesis{.timestamp_ms = timestamp_ms};
  genesis.config.group_id = id;
  return founding_changes(genesis);
}

TEST(GroupProposal, TwoGenesesOfOneIdContendForOneAccount) {
  const auto first = founding_of("trade", 1), second = founding_of("trade", 2);
  EXPECT_EQ(to_hex(first[0].account), "68616e7365017472616465000000000000000000");
  EXPECT_EQ(first[0], second[0]);
  EXPECT_NE(first[1], second[1]);
  EXPECT_NE(founding_of("letters-of-credit-1", 1)[0], founding_of("letters-of-credit-2", 1)[0]);
}

TEST(GroupProposal, IsToldApartFromAbolishingARealAccount) {
  EXPECT_EQ(words_of(founding_of("trade", 1)[0]), "create group trade");
  EXPECT_FALSE(founding_words(precompiled::status_change(Address{{1}}, 2)));
}

}  // namespace
}  // namespace hanse::admin
