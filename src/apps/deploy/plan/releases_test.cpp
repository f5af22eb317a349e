// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/releases.hpp"

#include <ranges>

#include "apps/deploy/plan/test_hosts.hpp"
#include "os/files.hpp"
#include "testing/source_dir.hpp"

namespace hanse::deploy {
namespace {

using Steps = std::vector<std::string>;

const Steps kUploads(7, " upload");

// Seven sealers tolerate two failures, so only the rule for upgrades forbids a restart while one is down.
struct Upgrade : testing::Test, TestHosts {
  void SetUp() override {
    edit(file_with(7));
    apply();
    edit(file_with(7, "release = new.tar.gz"));
    options.goal = Goal::upgrade;
  }
};

TEST_F(Upgrade, IsNotStartedByApply) {
  options.goal = Goal::apply;
  EXPECT_EQ(apply(), Steps());
  EXPECT_EQ(plan().drift.size(), 7u);
}

TEST_F(Upgrade, UploadsEverywhereFirstAndRestartsObserversFirst) {
  deployment.processes[5].role = Role::observer;
  Steps expected = kUploads;
  for (const int index : {5, 1, 2, 3, 4, 6, 0}) expected.push_back(fmt::format("node{} restart", index));
  EXPECT_EQ(apply(), expected);
}

TEST_F(Upgrade, IsRefusedWhileASealerIsDown) {
  state("node4").is_running = false;
  EXPECT_EQ(apply(), kUploads);
  EXPECT_EQ(plan().steps.at(0).obstacle, "sealer node4 of group0 is down or not ready");
}

TEST_F(Upgrade, WaitsForItsWindow) {
  edit(file_with(7, "release = new.tar.gz\nupgrade_window = 23:00-01:00"));
  const std::int64_t midnight_ms = (options.now_ms / 86'400'000 + 1) * 86'400'000;
  options.now_ms = midnight_ms + 3'600'000;
  EXPECT_EQ(apply(), kUploads);
  options.now_ms -= 60'000;
  EXPECT_EQ(apply().size(), 7u);
}

TEST_F(Upgrade, NeedsEachOfItsRisksAccepted) {
  edit(file_with(7, "release = new.tar.gz\nupgrade_window = 23:00-01:00"));
  options.now_ms = (options.now_ms / 86'400'000 + 1) * 86'400'000 + 3'600'000;
  state("node4").is_running = false;
  ASSERT_EQ(apply(), kUploads);
  for (auto& [name, host] : hosts) host.state.releases[std::string(16, 'b')].version = "9.9.0";
  const Risk risks[] = {Risk::outage, Risk::version, Risk::outside_window};
  for (unsigned chosen = 0; chosen < 8; ++chosen) {
    Risks left;
    options.accepted = {};
    for (unsigned i = 0; i < 3; ++i) ((chosen >> i & 1) != 0 ? options.accepted : left).add(risks[i]);
    const Step step = plan().steps.at(0);
    EXPECT_EQ(step.risks, left) << chosen;
    EXPECT_EQ(step.is_refused, chosen != 7) << chosen;
  }
}

TEST_F(Upgrade, IsRolledBackOnce) {
  apply();
  options.goal = Goal::rollback;
  EXPECT_EQ(apply().size(), 7u);
  EXPECT_EQ(state("node0").record.release, std::string(16, 'a'));
  EXPECT_EQ(apply(), Steps());
}

TEST_F(Upgrade, StopsWhenAnUpgradedNodeCrashesAndRollsBackAfterTheFileIsRestored) {
  state("node1").crashes = 1;
  EXPECT_EQ(apply().back(), "node1 restart");
  EXPECT_TRUE(plan().steps.at(0).obstacle.starts_with("node1 has crashed"));
  edit(file_with(7));
  options.goal = Goal::rollback;
  EXPECT_EQ(apply(), Steps{"node1 restart"});
}

TEST_F(Upgrade, SaysWhichStoreFormatPreventsARollback) {
  HostState& host = hosts["host1"].state;
  host.releases[std::string(16, 'a')].store_formats = {4};
  host.releases[std::string(16, 'b')] = {"0.5.0", kProtocol, {4, 8}};
  const Plan planned = plan();
  const Step& step = *std::ranges::find(planned.steps, "node1", &Step::process);
  EXPECT_EQ(step.details.back(), "no rollback is possible once a database has store format 8");
}

struct Rollback : Upgrade {
  void SetUp() override {
    Upgrade::SetUp();
    apply();
    options.goal = Goal::rollback;
  }
  ReleaseInfo& old_release(const std::string& host) { return hosts[host].state.releases[std::string(16, 'a')]; }
  std::string obstacle() { return plan().steps.at(0).obstacle; }
};

TEST_F(Rollback, IsRefusedForAFeatureThatTheOlderReleaseLacksWhateverIsAccepted) {
  features = {"payment_ids"};
  options.accepted = {Risk::version, Risk::outage};
  EXPECT_EQ(apply(), Steps());
  EXPECT_EQ(obstacle(), "release 0.4.0 lacks feature_payment_ids, which group0 has enabled or is voting on");
  edit(file_with(7));
  options.goal = Goal::upgrade;
  EXPECT_EQ(apply(), Steps()) << "a downgrade";
}

TEST_F(Rollback, IsRefusedWhileSuchAFeatureIsProposed) {
  group.open_proposals = {{3, "", "set feature_explicit_grants to 1", {}}};
  EXPECT_EQ(apply(), Steps());
}

TEST_F(Rollback, KeepsAFeatureThatTheOlderReleaseHas) {
  features = {"adjustable_limits"};
  EXPECT_EQ(apply().size(), 7u);
}

TEST_F(Rollback, NeedsTheOperatorsWordForAMissingFact) {
  features.reset();
  EXPECT_EQ(obstacle(), "no current node reports which features group0 has enabled");
  features.emplace();
  old_release("host1").store_formats.erase(9);
  EXPECT_EQ(obstacle(), "a database may have a store format that release 0.4.0 cannot open");
  old_release("host1") = {"0.3.0", kProtocol, describe_this_release().store_formats};
  EXPECT_EQ(obstacle(), "the features of release 0.3.0 are unknown");
  options.accepted = {Risk::version};
  EXPECT_EQ(apply().size(), 7u);
}

TEST(OlderRelease, StartsNoNodeInAGroupThatItCannotFollow) {
  TestHosts hosts;
  hosts.edit(TestHosts::file_with(1, "release = new.tar.gz"));
  hosts.apply();
  hosts.features = {"payment_ids"};
  hosts.edit(TestHosts::file_with(1, "release = new.tar.gz") + "[host b]\nrelease = old.tar.gz\n[node b]\nhost = b\n");
  EXPECT_EQ(std::ranges::count(hosts.apply(), "b start"), 0);
}

TEST(Versions, MayOnlyAdvanceByOneRelease) {
  EXPECT_EQ(version_obstacle("0.1.0", "0.1.0+20261227140402.1303555a6fd0"), "");
  EXPECT_EQ(version_obstacle("0.1.9", "0.2.0"), "");
  EXPECT_EQ(version_obstacle("0.9.0", "1.0.0"), "");
  EXPECT_TRUE(version_obstacle("0.1.0", "0.3.0").contains("skip"));
  EXPECT_TRUE(version_obstacle("0.1.0+20261228000000.a", "0.1.0+20261227000000.b").contains("older"));
}

TEST_F(Upgrade, KeepsTheSandboxOfThePackagedUnit) {
  const std::string packaged = read_small_file(std::string(kSourceDir) + "/packaging/hanse@.service").value();
  const std::size_t start = packaged.find("CapabilityBoundingSet=");
  ASSERT_NE(start, packaged.npos);
  for (const auto part : std::views::split(std::string_view(packaged).substr(start), '\n'))
    if (const std::string line(part.begin(), part.end()); !line.starts_with('#')) {
      EXPECT_TRUE(state("node0").unit.contains(line + "\n")) << line;
    }
}

}  // namespace
}  // namespace hanse::deploy
