// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// These tests open no socket.
#include "fabric/transport/transport.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <future>
#include <latch>
#include <random>

#include "base/temporary_folder.hpp"
#include "fabric/config/test_network.hpp"
#include "fabric/transport/deliver.hpp"
#include "node/runtime/threads.hpp"

namespace hanse::fabric {
namespace {

TEST(ChannelMemoryBudget, LeavesRoomForThreeMoreChannelsWithinTheLimitsOfAShare) {
  constexpr std::size_t kMiB = 1U << 20;
  struct Case {
    std::size_t budget_mib, channel_count, pool_mib, channel_count_max;
  };
  for (const Case& one : {Case{1024, 1, 128, 4}, {1024, 100, 16, 32}, {8192, 0, 256, 16}, {16, 1, 16, 0}}) {
    const ChannelMemory memory = ChannelMemory::divide(one.budget_mib * kMiB, one.channel_count);
    EXPECT_EQ(memory.pool_bytes, one.pool_mib * kMiB);
    EXPECT_EQ(memory.channel_count_max, one.channel_count_max);
    EXPECT_LE(2 * (memory.database.cache_bytes + memory.database.write_buffer_bytes), memory.pool_bytes);
  }
}

TEST(ChannelDirectories, IgnoreAndThenClearTheRemainsOfAnInterruptedRemoval) {
  const TemporaryFolder folder("transport");
  for (const char* name : {"trade/data", "audit/data", "_removed/data"})
    std::filesystem::create_directories(folder.path() / name);
  EXPECT_EQ(channels_in(folder.path()), (std::vector<std::string>{"audit", "trade"}));
  net::IoLoop loop;
  const ChannelDatabases databases(loop, {});
  EXPECT_TRUE(databases.remove(folder.path(), "trade"));
  EXPECT_EQ(channels_in(folder.path()), std::vector<std::string>{"audit"});
  EXPECT_FALSE(std::filesystem::exists(folder.path() / "_removed"));
}

TEST(ChannelDirectories, NeverReplaceAChannelByRenaming) {
  const TemporaryFolder folder("transport");
  for (const char* name : {"trade/old", "_new/new"}) std::filesystem::create_directories(folder.path() / name);
  EXPECT_FALSE(rename_channel_store(folder.path(), "_new", "trade"));
  EXPECT_TRUE(std::filesystem::exists(folder.path() / "trade/old"));
}

TEST(ReplicatedChannels, DeferCallbacksUntilTheStandbyHasTheChanges) {
  net::IoLoop loop;
  std::vector<std::move_only_function<void()>> held;
  const auto hold = [&](std::move_only_function<void()> release) { held.push_back(std::move(release)); };
  std::string order;
  {
    ChannelDatabases databases(loop, {}, Replication{.when_replicated = hold});
    loop.run_and_wait([&] {
      for (const char name : {'a', 'b', 'c'}) databases.when_replicated([&order, name] { order += name; });
    });
    EXPECT_EQ(order, "");
    held.at(0)();
    held.at(1)();
    loop.run_and_wait([] {});
    EXPECT_EQ(order, "ab");
  }
  held.at(2)();
  loop.run_and_wait([] {});
  EXPECT_EQ(order, "ab") << "a callback must not run after its owner is destroyed";
}

// Bursts of one request stay on the loop, and longer bursts and large messages go to the workers.
TEST(QueuedSignatures, HaveTheRightResultsInRequestOrder) {
  const TestNetwork network;
  const ConfigPtr config = network.config();
  node::Threads threads;
  SignatureCache cache;
  const RevokedCertificates revoked;
  net::IoLoop loop;
  SignatureQueue queue(loop, threads, cache, revoked);
  std::mt19937 random(1);  // NOLINT(bugprone-random-generator-seed)
  std::vector<std::string> expected, results;
  const auto request = [&] {
    const auto message =
        std::make_shared<std::string>(std::to_string(random()).append(random() % 40 == 0 ? 300'000 : 0, 'x'));
    const char claimed = "abx"[random() % 3], actual = random() % 4 == 0 ? 'A' : claimed;
    const Identity& identity = network.signers.at(claimed).identity();
    const std::string number = std::to_string(expected.size());
    expected.push_back(number + (claimed == actual && claimed != 'x' ? identity.msp_id : ""));
    if (claimed == actual && claimed != 'x' && random() % 2 == 0)
      queue.sign(network.signers.at(actual), message, [&, message, number](const Result<std::string>& signature) {
        const bool is_valid = SignatureCache().verify({identity, {*message}, signature.value()});
        results.push_back(number + (is_valid ? identity.msp_id : ""));
      });
    else
      queue.check(
          *config->msps, identity.serialized, message, network.signers.at(actual).sign({*message}),
          [&, number](const IdentityPtr& signer) { results.push_back(number + (signer ? signer->msp_id : "")); });
  };
  for (const int burst : {1, 150, 1, 2, 9, 1, 64, 1, 70, 3})
    loop.run_and_wait([&] {
      for (int i = 0; i < burst; ++i) request();
    });
  std::promise<void> done;
  loop.run_and_wait([&] {
    queue.check(*config->msps, "", std::make_shared<std::string>(), "", [&](const IdentityPtr&) { done.set_value(); });
  });
  done.get_future().wait();
  loop.stop();
  EXPECT_EQ(results, expected);
}

TEST(QueuedSignatures, DoNotPileUpWhileTheWorkersAreBusy) {
  const TestNetwork network;
  const ConfigPtr config = network.config();
  node::Threads threads;
  SignatureCache cache;
  const RevokedCertificates revoked;
  net::IoLoop loop;
  SignatureQueue queue(loop, threads, cache, revoked);
  std::latch release(1);
  const auto others = threads.jobs();
  for (std::size_t i = 0; i < threads.worker_limits().threads; ++i) others->post([&] { release.wait(); });
  const auto message = std::make_shared<std::string>(1U << 20, 'x');
  int waiting_count = 0, waiting_max = 0;
  for (int i = 0; i < 200; ++i)
    loop.run_and_wait([&] {
      waiting_max = std::max(waiting_max, ++waiting_count);
      queue.check(*config->msps, "", message, "", [&](const IdentityPtr&) { --waiting_count; });
    });
  loop.stop();
  release.count_down();
  EXPECT_GT(waiting_max, 8) << "the workers must have been busy";
  EXPECT_LT(waiting_max, 40);
}

struct IdleBlockSource : BlockSource {
  ConfigPtr config() const override { return nullptr; }
  std::uint64_t height() const override { return 9; }
  Result<std::string> block(std::uint64_t) const override { return fail(Code::not_found, "no block"); }
  HeadReport head_report() const override { return HeadReport::unconfirmed(9); }
  using BlockSource::record_growth;
  using BlockSource::wake_followers;
};

TEST(BlockFollowers, DoNotAccumulateOnAnIdleChannel) {
  IdleBlockSource source;
  int open_wakes = 0, closed_wakes = 0;
  source.follow([&] { return ++open_wakes > 0; });
  for (int i = 0; i < 100; ++i) source.follow([&] { return ++closed_wakes < 0; });
  EXPECT_GT(closed_wakes, 90);
  open_wakes = 0;
  source.wake_followers();
  EXPECT_EQ(closed_wakes, 100);
  EXPECT_EQ(open_wakes, 1);
}

TEST(BlockHeights, AreRememberedOnlyForRecentTimes) {
  IdleBlockSource source;
  source.record_growth(8);
  EXPECT_EQ(source.height_at(wall_ms() - 1'000), 8U);
  EXPECT_EQ(source.height_at(wall_ms() + 60'000), 9U);
  EXPECT_EQ(source.height_at(wall_ms() - 60'000), 9U);
}

}  // namespace
}  // namespace hanse::fabric
