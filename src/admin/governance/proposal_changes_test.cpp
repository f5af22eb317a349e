// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/proposal_changes.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"

namespace hanse::admin {
namespace {

using precompiled::ProposalType;

const std::string kNode(128, 'a');
const std::string kAccount = "0x" + std::string(40, '7');

std::string refusal(const std::vector<std::string>& words) {
  const auto changes = read_changes(words);
  return changes ? "" : changes.error().text;
}

TEST(ProposalChanges, AndJoinsThem) {
  const std::vector<std::string> words{"remove-node", kNode, "and",  "setting", "TX_count_limit",
                                       "2000",        "and", "node", kNode,     "0"};
  const auto changes = read_changes(words);
  ASSERT_TRUE(changes) << changes.error().text;
  ASSERT_EQ(changes->size(), 3u);
  EXPECT_EQ(changes->at(0).type, ProposalType::node_removal);
  EXPECT_EQ(changes->at(1).name, "tx_count_limit");
  EXPECT_EQ(changes->at(1).value, "2000");
  EXPECT_TRUE(changes->at(2).adds);
}

TEST(ProposalChanges, ANodeIdMayHaveAPrefixAndCapitals) {
  for (const std::string& id : {kNode, "0x" + kNode, "0X" + std::string(128, 'A')}) {
    const auto changes = read_changes(std::vector<std::string>{"remove-node", id, "and", "node", id, "1"});
    ASSERT_TRUE(changes) << changes.error().text;
    EXPECT_EQ(changes->at(0).name, kNode);
    EXPECT_EQ(changes->at(1).name, kNode);
  }
}

TEST(ProposalChanges, SayWhatTheyTake) {
  EXPECT_NE(refusal({"setting", "tx_count_limit"}).find("setting expects KEY VALUE"), std::string::npos);
  EXPECT_NE(refusal({"setting", "a", "1", "and"}).find("unknown change"), std::string::npos);
  EXPECT_NE(refusal({"and", "setting", "a", "1"}).find("unknown change"), std::string::npos);
  EXPECT_NE(refusal({"no-such", "a"}).find("governor, rates"), std::string::npos);
  EXPECT_NE(refusal({"governor", "0x12", "1"}).find("invalid address"), std::string::npos);
  EXPECT_NE(refusal({"governor", kAccount, "-1"}).find("invalid number"), std::string::npos);
  EXPECT_NE(refusal({"threshold", "weather", "70"}).find("members, settings"), std::string::npos);
  EXPECT_NE(refusal({"account", kAccount, "asleep"}).find("normal, frozen or abolished"), std::string::npos);
}

TEST(ProposalChanges, AnAccountKeepsItsAddressWhateverItsStatus) {
  for (const std::string status : {"normal", "frozen", "abolished"}) {
    const auto changes = read_changes(std::vector<std::string>{"account", kAccount, status});
    ASSERT_TRUE(changes) << changes.error().text;
    EXPECT_EQ(to_hex0x(changes->front().account), kAccount);
    EXPECT_EQ(changes->front().name, status);
  }
}

TEST(ProposalChanges, ProtectionsAreTheFeaturesOfANewGroupThatAVoteCanEnable) {
  const std::vector<std::string> keys = protection_keys();
  EXPECT_LE(keys.size(), precompiled::kChangesMax);
  EXPECT_LT(std::ranges::find(keys, "feature_execution_v2"), std::ranges::find(keys, "feature_payment_ids"));
  EXPECT_EQ(std::ranges::count(keys, "feature_payment_ids"), 1);
  for (const char* other : {"feature_sharding", "feature_evm_osaka", "feature_adjustable_limits"})
    EXPECT_EQ(std::ranges::count(keys, other), 0) << other;
}

}  // namespace
}  // namespace hanse::admin
