// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/block_pacing.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace hanse::group {
namespace {

TEST(BlockPacing, KeepsTheLimitsOfCachingClientsValid) {
  struct CachedLimit {
    BlockNumber limit = 0;
    TimeMs until = 0;
  };
  for (const std::size_t count : {1, 2, 7}) {
    BlockPacing pacing;
    std::vector<CachedLimit> clients(count);
    TimeMs now = 1;
    for (BlockNumber head = 0; head < 5'000; ++head) {
      const auto started = std::min(count, static_cast<std::size_t>(1 + head / 170));
      CachedLimit& client = clients[static_cast<std::size_t>(head) % started];
      if (now >= client.until) client = {head + 500, now + 30'000};
      ASSERT_GT(client.limit, head) << count << " clients";
      pacing.note(client.limit, head, now);
      now += std::max<TimeMs>(2, pacing.pause_ms(head, now));
    }
  }
}

TEST(BlockPacing, DoesNotSlowOtherClients) {
  BlockPacing pacing;
  for (BlockNumber head = 0; head < 900; ++head) {
    pacing.note(head + 500, head, head);
    ASSERT_EQ(pacing.pause_ms(head, head), 0);
  }
}

TEST(BlockPacing, DoesNotSlowTransactionsThatWereSignedFarAhead) {
  BlockPacing pacing;
  for (BlockNumber head = 0; head < 900; ++head) {
    pacing.note(900, head, head);
    ASSERT_EQ(pacing.pause_ms(head, head), 0);
  }
}

TEST(BlockPacing, EndsWhenTheLimitIsNoLongerUsed) {
  BlockPacing pacing;
  pacing.note(500, 0, 0);
  pacing.note(500, 200, 2'000);
  EXPECT_EQ(pacing.pause_ms(200, 2'000), 100);
  EXPECT_EQ(pacing.pause_ms(220, 4'001), 0);
}

}  // namespace
}  // namespace hanse::group
