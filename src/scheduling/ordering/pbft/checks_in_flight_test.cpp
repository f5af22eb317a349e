// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Signatures inside of messages cost their receiver far more than their sender: of each sealer one message is checked at a time.
#include <gtest/gtest.h>

#include "scheduling/ordering/pbft/pbft.hpp"

namespace hanse::ordering::pbft {
namespace {

const GroupName kGroup{Suite::standard, "chain0", "group0"};

class ChecksInFlight : public testing::Test {
 protected:
  ChecksInFlight() : pbft_(start(), Limits{}) {}
  static NodeId node(NodeIndex index) {
    NodeId id;
    id.bytes[0] = static_cast<std::uint8_t>(index + 1);
    return id;
  }
  static Start start() {                                       // node 1, which leads the views 1, 5, 9
    GroupConfig config;
    for (NodeIndex i = 0; i < 4; ++i) config.sealers.push_back({node(i), 1});
    return {config, node(1), {}, {}, {}, 1};
  }
  std::vector<std::uint64_t> checks_after(NodeIndex from, const Message& message) {
    Effects effects;
    pbft_.on_vote(node(from), message, Bytes{1}, effects);
    return tokens(effects);
  }
  std::vector<std::uint64_t> checks_after_refusing(std::uint64_t token) { return checks_after_answer(token, false); }
  std::vector<std::uint64_t> checks_after_answer(std::uint64_t token, bool good) {
    Effects effects;
    pbft_.on_verified(token, good, effects);
    return tokens(effects);
  }
  static std::vector<std::uint64_t> tokens(const Effects& effects) {
    std::vector<std::uint64_t> out;
    for (const auto& effect : effects)
      if (const auto* verify = std::get_if<Verify>(&effect)) out.push_back(verify->token);
    return out;
  }
  static NewView new_view(View view) {
    NewView out{0, view, {}, {}, {}};
    for (NodeIndex i = 0; i < 3; ++i) out.lists.push_back({i, {0, view, 0, {}, {}}, Bytes{7}});
    return out;
  }
  static ViewChange view_change(View view) {
    const ProposalHead head{0, 1, {}, 10, 1, 0, {}};
    const Hash proposal = proposal_hash(kGroup.suite, kGroup.chain_id, kGroup.group_id, head);
    return {{0, view, 0, {}, {{1, 0, proposal}}}, {}, {{head, {0, 0, 1, proposal, {{0, {}}, {1, {}}, {2, {}}}}}}};
  }

  Pbft pbft_;
};

TEST_F(ChecksInFlight, ForgedNewViewsKeepOutNobodyElses) {
  const auto first = checks_after(2, new_view(1));
  ASSERT_EQ(first.size(), 1u);
  for (View view = 2; view < 50; ++view) EXPECT_TRUE(checks_after(2, new_view(view)).empty());
  EXPECT_EQ(checks_after(3, new_view(1)).size(), 1u);
  EXPECT_TRUE(checks_after_refusing(first[0]).empty());
  EXPECT_EQ(checks_after(2, new_view(2)).size(), 1u);
}

TEST_F(ChecksInFlight, TheNewestViewChangeWaitsForTheOneBefore) {
  const auto first = checks_after(2, view_change(1));
  ASSERT_EQ(first.size(), 1u);
  EXPECT_TRUE(checks_after(2, view_change(5)).empty());
  EXPECT_TRUE(checks_after(2, view_change(9)).empty());
  const auto newest = checks_after_refusing(first[0]);
  ASSERT_EQ(newest.size(), 1u);
  EXPECT_TRUE(checks_after_refusing(newest[0]).empty());
}

// Else a sealer could have its leader send a NewView with proofs that nobody accepts.
TEST_F(ChecksInFlight, GoodProofsProveNoLaterViewChangeOfThatView) {
  const auto first = checks_after(2, view_change(1));
  ASSERT_EQ(first.size(), 1u);
  ViewChange other = view_change(1);
  other.proofs[0].prepared.signatures[0].signature = Bytes{9};
  EXPECT_TRUE(checks_after(2, other).empty());
  EXPECT_EQ(checks_after_answer(first[0], true).size(), 1u);
}

}  // namespace
}  // namespace hanse::ordering::pbft
