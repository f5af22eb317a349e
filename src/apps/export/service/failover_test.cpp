// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "apps/export/service/test_export.hpp"

namespace hanse::exporter::service_test {
namespace {

struct ExportFailover : testing::Test, TestExport {
  ExportFailover() {
    config.source.description = "first";
    config.source.fallbacks.push_back(
        {.description = "second", .open = [this] { return std::make_unique<ChainSource>(second); }});
    options.retry_for = std::chrono::seconds(1);
  }

  Chain second;
};

TEST_F(ExportFailover, ContinuesOnAnotherNodeAfterAnErrorOrATimeout) {
  for (const Code code : {Code::unreachable, Code::timeout}) {
    store = {};
    chain = {};
    chain.before_read = [&](BlockNumber first) -> Result<void> {
      if (first < 9) return {};
      chain.is_down = code == Code::unreachable;
      return fail(code, "no response");
    };
    ASSERT_TRUE(run());
    EXPECT_TRUE(has_exactly(0, 20));
    EXPECT_EQ(monitor->status().source, "second");
  }
}

TEST_F(ExportFailover, LeavesANodeThatBecomesStale) {
  options = {.last_block = 30, .first_backoff = {}};
  second.info.head = 30;
  chain.before_read = [&](BlockNumber first) -> Result<void> {
    if (first > 20) chain.info.head_state = HeadState::stale;
    return {};
  };
  ASSERT_TRUE(run());
  EXPECT_TRUE(has_exactly(0, 30));
}

TEST_F(ExportFailover, KeepsItsNodeWhileOnlyTheSinkFails) {
  store.on_commit = [&](const Batch& batch, std::uint64_t revision) -> Result<void> {
    if (store.writer_count == 1) return fail(Code::unreachable, "HTTP 500");
    return store.apply(batch, revision);
  };
  ASSERT_TRUE(run());
  EXPECT_EQ(monitor->status().source, "first");
}

TEST_F(ExportFailover, SkipsANodeThatCannotContinueTheExport) {
  ASSERT_TRUE(run());
  chain.is_down = true;
  options.retry_for = std::chrono::seconds(0);
  const std::vector<Chain> unusable{{.info = {.genesis = hash_of(0, true), .head = 30}},
                                    {.info = {.genesis = hash_of(0), .head = 30}, .fork_block = 15},
                                    {.info = {.genesis = hash_of(0), .head = 30, .oldest_block = 22}},
                                    {.info = {.genesis = hash_of(0), .head = 10}}};
  for (const Chain& node : unusable) {
    second = node;
    EXPECT_EQ(code_of(run()), Code::unreachable);
    EXPECT_EQ(monitor->status().source, "first");
  }
}

TEST_F(ExportFailover, StatusQueriesTheNodeThatWorks) {
  ASSERT_TRUE(run());
  chain.is_down = true;
  const ExportStatus status = query_status(config).value();
  EXPECT_TRUE(verdict_of(status).has_passed());
  EXPECT_EQ(status.source, "second");
}

}  // namespace
}  // namespace hanse::exporter::service_test
