// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/admission/likely_sender.hpp"

#include <gtest/gtest.h>

namespace hanse::node {
namespace {

TEST(LikelySender, IsWhoSendsMostAndNobodyAmongEquals) {
  const Address first{{1}}, second{{2}};
  LikelySender likely;
  EXPECT_EQ(likely.guess(), std::nullopt);
  for (int i = 0; i < 10'000; ++i) likely.note(i % 4 == 0 ? second : first);
  EXPECT_EQ(likely.guess(), first);
  for (int i = 0; i < 100; ++i) likely.note(second);
  EXPECT_EQ(likely.guess(), second);
  for (int i = 0; i < 100; ++i) likely.note({{static_cast<std::uint8_t>(i % 4)}});
  EXPECT_EQ(likely.guess(), std::nullopt);
}

}  // namespace
}  // namespace hanse::node
