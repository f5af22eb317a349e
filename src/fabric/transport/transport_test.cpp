// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// These tests open no socket.
#include "fabric/transport/transport.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <future>

#include "base/temporary_folder.hpp"
#include "fabric/config/test_network.hpp"
#include "fabric/transport/deliver.hpp"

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

TEST(QueuedSignatures, KeepTheirOrderWhenASignerIsUnknown) {
  const TestNetwork network;
  const ConfigPtr config = network.config();
  const Envelope by_outsider = network.signers.at('x').envelope({.channel_id = "channel"}, "data");
  const Envelope by_member = network.signers.at('a').envelope({.channel_id = "channel"}, "data");
  net::IoLoop loop;
  SignatureCache cache;
  SignatureQueue queue(loop, cache);
  std::vector<bool> accepted;
  std::promise<void> done;
  const auto check = [&](char signer, const Envelope& envelope) {
    queue.check(*config->msps, network.signers.at(signer).identity().serialized, {envelope.payload}, envelope.signature,
                [&](const IdentityPtr& identity) {
                  accepted.push_back(identity != nullptr);
                  if (accepted.size() == 3) done.set_value();
                });
  };
  loop.run_and_wait([&] {
    check('x', by_outsider);
    check('a', by_member);
    check('b', by_member);
  });
  done.get_future().wait();
  loop.stop();
  EXPECT_EQ(accepted, (std::vector{false, true, false}));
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
