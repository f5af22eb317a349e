// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/health/health.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

#include "base/temporary_folder.hpp"

namespace hanse::node {
namespace {

using port::ProblemKind;
using port::Severity;

constexpr TimeMs kNow = 1'800'000'000'000, kDay = 86'400'000;

NodeId node(std::uint8_t name) { return NodeId{{name}}; }

// The first of four sealers, with all others connected.
struct Facts {
  explicit Facts(std::uint8_t sealers = 4) {
    for (std::uint8_t i = 1; i <= sealers; ++i) {
      config.sealers.push_back({node(i), 1});
      if (i > 1) core.peers.push_back({node(i), 7, {}});
    }
    core.self = NodeIndex{0};
    core.appended = core.decided = core.highest_known = 7;
    facts.self = node(1);
  }
  void lose(std::uint8_t peer) {
    std::erase_if(core.peers, [&](const PeerHead& head) { return head.node == node(peer); });
  }
  Health evaluated() const { return evaluate_health(facts); }
  // "no_quorum no_peers", the worst first.
  std::string found() const {
    std::string out;
    for (const port::Problem& one : evaluated().problems) {
      EXPECT_FALSE(one.text.empty() || one.fix.empty());
      out += std::string(out.empty() ? "" : " ") + std::string(name_of(one.kind));
    }
    return out;
  }

  GroupConfig config;
  group::GroupStatus core;
  HealthInputs facts{
      .config = config, .self = {}, .core = core, .last_block_ms = kNow - 1'000, .now_ms = kNow, .network = {}};
};

TEST(Health, AForkIsReportedAtAnyHeight) {
  Facts one;
  one.core.peers[0].number = 4;
  EXPECT_FALSE(one.found().contains("misconduct"));
  one.facts.forked_peers = {one.core.peers[0]};
  EXPECT_TRUE(one.found().contains("misconduct"));
}

TEST(Health, ANodeThatStaysBehindIsNotReady) {
  Facts one;
  one.core.peers[0].number = 9;
  EXPECT_FALSE(is_outrun(one.config, one.core)) << "one sealer may be Byzantine";
  one.core.peers[1].number = 9;
  EXPECT_TRUE(is_outrun(one.config, one.core));
  one.facts.outrun_for_ms = 60'000;
  EXPECT_FALSE(one.evaluated().ready);
}

TEST(Health, OnlyASealerThatDecidesAloneWaitsForRejectedPeers) {
  EXPECT_FALSE(misses_peers(Facts(1).config, node(1), {.missing_services = {"RPC"}}));
  EXPECT_TRUE(misses_peers(Facts(1).config, node(1), {.rejects_peers = true}));
  EXPECT_FALSE(misses_peers(Facts(4).config, node(1), {.rejects_peers = true}));
  EXPECT_TRUE(misses_peers(Facts(4).config, node(1), {.missing_services = {"gateway"}}));
}

TEST(Health, NothingIsWrongWithAGroupThatDecides) {
  for (const std::uint8_t sealers : std::initializer_list<std::uint8_t>{1, 2, 4, 7}) {
    const Facts one(sealers);
    EXPECT_EQ(one.found(), "");
    EXPECT_TRUE(one.evaluated().ready);
    EXPECT_EQ(one.evaluated().voting, sealers);
    EXPECT_EQ(one.evaluated().margin, static_cast<std::int64_t>((sealers - 1) / 3));
  }
}

TEST(Health, ANodeWhoseNextBlockNobodyKeepsIsToldSo) {
  Facts one;
  one.core.peers[0].number = 900;
  one.core.peers[0].first_whole = 300;
  EXPECT_EQ(one.found(), "") << "one of four may lie";
  one.core.peers[1].number = 900;
  one.core.peers[1].first_whole = 200;
  ASSERT_EQ(one.found(), "behind");
  EXPECT_FALSE(one.evaluated().ready);
  EXPECT_TRUE(
      one.evaluated().problems[0].text.contains("needs block 8, but the oldest block on its connected peers is 200"));
  one.facts.self = node(9);
  one.core.self.reset();
  EXPECT_EQ(one.found(), "behind") << "it cannot know whether it was admitted";
  one.core.peers[2].number = 900;
  one.core.peers[2].first_whole = 8;
  EXPECT_EQ(one.found(), "not_member");
}

TEST(Health, ANewNodeWhoseKnownSealersAreGoneIsNotToldToJoinAgain) {
  Facts one(1);
  one.facts.self = node(9);
  one.core.self.reset();
  one.core.peers.push_back({node(5), 900, {}, 300});
  EXPECT_EQ(one.found(), "behind");
}

TEST(Health, ASealerIsNotReadyUntilItHasPassedItsStartupCheck) {
  Facts one(1);
  one.core.startup_target = 0;
  EXPECT_FALSE(one.evaluated().ready);
  one.core.startup_target = 9;
  ASSERT_EQ(one.found(), "behind");
  EXPECT_TRUE(one.evaluated().problems[0].text.contains("ends at block 7, but a peer has reported block 9"));
}

TEST(Health, ReportsAChainThatIsAheadOfAllClocks) {
  Facts one;
  one.core.clock_ahead_ms = 3;
  one.facts.last_block_ms = kNow + 4'000;
  EXPECT_EQ(one.found(), "");
  one.facts.last_block_ms = kNow + 86'400'000;
  ASSERT_EQ(one.found(), "clock_off");
  EXPECT_TRUE(one.evaluated().problems[0].text.contains("the chain's time is 86400 s ahead"));
}

TEST(Health, ReportsAPeerWithAnotherBlockAtTheSameHeight) {
  Facts one;
  one.core.peers[0].header.bytes[0] = 1;
  EXPECT_EQ(one.found(), "misconduct");
}

TEST(Health, AFullDiskIsNoReasonForDisasterRecovery) {
  Facts one(1);
  one.facts.store_error = Error{Code::io, "the disk is full"};
  ASSERT_EQ(one.found(), "disk_failing no_quorum");
  for (const port::Problem& problem : one.evaluated().problems) EXPECT_FALSE(problem.fix.contains("recovery.md"));
}

TEST(Health, WithoutAQuorumItIsNotReadyAndNamesWhoIsMissing) {
  Facts one;
  one.lose(4);
  EXPECT_EQ(one.found(), "") << "one of four may fail";
  EXPECT_EQ(one.evaluated().margin, 0);
  one.lose(3);
  one.facts.network.names[node(3)] = "node2";
  EXPECT_EQ(one.found(), "no_quorum");
  EXPECT_FALSE(one.evaluated().ready);
  EXPECT_EQ(one.evaluated().margin, -1);
  const std::string text = one.evaluated().problems[0].text;
  EXPECT_NE(text.find("2 of 4 sealers are voting"), text.npos) << text;
  EXPECT_NE(text.find("node2 (0300000000000000), 0400000000000000"), text.npos) << text;
  one.lose(2);
  EXPECT_EQ(one.found(), "no_peers no_quorum");
}

TEST(Health, WhoIsConnectedAndSilentDoesNotCount) {
  Facts one;
  one.core.silent = {node(3), node(4)};
  EXPECT_EQ(one.found(), "no_quorum");
  one.core.silent = {node(3)};
  one.core.condition = group::Condition::votes_lost;
  EXPECT_EQ(one.found(), "no_quorum votes_lost") << "nor does this node";
  EXPECT_NE(one.evaluated().problems[0].text.find("non-voting: this node, 03"), std::string::npos);
  for (const port::Problem& problem : one.evaluated().problems)
    EXPECT_TRUE(problem.fix.starts_with("too many sealers are non-voting")) << problem.fix;
  one.core.silent.clear();
  EXPECT_EQ(one.found(), "votes_lost");
  EXPECT_TRUE(one.evaluated().ready) << "the others decide";
}

TEST(Health, AdvisesNoManualRecoveryWhileASealerIsOnlyDisconnected) {
  Facts one;
  one.core.condition = group::Condition::votes_lost;
  one.lose(4);
  ASSERT_EQ(one.found(), "no_quorum votes_lost");
  for (const port::Problem& problem : one.evaluated().problems)
    EXPECT_TRUE(problem.fix.starts_with("start the disconnected nodes")) << problem.fix;
}

TEST(Health, WeightsDecideNotHeads) {
  Facts one;
  one.config.sealers[3].weight = 10;
  one.lose(4);
  EXPECT_EQ(one.found(), "no_quorum");
  EXPECT_LT(one.evaluated().margin, 0);
}

TEST(Health, WhoIsBehindOrNoMemberSaysThatAlone) {
  Facts behind;
  behind.core.syncing = true;
  behind.core.highest_known = 90;
  behind.lose(3);
  behind.lose(4);
  EXPECT_EQ(behind.found(), "behind") << "it does not know the sealers of today";
  EXPECT_EQ(behind.evaluated().problems[0].text, "catching up, block 7 of 90");
  Facts outside;
  outside.facts.self = node(9);
  outside.core.self.reset();
  EXPECT_EQ(outside.found(), "not_member");
  EXPECT_FALSE(outside.evaluated().ready);
}

TEST(Health, TransactionsThatWaitInVainMakeItNotReadyWhateverTheReason) {
  Facts one;
  one.core.waits_ms = 9'999;
  EXPECT_EQ(one.found(), "");
  one.core.waits_ms = 37'000;
  EXPECT_EQ(one.found(), "stalled");
  EXPECT_FALSE(one.evaluated().ready);
  EXPECT_NE(one.evaluated().problems[0].text.find("for 37 s"), std::string::npos);
}

TEST(Health, WhatStopsThisNodeComesFirst) {
  Facts one;
  one.core.condition = group::Condition::votes_lost;
  one.facts.store_error = Error{Code::io, "less than 256 MiB of disk space are left"};
  EXPECT_EQ(one.found(), "disk_failing votes_lost");
  one.core.condition = group::Condition::halted;
  one.core.halt_reason = "two headers";
  EXPECT_EQ(one.found(), "halted disk_failing");
  EXPECT_EQ(one.evaluated().problems[1].severity, Severity::stopped);
}

TEST(Health, TheFixForAStoreErrorDoesNotDependOnItsText) {
  const std::pair<Error, std::string_view> cases[] = {
      {{Code::io, "/mnt/TiKV/damaged: No space left on device"}, "free some disk space"},
      {{Code::corrupt, "Corruption: block checksum mismatch"}, "check the disk"},
      {{Code::corrupt, "a batch is missing", Cause::tikv_failure}, "bring TiKV back"},
  };
  for (const auto& [error, fix] : cases) {
    Facts one;
    one.facts.store_error = error;
    EXPECT_EQ(one.evaluated().problems.at(0).fix.substr(0, fix.size()), fix);
  }
}

TEST(Health, NamesASealerThatLies) {
  Facts one;
  one.core.misconduct = "sealer 01 signed two headers";
  EXPECT_EQ(one.found(), "misconduct");
  EXPECT_EQ(one.evaluated().problems[0].text, one.core.misconduct);
}

TEST(Health, SaysWhatWeakensItAndStaysReady) {
  Facts one;
  one.core.clock_ahead_ms = -4'999;
  one.facts.network.certificates = {{"conf/tls.crt", kNow + 31 * kDay}};
  EXPECT_EQ(one.found(), "");
  one.core.clock_ahead_ms = -61'000;
  one.facts.network.certificates = {{"conf/tls.crt", kNow + 20 * kDay}};
  one.facts.network.two_processes = {{node(1), "elsewhere"}, {node(2), "here and there"}};
  one.facts.room = kv::DiskRoom{1 << 20, 8 << 20};
  EXPECT_EQ(one.found(), "duplicate_key clock_off duplicate_key disk_room certificate");
  EXPECT_NE(one.evaluated().problems[1].text.find("61 s behind"), std::string::npos);
  EXPECT_TRUE(one.evaluated().ready);
  one.facts.network.certificates[0].until_ms = kNow - 1;
  EXPECT_NE(one.evaluated().problems[2].text.find("conf/tls.crt expired"), std::string::npos);
}

TEST(Health, AClockThatNobodyMeasuresIsHeldAgainstTheLastBlockAndTheCertificates) {
  Facts one;
  one.facts.last_block_ms = kNow + 3 * kDay;
  one.facts.network.certificates = {
      {"conf/tls.crt", kNow + 90 * kDay, NetworkFacts::Certificate::Kind::own, "node0", "/chain/node0", kNow + kDay}};
  EXPECT_EQ(one.found(), "clock_off certificate");
  EXPECT_NE(one.evaluated().problems[0].text.find("259200 s behind the timestamp of its latest block"),
            std::string::npos);
  EXPECT_NE(one.evaluated().problems[1].text.find("conf/tls.crt is not valid yet"), std::string::npos);
  one.core.clock_ahead_ms = 0;
  ASSERT_EQ(one.found(), "clock_off certificate");
  EXPECT_TRUE(one.evaluated().problems[0].text.starts_with("the chain's time")) << "then the block's leader was wrong";
}

TEST(Health, NamesEachCertificateAuthorityAndListThatExpiresWithTheCommandThatMendsIt) {
  using Kind = NetworkFacts::Certificate::Kind;
  Facts one;
  one.facts.network.certificates = {{"conf/tls.crt", kNow + 2 * kDay, Kind::own, "node0", "/chain/node0"},
                                    {"conf/ca.crt", kNow - 1, Kind::authority, "bank-a-ca", "/chain/node0"},
                                    {"conf/ca.crt", kNow + 300 * kDay, Kind::authority, "bank-b-ca", "/chain/node0"},
                                    {"conf/crl.pem", kNow - 1, Kind::revocation_list, "bank-b-ca", "/chain/node0"}};
  one.facts.network.certificates_refused = "conf/crl.pem is not PEM";
  EXPECT_EQ(one.found(), "certificate certificate certificate certificate");
  EXPECT_TRUE(one.evaluated().ready);
  const auto problems = one.evaluated().problems;
  EXPECT_EQ(problems[0].severity, Severity::error);
  EXPECT_NE(problems[0].text.find("CA bank-a-ca in conf/ca.crt expired"), std::string::npos) << problems[0].text;
  EXPECT_EQ(problems[1].text, "conf/tls.crt expires in 2 days");
  EXPECT_EQ(problems[1].fix, "hanse certificate renew /chain/node0");
  EXPECT_EQ(problems[2].severity, Severity::warning) << "an expired list still counts";
  EXPECT_NE(problems[2].text.find("the revocation list of bank-b-ca"), std::string::npos) << problems[2].text;
  EXPECT_NE(problems[3].text.find("conf/crl.pem is not PEM"), std::string::npos);
}

TEST(HealthLog, TellsOnceWhatLastsAndWhenItIsOver) {
  const TemporaryFolder folder("health");
  const std::string file = (folder.path() / "log").string();
  HealthLog log(*Log::open({.file = file}));
  const auto lines = [&] {
    std::ifstream in(file);
    return std::ranges::count(std::string(std::istreambuf_iterator<char>(in), {}), '\n');
  };
  const auto about = [](std::string text) {
    return std::vector{port::Problem{ProblemKind::no_quorum, Severity::not_ready, std::move(text), "fix"}};
  };
  log.update(about("a"), 0);
  log.update({}, 100);
  log.update(about("a"), 200);
  EXPECT_EQ(lines(), 0) << "it went by itself";
  log.update(about("b"), 200 + HealthLog::kLastsMs);
  EXPECT_EQ(lines(), 1);
  log.update(about("c"), 900'000);
  EXPECT_EQ(lines(), 1);
  log.update({}, 900'001);
  EXPECT_EQ(lines(), 2);

  const std::vector behind{port::Problem{ProblemKind::behind, Severity::not_ready, "checking", "wait"}};
  log.update(behind, 1'000'000);
  log.update(behind, 1'015'000);
  EXPECT_EQ(lines(), 2) << "the check after a start is not an error";
  log.update(behind, 1'000'000 + HealthLog::kBehindLastsMs);
  EXPECT_EQ(lines(), 3);
}

}  // namespace
}  // namespace hanse::node
