// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/fabric_steps.hpp"

#include "apps/deploy/plan/channel_quorum.hpp"
#include "apps/deploy/plan/test_fabric_hosts.hpp"
#include "apps/deploy/run/fabric_files.hpp"
#include "crypto/x509/x509_keys.hpp"
#include "os/files.hpp"

namespace hanse::deploy {
namespace {

using Texts = std::vector<std::string>;

const std::string kTrade = "[channel trade]\n";

bool has_text(const Texts& texts, std::string_view part) {
  return std::ranges::any_of(texts, [&](const std::string& text) { return text.contains(part); });
}

struct DeployedChannel : testing::Test, TestFabricHosts {
  void SetUp() override {
    edit(fabric_file(4) + kTrade);
    ASSERT_EQ(std::ranges::count(apply(), " create_channel"), 1);
  }

  // Returns the step that a changed setting causes on node3.
  Step restart_of_last_node() {
    edit(fabric_file(4) + "log.level = debug\n" + kTrade);
    return plan().steps.at(0);
  }

  Step first_restart() {
    const Plan planned = plan();
    const auto step = std::ranges::find(planned.steps, Action::restart, &Step::action);
    return step == planned.steps.end() ? Step() : *step;
  }
};

// The organisation's only node is one of five Raft consenters.
struct SharedChannel : testing::Test, TestFabricHosts {
  void SetUp() override {
    edit(fabric_file(1) + section());
    apply();
  }

  std::string section() const { return kTrade + "block = " + path("shared.block") + "\n"; }

  void receive_block() {
    fabric::GenesisRequest request{
        "trade",           ConsensusKind::raft,       10, "BankAMSP", path("fabric/peer/msp"),
        "BankAOrdererMSP", path("fabric/orderer/msp")};
    const auto read = [&](const std::string& name) { return read_small_file(path("fabric/orderer/" + name)).value(); };
    request.consenters.push_back(
        {"10.0.0.0", 7050, read("consenters/node0/identity.crt"), read("consenters/node0/tls.crt")});
    const auto certify = [&](const std::string& authority) {
      return x509::issue({read(authority + "/ca.crt"), read(authority + "/ca.key")}, "other", x509::Usage::node,
                         x509::Validity::days(1))
          .value()
          .certificate;
    };
    for (const char* host : {"b1", "b2", "b3", "b4"}) request.consenters.push_back({host, 7050, "", certify("tlsca")});
    save_public_files(deployment, {{"shared.block", fabric::create_genesis(request, 0).value()}}).value();
  }
};

TEST(FabricPlanner, ForecastsTheChannelForBareHosts) {
  TestFabricHosts hosts;
  hosts.edit(TestFabricHosts::fabric_file(3) + kTrade);
  Texts summaries;
  for (const Step& step : hosts.plan().steps) summaries.push_back(step.summary);
  EXPECT_EQ(std::ranges::count(summaries, "create channel trade with 3 consenters (raft)"), 1);
  EXPECT_EQ(std::ranges::count(summaries, "join channel trade"), 3);
}

TEST(FabricPlanner, AddsFabricToARunningChainOneNodeAtATime) {
  TestFabricHosts hosts;
  hosts.edit(TestHosts::file_with(4));
  hosts.apply();
  hosts.edit(TestFabricHosts::fabric_file(4) + kTrade);
  Texts taken = hosts.apply();
  std::erase_if(taken, [](const std::string& step) { return step.starts_with(' ') && step != " create_channel"; });
  EXPECT_EQ(taken, (Texts{"node1 restart", "node2 restart", "node3 restart", "node0 restart", " create_channel",
                          "node0 join", "node1 join", "node2 join", "node3 join"}));
}

TEST_F(DeployedChannel, NeedsNothingMore) {
  EXPECT_EQ(apply(), Texts());
  EXPECT_EQ(plan().errors, Texts());
  EXPECT_EQ(plan().drift, Texts());
  EXPECT_EQ(fabric::summarise_genesis(local.genesis_blocks.at("trade")).value().consensus, ConsensusKind::pbft);
}

TEST_F(DeployedChannel, RestoresALostGenesisBlockFromAHost) {
  const std::string block = read_small_file(path("fabric/trade.block")).value();
  std::filesystem::remove(path("fabric/trade.block"));
  EXPECT_EQ(apply(), Texts{" write_file"});
  EXPECT_EQ(read_small_file(path("fabric/trade.block")).value(), block);
}

TEST_F(DeployedChannel, CreatesNoSecondBlockIfANodeHasJoinedWithoutACopy) {
  std::filesystem::remove(path("fabric/trade.block"));
  for (const char* node : {"node0", "node1", "node2"}) state(node).channels.clear();
  state("node3").channels["trade"].genesis.clear();
  EXPECT_TRUE(has_text(plan().errors, "node3 has already joined"));
}

TEST_F(DeployedChannel, CreatesNoBlockWhileAnyFabricHostIsUnknown) {
  edit(fabric_file(4) + kTrade + "[channel audit]\nnodes = node0\n");
  hosts["host3"].error = "no route";
  EXPECT_FALSE(has_text(apply(), "create_channel"));
  hosts["host3"].error.clear();
  EXPECT_EQ(apply(), (Texts{" create_channel", "node0 join"}));
}

TEST_F(DeployedChannel, RejectsABlockThatDiffersFromTheHosts) {
  const auto joined = std::exchange(state("node0").channels, {});
  for (const char* node : {"node1", "node2", "node3"}) state(node).channels.clear();
  std::filesystem::remove(path("fabric/trade.block"));
  edit(fabric_file(4) + kTrade + "block_size = 7\n");
  apply();
  state("node0").channels = joined;
  EXPECT_TRUE(has_text(plan().errors, "node0 has joined channel trade with a genesis block that differs"));
}

TEST_F(DeployedChannel, RejectsAChangeOfConsensus) {
  edit(fabric_file(4) + kTrade + "consensus = raft\n");
  EXPECT_TRUE(has_text(plan().errors, "set it to pbft"));
}

TEST_F(DeployedChannel, NeverReplacesALostCa) {
  std::filesystem::remove_all(path("fabric/orderer/tlsca"));
  options.accepted = {Risk::outage};
  EXPECT_TRUE(has_text(plan().errors, "restore that directory from a backup"));
}

TEST_F(DeployedChannel, DoesNotReplaceALostConsenterKey) {
  state("node1").certified_keys.erase(tls_certificate(kOrderer).file);
  EXPECT_TRUE(has_text(plan().errors, "a channel accepts only that key"));
}

TEST_F(DeployedChannel, RenewsCertificatesWithTheSameKeys) {
  const auto copy = [&] { return read_small_file(path("fabric/orderer/consenters/node0/identity.crt")).value(); };
  const auto administrator = [&] {
    return read_small_file(path("fabric/peer/users/Admin@bank-a/msp/signcerts/cert.pem")).value();
  };
  const std::string consenter_before = copy(), administrator_before = administrator();
  edit(fabric_file(4, "old.tar.gz\ncertificate_days = 2000\nrenew_days = 800") + kTrade);
  options.now_ms += 30 * 86'400'000LL;
  EXPECT_EQ(std::ranges::count_if(apply(), [](const std::string& step) { return step.ends_with("restart"); }), 4);
  EXPECT_NE(copy(), consenter_before);
  EXPECT_TRUE(x509::certify_same_key(copy(), consenter_before));
  EXPECT_NE(administrator(), administrator_before);
  EXPECT_TRUE(x509::certify_same_key(administrator(), administrator_before));
  EXPECT_FALSE(has_text(plan().notes, "not a consenter"));
}

TEST_F(DeployedChannel, JoinsOnlyThePeerOfANewNode) {
  edit(fabric_file(5) + kTrade);
  EXPECT_EQ(std::ranges::count(apply(), "node4 join"), 1);
  EXPECT_TRUE(has_text(plan().notes, "the orderer of node4 is not a consenter of channel trade"));
}

TEST_F(DeployedChannel, ReportsANodeThatIsNotReadyOnTheChannel) {
  state("node2").channels["trade"].not_ready = "catching up";
  EXPECT_EQ(plan().unhealthy, Texts{"node2 is not ready on channel trade: catching up"});
}

TEST_F(DeployedChannel, DescribesTheFaultToleranceDuringARestart) {
  const Step step = restart_of_last_node();
  EXPECT_FALSE(step.is_refused);
  EXPECT_EQ(step.details.back(),
            "channel trade keeps its quorum; its fault tolerance goes from 1 to 0 during this step");
}

TEST_F(DeployedChannel, DoesNotCountAConsenterThatIsCatchingUp) {
  state("node1").channels["trade"].not_ready = "catching up";
  EXPECT_EQ(restart_of_last_node().obstacle, "channel trade would lose its quorum");
}

TEST_F(DeployedChannel, RestartsAConsenterThatIsNotReadyFirst) {
  state("node2").channels["trade"].not_ready = "catching up";
  edit(fabric_file(4) + kTrade + "[settings]\nfabric.time_window_s = 60\n");
  EXPECT_EQ(first_restart().process, "node2");
  EXPECT_FALSE(first_restart().is_refused);
}

TEST_F(DeployedChannel, CountsItsOwnOrderersIfNoneReportsAMargin) {
  old_orderers = {"node0", "node1", "node2", "node3"};
  EXPECT_FALSE(restart_of_last_node().is_refused);
  state("node1").channels["trade"].not_ready = "no quorum";
  EXPECT_TRUE(restart_of_last_node().is_refused);
}

TEST_F(DeployedChannel, DoesNotTrustTheGenesisBlockAfterAConfigurationUpdate) {
  old_orderers = {"node0", "node1", "node2", "node3"};
  state("node3").channels["trade"].has_first_config = false;
  EXPECT_TRUE(restart_of_last_node().is_refused);
  old_orderers.erase("node0");
  EXPECT_FALSE(restart_of_last_node().is_refused);
}

TEST_F(DeployedChannel, RefusesToDropAConsenter) {
  std::string text = fabric_file(4);
  edit(text.replace(text.rfind(", orderer"), 9, "") + kTrade);
  EXPECT_TRUE(first_restart().obstacle.starts_with("node3 is still a consenter of channel trade"));
}

TEST_F(DeployedChannel, RefusesAnUpgradeWhileAConsenterIsNotReady) {
  edit(fabric_file(4, "new.tar.gz") + kTrade);
  options.goal = Goal::upgrade;
  state("node1").channels["trade"].not_ready = "no quorum";
  EXPECT_FALSE(has_text(apply(), "restart"));
  EXPECT_EQ(first_restart().obstacle, "consenter node1 of channel trade is down or not ready");
  state("node1").channels["trade"].not_ready.clear();
  EXPECT_EQ(apply().size(), 4u);
}

TEST_F(SharedChannel, WaitsForTheBlockAndThenJoins) {
  EXPECT_TRUE(has_text(plan().waiting, "save its genesis block as"));
  receive_block();
  EXPECT_EQ(apply(), Texts{"node0 join"});
  state("node0").channels["trade"].not_ready = "no quorum";
  EXPECT_TRUE(has_text(plan().waiting, "needs the orderers of other members"));
  EXPECT_EQ(plan().unhealthy, Texts());
}

TEST_F(SharedChannel, RejectsAFileThatIsNotItsGenesisBlock) {
  save_public_files(deployment, {{"shared.block", "text"}}).value();
  EXPECT_TRUE(has_text(plan().errors, "shared.block: "));
  receive_block();
  edit(fabric_file(1) + "[channel other]\nblock = " + path("shared.block") + "\n");
  EXPECT_TRUE(has_text(plan().errors, "is the genesis block of channel trade, not other"));
}

TEST_F(SharedChannel, CountsTheConsentersOfOtherMembers) {
  receive_block();
  apply();
  const Context context{deployment, local, hosts, options};
  const auto assess = [&](std::int64_t voters) {
    other_voters = voters;
    plan();
    return std::pair(assess_channels(context, deployment.processes.at(0)).at(0).is_safe, missing_consenters(context));
  };
  EXPECT_EQ(assess(4), std::pair(true, std::string()));
  EXPECT_EQ(
      assess(3),
      std::pair(true, std::string("node0 reports that 1 of the consenters of channel trade is down or not voting")));
  EXPECT_FALSE(assess(2).first);
  old_orderers = {"node0"};
  EXPECT_FALSE(assess(4).first);
}

}  // namespace
}  // namespace hanse::deploy
