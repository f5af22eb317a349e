// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/reconcile_ledger.hpp"

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "apps/export/service/test_export.hpp"

namespace hanse::exporter::service_test {
namespace {

struct LedgerPeriod : testing::Test, TestExport {
  // Returns the numbers of the period's blocks, or "rejected".
  std::string blocks_in(TimeMs from_ms, TimeMs to_ms) {
    const auto ledger = open_ledger(config).value();
    const TablePtr table = ledger->tables().front();
    const auto range = ledger->find_blocks(table, {from_ms, to_ms});
    if (!range) return "rejected";
    std::vector<BlockNumber> blocks;
    EXPECT_TRUE(ledger->scan(table, *range, [&](const Rows& rows) -> Result<void> {
      for (std::size_t row = 0; row < rows.size(); ++row) blocks.push_back(rows.integer(row, 0));
      return {};
    }));
    return fmt::to_string(fmt::join(blocks, " "));
  }

  bool is_confirmed(std::optional<TimeMs> end_ms = {}) {
    return open_ledger(config, {}).value()->confirm_head({}, end_ms).value().empty();
  }
};

TEST_F(LedgerPeriod, IncludesItsStartAndExcludesItsEnd) {
  config.sink = {};
  EXPECT_EQ(blocks_in(3000, 6000), "3 4 5");
  EXPECT_EQ(blocks_in(3001, 6001), "4 5 6");
  EXPECT_EQ(blocks_in(3001, 3002), "");
}

TEST_F(LedgerPeriod, MayEndAfterTheLastBlockOnlyIfNoBlockIsMissing) {
  ASSERT_TRUE(run());
  EXPECT_EQ(blocks_in(19'000, 99'000), "19 20");
  chain.info.is_finite = true;
  EXPECT_EQ(blocks_in(19'000, 99'000), "rejected");
  chain.info.is_finite = false;
  chain.info.head = 21;
  EXPECT_EQ(blocks_in(19'000, 21'001), "rejected");
  EXPECT_EQ(blocks_in(19'000, 21'000), "19 20");
}

TEST_F(LedgerPeriod, WithoutAnEndIsInDoubtUnlessItReachesTheNewestBlock) {
  ASSERT_TRUE(run());
  chain.info.quorum_age_ms = 0;
  EXPECT_TRUE(is_confirmed());
  chain.info.is_finite = true;
  EXPECT_FALSE(is_confirmed());
  chain.info.is_finite = false;
  chain.info.head = 21;
  EXPECT_FALSE(is_confirmed());
  EXPECT_TRUE(is_confirmed(20'000));
  chain.is_down = true;
  EXPECT_FALSE(is_confirmed());
}

TEST_F(LedgerPeriod, NeedsALaterBlockOrAQuorumsConfirmationFromAfterItsEnd) {
  config.sink = {};
  constexpr TimeMs kMinuteMs = 60'000;
  const TimeMs now_ms = std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
  chain.info.head_state = HeadState::current;
  EXPECT_TRUE(is_confirmed(20'000));
  EXPECT_FALSE(is_confirmed(20'001));
  chain.info.quorum_age_ms = 10 * kMinuteMs;
  EXPECT_TRUE(is_confirmed(now_ms - (11 * kMinuteMs)));
  EXPECT_FALSE(is_confirmed(now_ms - (9 * kMinuteMs)));
  EXPECT_FALSE(is_confirmed());
  chain.info.quorum_age_ms = 0;
  EXPECT_TRUE(is_confirmed(now_ms + kMinuteMs));
}

TEST_F(LedgerPeriod, IncludesTheBlocksUpToTheConfirmedHead) {
  config.sink = {};
  const auto ledger = open_ledger(config, {}).value();
  chain.info.head = 22;
  chain.info.quorum_age_ms = 0;
  EXPECT_EQ(ledger->confirm_head({}, 99'000).value(), "");
  EXPECT_EQ(ledger->find_blocks(ledger->tables().front(), {.to_ms = 99'000}).value().last, 22);
}

TEST_F(LedgerPeriod, OfAChannelNeedsAPeerThatIsCurrent) {
  config.sink = {};
  chain.info.kind = LedgerKind::channel;
  for (const HeadState state : {HeadState::unknown, HeadState::stale, HeadState::current}) {
    chain.info.head_state = state;
    EXPECT_EQ(is_confirmed(3000), state == HeadState::current);
  }
}

TEST_F(LedgerPeriod, OfAMirrorMustReachTheHead) {
  ASSERT_TRUE(run());
  const auto mirror = std::make_shared<Table>();
  mirror->kind = TableKind::mirror;
  const auto is_current = [&] { return open_ledger(config).value()->find_blocks(mirror, {}).has_value(); };
  EXPECT_TRUE(is_current());
  chain.info.head = 21;
  EXPECT_FALSE(is_current());
  const auto opened_while_behind = open_ledger(config).value();
  ASSERT_TRUE(run());
  EXPECT_EQ(opened_while_behind->find_blocks(mirror, {}).value().last, 21);
  chain.is_down = true;
  EXPECT_FALSE(is_current());
}

TEST_F(LedgerPeriod, MustNotStartBeforeTheAvailableBlocks) {
  config.from_block = 10;
  ASSERT_TRUE(run());
  EXPECT_EQ(blocks_in(9001, 12'000), "10 11");
  EXPECT_EQ(blocks_in(9000, 12'000), "rejected");
  config.sink = {};
  chain.info.oldest_block = 15;
  EXPECT_EQ(blocks_in(14'000, 17'000), "rejected");
  EXPECT_EQ(blocks_in(16'000, 17'000), "16");
}

TEST_F(LedgerPeriod, IsFoundInTheExportIfTheNodeIsPrunedOrDown) {
  ASSERT_TRUE(run());
  chain.info.oldest_block = 15;
  EXPECT_EQ(blocks_in(3000, 5000), "3 4");
  chain.is_down = true;
  EXPECT_EQ(blocks_in(3000, 5000), "3 4");
  EXPECT_EQ(blocks_in(3000, 99'000), "rejected");
}

TEST_F(LedgerPeriod, FindsTheRowsOfAChannelWhoseTimesAreOutOfOrder) {
  chain.info.kind = LedgerKind::channel;
  chain.times = {{4, 99'000}, {10, 3500}, {23, 3500}};
  ASSERT_TRUE(run());
  chain.info.head = 22;
  EXPECT_EQ(blocks_in(3000, 6000), "3 5 10");
  chain.info.head = 23;
  EXPECT_EQ(blocks_in(3000, 6000), "rejected");
}

TEST_F(LedgerPeriod, HasNoBalanceWithoutARunningGroup) {
  ASSERT_TRUE(run());
  const auto error = [&] { return open_ledger(config).value()->balance({.token = "0x01"}, 3).error().text; };
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "a channel", error());
  config.source.group = {.archive = "blocks"};
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "an archive", error());
  config.source.group->archive.clear();
  chain.is_down = true;
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "the node is down", error());
}

}  // namespace
}  // namespace hanse::exporter::service_test
