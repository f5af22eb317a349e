// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "apps/export/service/test_export.hpp"
#include "base/prng.hpp"

namespace hanse::exporter::service_test {
namespace {

struct ExportRunner : testing::Test, TestExport {};

TEST_F(ExportRunner, BackfillsInOneBatchAndThenIndexes) {
  config.commit_interval = std::chrono::hours(1);
  ASSERT_TRUE(run());
  EXPECT_TRUE(has_exactly(0, 20));
  EXPECT_EQ(store.checkpoint.revision, 1u);
  EXPECT_EQ(store.indexed_row_count, 21u);
}

TEST_F(ExportRunner, ExportsEachBlockOnceDespiteErrorsAndLostReplies) {
  chain.info.head = 200;
  config.batch_bytes = 100;
  Prng source_random(1);
  Prng sink_random(2);
  chain.before_read = [&](BlockNumber) -> Result<void> {
    if (source_random.chance(1, 8)) return fail(Code::unreachable, "connection reset");
    return {};
  };
  store.on_commit = [&](const Batch& batch, std::uint64_t revision) -> Result<void> {
    if (sink_random.chance(1, 5)) return fail(Code::unreachable, "request lost");
    TRY(store.apply(batch, revision));
    if (sink_random.chance(1, 5)) return fail(Code::timeout, "reply lost");
    return {};
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(has_exactly(0, 200));
  EXPECT_GT(store.writer_count, 20);
  EXPECT_EQ(monitor->status().row_count, 402u);
}

TEST_F(ExportRunner, IsNotFencedByItsOwnLateCommit) {
  std::optional<Batch> delayed;
  store.on_commit = [&](const Batch& batch, std::uint64_t revision) -> Result<void> {
    if (!delayed) {
      delayed = batch;
      return fail(Code::timeout, "still running");
    }
    if (revision == 0) TRY(store.apply(*delayed, 0));
    return store.apply(batch, revision);
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(has_exactly(0, 20));
}

TEST_F(ExportRunner, DoesNotReopenASinkThatAnotherExporterTookOver) {
  TestExport other;
  ASSERT_TRUE(other.run());
  for (const Code code : {Code::in_use, Code::unreachable}) {
    store = {};
    store.on_commit = [&](const Batch&, std::uint64_t) -> Result<void> {
      store.checkpoint = other.store.checkpoint;
      return fail(code, "commit failed");
    };
    EXPECT_EQ(code_of(run()), Code::in_use);
    EXPECT_EQ(store.writer_count, 1);
  }
}

TEST_F(ExportRunner, RejectsAnotherChainBeforeOpeningAWriter) {
  ASSERT_TRUE(run());
  chain.fork_block = 20;
  EXPECT_EQ(code_of(run()), Code::wrong_genesis);
  chain = {};
  chain.info.genesis = hash_of(0, true);
  EXPECT_EQ(code_of(run()), Code::wrong_genesis);
  EXPECT_EQ(store.writer_count, 1);
}

TEST(ExportFollower, StopsWhenTheHistoryChangesWithOrWithoutNewBlocks) {
  for (const BlockNumber new_head : {20, 25}) {
    TestExport test;
    test.options.last_block = 25;
    test.chain.before_read = [&](BlockNumber first) -> Result<void> {
      if (first <= 20) return {};
      test.chain.fork_block = 15;
      test.chain.info.head = new_head;
      return {};
    };
    EXPECT_EQ(code_of(test.run()), Code::wrong_genesis);
    EXPECT_TRUE(test.has_exactly(0, 20));
  }
}

TEST_F(ExportRunner, WaitsForANodeThatIsBehind) {
  ASSERT_TRUE(run());
  chain.info.head = 10;
  config.source.open = [&] {
    if (monitor->status().phase == Phase::waiting) chain.info.head = 30;
    return std::make_unique<ChainSource>(chain);
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(has_exactly(0, 30));
}

TEST_F(ExportRunner, TakesTheLatestBlockOnlyFromANodeThatIsNotStale) {
  chain.info.head_state = HeadState::stale;
  config.source.open = [&] {
    if (monitor->status().phase == Phase::waiting) {
      chain.info.head = 30;
      chain.info.head_state = HeadState::current;
    }
    return std::make_unique<ChainSource>(chain);
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(has_exactly(0, 30));
  EXPECT_TRUE(verdict_of(monitor->status()).has_passed());
}

TEST_F(ExportRunner, ExportsFromAStaleNodeOnlyUpToABlockNumber) {
  chain.info.head_state = HeadState::stale;
  options.retry_for = std::chrono::seconds(0);
  EXPECT_EQ(code_of(run()), Code::not_current);
  EXPECT_EQ(verdict_of(monitor->status()).name(), "incomplete");
  options = {.last_block = 20};
  ASSERT_TRUE(run());
  EXPECT_TRUE(has_exactly(0, 20));
  EXPECT_TRUE(verdict_of(monitor->status()).has_passed());
  EXPECT_FALSE(monitor->status().lag_blocks);
}

TEST_F(ExportRunner, ReportsNoLagOnlyIfNothingIsInDoubt) {
  ASSERT_TRUE(run());
  const Cursor cursor = read_cursor(store.checkpoint.state, 0).value();
  for (const HeadState state : {HeadState::unknown, HeadState::current, HeadState::stale}) {
    chain.info.head_state = state;
    EXPECT_EQ(verdict_of(query_status(config).value()).has_passed(), state != HeadState::stale);
    for (const bool is_failing : {false, true}) {
      Monitor live(config);
      live.set_cursor(cursor);
      live.record_page({.head = 20, .head_state = state});
      live.set_phase(is_failing ? Phase::retrying : Phase::following, is_failing ? "HTTP 500" : "");
      const bool is_fine = state != HeadState::stale && !is_failing;
      EXPECT_EQ(live.status().lag_blocks == 0, is_fine);
      EXPECT_EQ(verdict_of(live.status()).has_passed(), is_fine);
      EXPECT_EQ(live.respond({.method = "GET", .target = "/health"}).status, is_fine ? 200 : 503);
      const std::string metrics = live.respond({.method = "GET", .target = "/metrics"}).body;
      EXPECT_EQ(metrics.contains("hanse_export_lag_seconds{export=\"default\"} 0\n"), is_fine);
    }
  }
}

TEST_F(ExportRunner, IsUpToDateWhileNoCommitIsDue) {
  ASSERT_TRUE(run());
  chain.info.head = 21;
  chain.times[21] = std::chrono::system_clock::now().time_since_epoch() / std::chrono::milliseconds(1);
  config.commit_interval = std::chrono::hours(1);
  EXPECT_TRUE(verdict_of(query_status(config).value()).has_passed());
}

TEST_F(ExportRunner, StatusFailsWhileTheReceiverFailsEvenWithoutLag) {
  ASSERT_TRUE(run());
  config.sink.read_failure = [] { return std::string("HTTP 500"); };
  const ExportStatus status = query_status(config).value();
  EXPECT_EQ(verdict_of(status).name(), "failed");
  EXPECT_TRUE(status.error.contains("HTTP 500"));
}

TEST_F(ExportRunner, NeverSkipsPrunedBlocks) {
  ASSERT_TRUE(run());
  chain.info.head = 30;
  chain.info.oldest_block = 22;
  EXPECT_EQ(code_of(run()), Code::not_found);
  chain.info.oldest_block = 21;
  ASSERT_TRUE(run());
  EXPECT_TRUE(has_exactly(0, 30));
}

TEST_F(ExportRunner, CommitsWaitingRowsWhenItStops) {
  options.stops_at_head = false;
  config.commit_interval = std::chrono::hours(1);
  chain.before_read = [&](BlockNumber first) -> Result<void> {
    if (first > 20) chain.info.head = 29;
    if (first == 30) stop.request_stop();
    return {};
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(has_exactly(0, 29));
  EXPECT_EQ(store.checkpoint.revision, 2u);
}

TEST_F(ExportRunner, StaysUnhealthyWhileEveryCommitFails) {
  std::vector<int> health;
  store.on_commit = [&](const Batch&, std::uint64_t) -> Result<void> {
    health.push_back(monitor->respond({.method = "GET", .target = "/health"}).status);
    return fail(health.size() < 3 ? Code::timeout : Code::io, "commit failed");
  };
  EXPECT_EQ(code_of(run()), Code::io);
  EXPECT_EQ(health, (std::vector{200, 503, 503}));
}

TEST_F(ExportRunner, EndsWithAnArchive) {
  chain.info.is_finite = true;
  options.stops_at_head = false;
  EXPECT_TRUE(run());
  options.last_block = 21;
  EXPECT_EQ(code_of(run()), Code::bad_request);
}

TEST_F(ExportRunner, RejectsAnIncompatibleCursor) {
  ASSERT_TRUE(run());
  config.from_block = 5;
  EXPECT_EQ(code_of(run()), Code::bad_config);
  store.checkpoint.state["export/cursor"] = R"({"version":2})";
  EXPECT_EQ(code_of(run()), Code::newer_data);
  store.checkpoint.state["export/cursor"] = R"({"version":1})";
  EXPECT_EQ(code_of(run()), Code::corrupt);
}

TEST_F(ExportRunner, HasNoLagOnAnIdleChain) {
  ASSERT_TRUE(run());
  EXPECT_EQ(query_status(config).value().lag_seconds, 0);
  chain.info.head = 23;
  const ExportStatus status = query_status(config).value();
  EXPECT_EQ(status.lag_blocks, 3);
  EXPECT_GT(status.lag_seconds, 0);
  EXPECT_EQ(verdict_of(status).name(), "incomplete");
  EXPECT_EQ(to_json(parse_status(to_json(status)).value()), to_json(status));
}

}  // namespace
}  // namespace hanse::exporter::service_test
