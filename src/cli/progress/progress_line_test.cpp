// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/progress/progress_line.hpp"

#include <gtest/gtest.h>

#include "base/text_encoding.hpp"

namespace hanse::cli {
namespace {

TEST(ProgressLine, ShowsTheShareTheAmountsAndTheEstimate) {
  using enum ProgressUnit;
  struct Case {
    Progress progress;
    int elapsed_ms;
    const char* line;
  };
  const Case cases[] = {
      {{"a", bytes, 1ULL << 30, 4ULL << 30}, 10'000, "a [====            ] 25%, 1.0/4.0 GiB, 0:30 left"},
      {{"a", blocks, 1, 100}, 61'000, "a [                ] 1%, 1/100 blocks, 1:40:39 left"},
      {{"a", transactions, 999, 1000}, 2'000, "a [=============== ] 99%, 999/1000 tx, 0:01 left"},
      {{"too early", files, 1, 2}, 999, "too early [========        ] 50%, 1/2 files"},
      {{"not started", items, 0, 2}, 5'000, "not started [                ] 0%, 0/2"},
      {{"overrun", items, 3, 2}, 5'000, "overrun [================] 100%, 2/2"},
      {{"huge", items, 1, ~0ULL}, 5'000, "huge [                ] 0%, 1/18446744073709551615"},
      {{"no total", bytes, 1536, 0}, 65'000, "no total, 1.5 KiB, 1:05 elapsed"},
      {{"no count"}, 0, "no count, 0:00 elapsed"},
  };
  for (const auto& [progress, elapsed_ms, line] : cases)
    EXPECT_EQ(render_progress(progress, std::chrono::milliseconds(elapsed_ms), 79), line);
}

TEST(ProgressLine, KeepsTheEstimateOnANarrowTerminal) {
  const Progress half{"archiving", ProgressUnit::blocks, 500, 1000};
  const std::chrono::seconds elapsed(7);
  EXPECT_EQ(render_progress(half, elapsed, 50), "archiving [========        ] 50%, 0:07 left");
  EXPECT_EQ(render_progress(half, elapsed, 30), "archiving 50%, 0:07 left");
  EXPECT_EQ(render_progress(half, elapsed, 19), "arch 50%, 0:07 left");
}

TEST(ProgressLine, IsOnePrintableLineAtEveryWidth) {
  for (std::size_t width = 0; width < 100; ++width) {
    const std::string line =
        render_progress({"节点\n\x1b[2J", ProgressUnit::files, 1, 2}, std::chrono::seconds(7), width);
    EXPECT_LE(line.size(), width);
    EXPECT_TRUE(is_utf8(line)) << width;
    EXPECT_EQ(line.find_first_of("\n\x1b"), line.npos) << width;
  }
}

}  // namespace
}  // namespace hanse::cli
