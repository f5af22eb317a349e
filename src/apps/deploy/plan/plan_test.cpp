// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/plan.hpp"

#include <fmt/ranges.h>

#include "admin/pki/lifetimes.hpp"
#include "apps/deploy/plan/test_hosts.hpp"
#include "crypto/x509/x509_revocation.hpp"

namespace hanse::deploy {
namespace {

using Lines = std::vector<std::string>;

std::string all_of(const Lines& lines) { return fmt::format("{}", fmt::join(lines, "\n")); }

struct DeployedChain : testing::Test, TestHosts {
  void SetUp() override {
    edit(file_with(4));
    ASSERT_EQ(apply().size(), 13u);
  }
};

TEST(Planner, ForecastsEveryStepForBareHosts) {
  TestHosts hosts;
  hosts.edit(TestHosts::file_with(1));
  Lines actions;
  for (const Step& step : hosts.plan().steps) actions.emplace_back(name_of(step.action));
  EXPECT_EQ(actions, (Lines{"upload", "create_keys", "start"}));
}

TEST(Planner, FoundsNoChainWhileAHostIsUnknown) {
  TestHosts hosts;
  hosts.edit(TestHosts::file_with(2));
  hosts.hosts["host1"].error = "no route";
  EXPECT_EQ(hosts.apply(), (Lines{" upload", "node0 create_keys"}));
  EXPECT_EQ(hosts.plan().unknown, Lines{"the state of host1 is unknown: no route"});
}

TEST_F(DeployedChain, NeedsNothingMore) {
  EXPECT_TRUE(plan().steps.empty());
  EXPECT_EQ(plan().drift, Lines());
  EXPECT_EQ(plan().errors, Lines());
}

TEST_F(DeployedChain, RestartsForASettingWithTheLeaderLast) {
  leader = "node1";
  edit(file_with(4) + "[settings]\nlog.level = debug\n");
  EXPECT_EQ(plan().steps.at(0).details,
            (Lines{"set log.level = debug",
                   "group0 keeps its quorum; its fault tolerance goes from 1 to 0 during this step"}));
  EXPECT_EQ(apply(), (Lines{"node0 restart", "node2 restart", "node3 restart", "node1 restart"}));
}

TEST_F(DeployedChain, OnlyReloadsForADenyList) {
  edit(file_with(4) + "p2p.deny = " + std::string(128, 'a') + "\n");
  EXPECT_EQ(apply(), Lines{"node3 reload"});
}

TEST_F(DeployedChain, RenewsACertificateOnlyInItsLastDays) {
  constexpr std::int64_t kDayMs = 86'400'000;
  options.now_ms += 699 * kDayMs;
  EXPECT_TRUE(apply().empty());
  options.now_ms += 2 * kDayMs;
  EXPECT_EQ(plan().steps.at(0).action, Action::reload);
  EXPECT_EQ(plan().steps.at(0).certificates.size(), 1u);
}

TEST_F(DeployedChain, RenewsACertificateBeforeDoctorAsksForIt) {
  edit(file_with(4, "release = old.tar.gz\nrenew_days = 60"));
  options.now_ms += (820 - admin::kCertificateDaysMin) * 86'400'000 + 60'000;
  EXPECT_EQ(plan().steps.size(), 4u);
}

TEST_F(DeployedChain, CountsTheQuorumByWeight) {
  edit(file_with(4) + "weight = 2\n");
  ASSERT_EQ(apply(), Lines{"vote in group0 to make node3 a sealer of weight 2"});
  edit(file_with(4) + "weight = 2\nlog.level = debug\n");
  EXPECT_TRUE(plan().steps.at(0).is_refused);
  options.accepted = {Risk::outage};
  EXPECT_EQ(apply(), Lines{"node3 restart"});
}

TEST_F(DeployedChain, CountsOtherOrganisationsSealers) {
  const std::string other(128, 'c');
  group.sealers[other] = 1;
  edit(file_with(4) + "log.level = debug\n");
  EXPECT_TRUE(plan().steps.at(0).is_refused);
  group.answering.insert(other);
  EXPECT_FALSE(plan().steps.at(0).is_refused);
}

TEST_F(DeployedChain, RefusesARestartThatAChannelCannotAfford) {
  state("node3").channel_margins["trade"] = 0;
  edit(file_with(4) + "log.level = debug\n");
  EXPECT_EQ(plan().steps.at(0).obstacle, "channel trade would lose its quorum");
}

TEST_F(DeployedChain, StartsAStoppedNodeBeforeItRestartsAnother) {
  state("node2").is_running = false;
  edit(file_with(4) + "log.level = debug\n");
  EXPECT_EQ(apply(), (Lines{"node2 start", "node3 restart"}));
}

TEST_F(DeployedChain, TreatsAnUnreachableHostAsUnknownAndNotAsEmpty) {
  hosts["host2"] = {.error = "timed out"};
  EXPECT_TRUE(plan().steps.empty());
  EXPECT_EQ(plan().unknown.size(), 1u);
}

TEST_F(DeployedChain, DoesNotGiveAWipedHostANewIdentity) {
  state("node2") = {};
  EXPECT_TRUE(all_of(plan().errors).contains("node2 on host2 does not have the consensus key"));
}

TEST_F(DeployedChain, RemovesTheRequestedKeyWhateverTheHostReports) {
  const std::string requested = id("node3");
  state("node3").groups["group0"].node_id = id("node0");
  edit(file_with(4) + "role = removed\n");
  const Plan planned = plan();
  EXPECT_EQ(std::ranges::find(planned.steps, Action::vote, &Step::action)->proposal, (Lines{"remove-node", requested}));
}

TEST(Planner, KeepsTheGenesisWhenTheOnlyHostIsReplaced) {
  TestHosts hosts;
  hosts.edit(TestHosts::file_with(1));
  hosts.apply();
  const std::string genesis = std::exchange(hosts.state("node0"), {}).files.at(genesis_file("group0"));
  hosts.edit(TestHosts::file_with(1) + "role = removed\n[node second]\nhost = host0\nport_offset = 1\n");
  hosts.apply();
  EXPECT_EQ(hosts.state("second").files.at(genesis_file("group0")), genesis);
}

TEST_F(DeployedChain, RestoresAGenesisThatWasEditedByHand) {
  state("node1").files[genesis_file("group0")] = "damaged";
  EXPECT_EQ(apply(), Lines{"node1 restart"});
}

TEST_F(DeployedChain, RefusesARestartWhileTheQuorumRestsOnANodeThatIsNotReady) {
  hosts["host0"] = {.error = "no route"};
  state("node1").not_ready = "behind";
  edit(file_with(4) + "log.level = debug\n");
  EXPECT_TRUE(plan().steps.at(0).is_refused);
}

TEST_F(DeployedChain, DoesNotCountAnOwnNodeWhoseHostIsUnknown) {
  group.answering.insert(id("node0"));
  hosts["host0"] = {.error = "no route"};
  edit(file_with(4) + "log.level = debug\n");
  EXPECT_TRUE(plan().steps.at(0).is_refused);
}

TEST_F(DeployedChain, RefusesAnAllowListWithoutAQuorum) {
  edit(file_with(4) + "p2p.allow = " + id("node0") + "\n");
  EXPECT_TRUE(plan().steps.at(0).is_refused);
  edit(file_with(4) + "p2p.allow = " + id("node0") + ", " + id("node1") + "\n");
  EXPECT_EQ(apply(), Lines{"node3 reload"});
}

TEST_F(DeployedChain, KeepsARevocationDespiteAForgedLaterList) {
  const auto validity = x509::Validity::days(1);
  const Lines revoked{x509::issue(authority(), "client", x509::Usage::client, validity).value().certificate};
  const std::string real = x509::revoke(authority(), "", revoked, validity).value();
  const x509::Identity forger = x509::create_authority("bank-a-ca", validity).value();
  local.revocation_lists =
      real + x509::revoke(forger, x509::revoke(forger, "", {}, validity).value(), {}, validity).value();
  apply();
  EXPECT_EQ(state("node0").files.at(kRevocationFile), real);
}

TEST_F(DeployedChain, RestartsANewNodeThatCannotCatchUpAndRemovesNoneBeforeItSeals) {
  const std::string replaced =
      file_with(4) + "role = removed\n[host host4]\nssh = 10.0.0.4\n[node node4]\nhost = host4\n";
  edit(replaced);
  state("node4").not_ready = "behind";
  EXPECT_EQ(apply().back(), "vote in group0 to make node4 an observer");
  edit(replaced + "log.level = debug\n");
  EXPECT_EQ(apply(), Lines{"node4 restart"});
}

TEST_F(DeployedChain, LeavesARecoveringNodeAlone) {
  state("node1").is_running = false;
  state("node1").is_starting = true;
  EXPECT_EQ(apply(), Lines());
  EXPECT_EQ(plan().unhealthy, Lines{"node1 is still starting"});
}

TEST_F(DeployedChain, RestartsForASettingThatWasFirstEditedByHand) {
  edit(file_with(4) + "log.level = debug\n");
  state("node3").files = plan().steps.at(0).install.files;
  EXPECT_EQ(apply(), Lines{"node3 restart"});
}

TEST(Planner, HasADigestThatCoversStepsWithoutContentsYet) {
  TestHosts hosts;
  hosts.edit(TestHosts::file_with(1));
  const std::string digest = hosts.plan().digest;
  hosts.edit(TestHosts::file_with(1) + "[chain]\nconsensus = raft\n");
  EXPECT_NE(hosts.plan().digest, digest);
}

TEST_F(DeployedChain, NamesEachKindOfDrift) {
  state("node0").files[kConfigFile] += "# note\n";
  state("node0").files.erase("conf/ca.crt");
  state("node1").unit += "Nice=1\n";
  state("node2").is_enabled = false;
  state("node3").running_release = "";
  const std::string drift = all_of(plan().drift);
  for (const char* expected : {"node0: config.ini was edited", "node0: conf/ca.crt was deleted", "node1: its unit file",
                               "node2: its unit is not enabled", "node3: the running binary"})
    EXPECT_TRUE(drift.contains(expected)) << expected;
  EXPECT_EQ(apply(), (Lines{"node2 reload", "node0 reload", "node1 restart", "node3 restart"}));
  EXPECT_EQ(plan().drift, Lines());
}

TEST_F(DeployedChain, TellsARequestedChangeFromDrift) {
  edit(file_with(4) + "log.level = debug\n");
  EXPECT_EQ(plan().drift, Lines());
}

TEST_F(DeployedChain, RestartsAfterAnInterruptionOnlyIfTheRestartIsOutstanding) {
  state("node1").is_interrupted = true;
  EXPECT_EQ(plan().steps.at(0).action, Action::reload);
  state("node1").awaits_restart = true;
  EXPECT_EQ(plan().steps.at(0).action, Action::restart);
}

TEST_F(DeployedChain, AddsTheNewSealerBeforeItRemovesTheOldOne) {
  edit(file_with(4) + "role = removed\n[host host4]\nssh = 10.0.0.4\n[node node4]\nhost = host4\n");
  Lines steps = apply();
  std::erase_if(steps, [](const std::string& step) { return step.ends_with("reload"); });
  EXPECT_EQ(steps, (Lines{" upload", "node4 create_keys", "node4 start", "vote in group0 to make node4 an observer",
                          "vote in group0 to make node4 a sealer of weight 1", "vote in group0 to remove node3",
                          "node3 stop"}));
}

TEST_F(DeployedChain, RemovesANodeWhoseHostIsGone) {
  hosts["host3"] = {.error = "no route"};
  edit(file_with(4) + "role = removed\n");
  EXPECT_EQ(apply().back(), "vote in group0 to remove node3");
  EXPECT_EQ(plan().unknown, Lines());
}

TEST_F(DeployedChain, ForecastsARemovalAfterTheAdditionThatPrecedesIt) {
  edit(file_with(4) + "role = removed\n[host host4]\nssh = 10.0.0.4\n[node node4]\nhost = host4\n");
  const Plan planned = plan();
  const auto removal = std::ranges::find(planned.steps, "vote in group0 to remove node3", &Step::summary);
  ASSERT_NE(removal, planned.steps.end());
  EXPECT_TRUE(all_of(removal->details).starts_with("5 sealers")) << all_of(removal->details);
}

TEST_F(DeployedChain, GivesARemovedNodesPortsToItsReplacement) {
  state("node3") = {};
  edit(file_with(4) + "role = removed\n[node node4]\nhost = host3\n");
  EXPECT_EQ(std::ranges::count(apply(), "vote in group0 to remove node3"), 1);
}

TEST(Planner, DoesNotAssumeThatAnUnreachableNodeHasLeft) {
  TestHosts hosts;
  hosts.edit(TestHosts::file_with(1));
  hosts.apply();
  hosts.hosts["host0"] = {.error = "no route"};
  hosts.edit(TestHosts::file_with(1) + "role = removed\n");
  EXPECT_EQ(hosts.plan().unknown.size(), 1u);
}

TEST(Planner, DoesNotRefuseAStopThatOnlyAwaitsVotes) {
  TestHosts hosts;
  hosts.edit(TestHosts::file_with(3));
  hosts.apply();
  hosts.edit(TestHosts::file_with(3) + "role = removed\n");
  const Step stop = hosts.plan().steps.back();
  EXPECT_EQ(stop.obstacle, "node2 must leave group0 first");
  EXPECT_FALSE(stop.is_refused);
}

TEST_F(DeployedChain, DoesNotStopANodeWhoseSectionWasDeleted) {
  edit(file_with(3) + "[host host3]\n");
  EXPECT_TRUE(all_of(plan().errors).contains("Restore [node node3]"));
}

TEST_F(DeployedChain, RejectsAChangeToAPermanentSetting) {
  edit(file_with(4) + "[chain]\nconsensus = raft\n");
  EXPECT_TRUE(all_of(plan().errors).contains("[chain] consensus differs"));
}

TEST_F(DeployedChain, WarnsOfAZoneWithTooManySealers) {
  deployment.hosts[0].zone = deployment.hosts[1].zone = "east";
  EXPECT_TRUE(all_of(plan().notes).contains("group0 stalls if zone east fails"));
}

TEST_F(DeployedChain, HasADigestThatFollowsTheContentsAndNotTheLeader) {
  edit(file_with(4) + "[settings]\nlog.level = debug\n");
  const std::string digest = plan().digest;
  leader = "node2";
  EXPECT_EQ(plan().digest, digest);
  edit(file_with(4) + "[settings]\nlog.level = warn\n");
  EXPECT_NE(plan().digest, digest);
}

}  // namespace
}  // namespace hanse::deploy
