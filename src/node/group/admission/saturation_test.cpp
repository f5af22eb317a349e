// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/admission/saturation.hpp"

#include <gtest/gtest.h>

namespace hanse::node {
namespace {

// A second with a batch every 10 ms.
Saturation after_batches(std::size_t tx_count, TimeMs each_ms) {
  Saturation saturation;
  for (TimeMs at = 0; at < 1'000; at += 10) saturation.note_batch(tx_count, at, at + each_ms);
  return saturation;
}

TEST(Saturation, TakesLargeBatchesForMostOfTheTime) {
  EXPECT_TRUE(after_batches(64, 6).is_saturated());
  EXPECT_FALSE(after_batches(64, 4).is_saturated());
  EXPECT_FALSE(after_batches(2, 10).is_saturated());
}

TEST(Saturation, EndsWithAPauseHoweverLongItLasted) {
  Saturation saturation = after_batches(256, 10);
  saturation.note_batch(256, 1'050, 1'056);
  EXPECT_FALSE(saturation.is_saturated());
}

}  // namespace
}  // namespace hanse::node
