// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/service/replay.hpp"

#include <gtest/gtest.h>

#include "apps/export/service/test_export.hpp"

namespace hanse::exporter::service_test {
namespace {

struct ExportReplay : testing::Test, TestExport {
  ExportReplay() {
    config.sink.open_at = [this](const std::string&, SinkAccess) { return std::make_unique<StoreSink>(again.store); };
  }

  Result<void> replay(BlockNumber first, std::optional<BlockNumber> last = {}) {
    const Replay created = TRY(create_replay(config, first, last, ""));
    again.config = created.config;
    again.options.last_block = created.last_block;
    return again.run();
  }

  TestExport again;
};

TEST_F(ExportReplay, SendsTheExportedBlocksWithoutMirrorsAndKeepsThePosition) {
  ASSERT_TRUE(run());
  const State before = store.checkpoint.state;
  chain.info.head = 30;
  ASSERT_TRUE(replay(5));
  EXPECT_TRUE(again.has_exactly(5, 20));
  EXPECT_FALSE(again.store.tables.contains("latest"));
  EXPECT_EQ(store.checkpoint.state, before);
}

TEST_F(ExportReplay, ResumesAfterAnError) {
  ASSERT_TRUE(run());
  bool has_failed = false;
  chain.before_read = [&](BlockNumber first) -> Result<void> {
    if (first < 8 || std::exchange(has_failed, true)) return {};
    return fail(Code::unreachable, "connection reset");
  };
  ASSERT_TRUE(replay(2, 15));
  EXPECT_TRUE(has_failed);
  EXPECT_TRUE(again.has_exactly(2, 15));
}

TEST_F(ExportReplay, RejectsOtherBlocksChainsAndSinks) {
  EXPECT_EQ(code_of(replay(0)), Code::bad_request);
  ASSERT_TRUE(run());
  EXPECT_EQ(code_of(replay(21)), Code::bad_request);
  EXPECT_EQ(code_of(replay(5, 21)), Code::bad_request);
  EXPECT_EQ(code_of(replay(5, 4)), Code::bad_request);
  chain.fork_block = 15;
  EXPECT_EQ(code_of(replay(5, 10)), Code::wrong_genesis);
  config.sink.open_at = nullptr;
  EXPECT_EQ(code_of(replay(5)), Code::not_supported);
}

}  // namespace
}  // namespace hanse::exporter::service_test
