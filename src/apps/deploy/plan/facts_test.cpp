// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/facts.hpp"

#include <fmt/ranges.h>

#include "apps/deploy/plan/test_hosts.hpp"

namespace hanse::deploy {
namespace {

using testing::IsSubstring;
using Texts = std::vector<std::string>;

struct Facts : testing::Test, TestHosts {
  void SetUp() override {
    edit(file_with(4));
    apply();
    ASSERT_TRUE(has_converged(plan(), Goal::apply));
  }
  // Plans without resetting the nodes' views.
  Plan plan_as_observed() const { return make_plan(deployment, local, hosts, options); }
  static std::string text_of(const Texts& lines) { return fmt::format("{}", fmt::join(lines, "\n")); }
};

TEST_F(Facts, IncludeAMemberThatNoFileNames) {
  group.observers.insert(std::string(128, 'c'));
  EXPECT_PRED_FORMAT2(IsSubstring, "the member cccccccccccccccc is not in the file", text_of(plan().mismatches));
}

TEST_F(Facts, IncludeEveryNodesConnections) {
  state("node3").groups["group0"].answering.erase(id("node2"));
  const std::string text = text_of(plan_as_observed().mismatches);
  EXPECT_PRED_FORMAT2(IsSubstring, "node3 is not connected to the sealer node2", text);
  EXPECT_PRED_FORMAT2(IsSubstring, "tolerates 0 more failures instead of 1", text);
}

TEST_F(Facts, AreNotAssumedOfANodeThatCannotBeQueried) {
  state("node3").groups["group0"] = {id("node3"), "access denied"};
  EXPECT_EQ(plan_as_observed().mismatches, Texts{"group0: node3 cannot be queried: access denied"});
}

TEST_F(Facts, FailOnlyOnceAnotherMembersOutageHasUsedUpTheMargin) {
  local.invitation.emplace();
  for (const char digit : {'a', 'b', 'c'}) group.sealers[std::string(128, digit)] = 1;
  group.answering = {std::string(128, 'a'), std::string(128, 'b')};
  EXPECT_TRUE(has_converged(plan(), Goal::apply));
  EXPECT_PRED_FORMAT2(IsSubstring, "tolerates 1 more failures instead of 2", text_of(plan().notes));
  group.answering.erase(std::string(128, 'a'));
  EXPECT_PRED_FORMAT2(IsSubstring, "tolerates 0 more failures instead of 2", text_of(plan().waiting));
  edit(file_with(4) + "p2p.deny = " + std::string(128, 'd') + "\n");
  EXPECT_EQ(apply(), Texts{"node3 reload"}) << "the outage blocks no step";
}

TEST_F(Facts, IncludeTheMarginOfAChannel) {
  state("node1").channel_margins["trade"] = 0;
  EXPECT_EQ(plan().mismatches, Texts()) << "a channel that never had a margin";
  state("node1").unavailable_consenters["trade"] = 1;
  EXPECT_PRED_FORMAT2(IsSubstring, "channel trade tolerates no more failures", text_of(plan().mismatches));
}

TEST_F(Facts, IncludeTheDirectoriesOnTheHosts) {
  auto& volumes = hosts["host0"].state.other_volumes;
  volumes = {{"retired", {"bank-a-node9", true, false}}, {"theirs", {"bank-b-node0", true, true}}};
  EXPECT_EQ(plan().mismatches, Texts());
  EXPECT_EQ(plan().warnings, Texts());
  volumes["retired"].is_running = true;
  volumes["standby1"] = {"bank-a-node1-standby", true, false};
  EXPECT_PRED_FORMAT2(IsSubstring, "/retired on host0 is running", text_of(plan().mismatches));
  EXPECT_EQ(plan().warnings, Texts{"/standby1 on host0 has a copy of the keys of node1; delete it"});
}

TEST_F(Facts, IncludeTheExpiryOfEachClientsLastCredential) {
  const auto key = [&](char digit, std::int64_t days) {
    return fmt::format("sha256:{} until {}", std::string(64, digit), utc_text(options.now_ms + days * 86'400'000));
  };
  policy = fmt::format("[client old]\nrole = app\nkeys = {}\n[client rotated]\nrole = app\nkeys = {}, {}\n",
                       key('a', 1), key('b', 1), key('c', 15));
  policy += "[role app]\nclasses = read\n";
  edit(file_with(4));
  local.issued[kOrganisationCa] = {{"reports", "bank-a-ca", "", options.now_ms / 1000 + 86'400}};
  const Texts warnings = plan().warnings;
  ASSERT_EQ(warnings.size(), 2u);
  EXPECT_PRED_FORMAT2(IsSubstring, "the API key of old is valid only until", warnings[0]);
  EXPECT_PRED_FORMAT2(IsSubstring, "the certificate of reports is valid only until", warnings[1]);
}

TEST_F(Facts, IncludeTheRelease) {
  edit(file_with(4, "release = new.tar.gz"));
  EXPECT_FALSE(has_converged(plan(), Goal::apply));
  EXPECT_TRUE(has_converged(plan(), Goal::rollback));
}

}  // namespace
}  // namespace hanse::deploy
