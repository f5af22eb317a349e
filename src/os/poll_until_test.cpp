// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/poll_until.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

TEST(PollUntil, StopsWhenTheConditionIsTrue) {
  int calls = 0;
  EXPECT_TRUE(poll_until(std::chrono::hours(1), [&] { return ++calls == 3; }, std::chrono::milliseconds(0)));
  EXPECT_EQ(calls, 3);
}

TEST(PollUntil, ChecksOnceAfterTheDeadline) {
  const auto past = std::chrono::steady_clock::now();
  EXPECT_TRUE(poll_until(past, [] { return true; }));
  int calls = 0;
  EXPECT_FALSE(poll_until(past, [&] { return ++calls > 1; }));
}

TEST(PollUntil, DoesNotTimeOutEarly) {
  constexpr std::chrono::milliseconds kTimeout{2};
  const auto start = std::chrono::steady_clock::now();
  EXPECT_FALSE(poll_until(kTimeout, [] { return false; }, std::chrono::milliseconds(0)));
  EXPECT_GE(std::chrono::steady_clock::now() - start, kTimeout);
}

}  // namespace
}  // namespace hanse
