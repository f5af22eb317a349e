// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/bench/process_usage.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

namespace hanse::bench {
namespace {

TEST(ProcessUsage, ReadsTheMemoryOfAProcess) {
  const auto usage = read_usage({getpid()});
  ASSERT_TRUE(usage);
  EXPECT_GT(usage->peak_rss_mib, 1);
}

TEST(ProcessUsage, ReportsAMissingProcess) { EXPECT_FALSE(read_usage({getpid(), 1 << 30})); }

TEST(ProcessUsage, SubtractsCountersAndKeepsThePeak) {
  const auto used = usage_between({1, {{"writer", 2}, {"exited", 9}}, 3, 4, 5}, {10, {{"writer", 20}}, 30, 40, 50});
  EXPECT_EQ(used.cpu_us, 9);
  EXPECT_EQ(used.thread_cpu_us.at("writer"), 18);
  EXPECT_EQ(used.thread_cpu_us.at("exited"), 0);
  EXPECT_EQ(used.written_bytes, 27);
  EXPECT_EQ(used.network_bytes, 36);
  EXPECT_EQ(used.peak_rss_mib, 50);
}

TEST(ProcessUsage, LeavesUnknownWritesUnknown) { EXPECT_FALSE(usage_between({}, {.written_bytes = 30}).written_bytes); }

}  // namespace
}  // namespace hanse::bench
