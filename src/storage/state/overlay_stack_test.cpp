// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/state/overlay_stack.hpp"

#include <gtest/gtest.h>

#include <deque>

#include "base/prng.hpp"
#include "storage/state/map_state.hpp"

namespace hanse::state {
namespace {

StateDiff random_diff(Prng& prng, std::span<const Bytes> keys) {
  StateDiff diff;
  for (const Bytes& key : keys) {
    if (prng.chance(1, 4)) diff.put(key, Bytes(prng.below(4), static_cast<std::uint8_t>(prng.next())));
    else if (prng.chance(1, 8)) diff.erase(key);
  }
  return diff;
}

TEST(OverlayStack, EqualsTheStateWithItsDiffsApplied) {
  Prng prng(1);
  std::vector<Bytes> keys(2000);
  for (std::size_t i = 0; i < keys.size(); ++i) {
    append_be(keys[i], static_cast<std::uint16_t>(i));
    keys[i].resize(prng.between(2, 60));
  }
  MapState below;
  below.apply(random_diff(prng, keys));
  MapState applied = below;
  std::deque<StateDiff> diffs;
  std::vector<const StateDiff*> newest_first;
  while (diffs.size() < 5) {
    const OverlayStack stack(below, newest_first);
    for (const Bytes& key : keys) ASSERT_EQ(stack.get(key).value(), applied.get(key).value());
    ASSERT_EQ(stack.get_all(keys).value(), applied.get_all(keys).value());
    diffs.push_back(diffs.empty() ? StateDiff() : random_diff(prng, keys));
    applied.apply(diffs.back());
    newest_first.insert(newest_first.begin(), &diffs.back());
  }
}

TEST(OverlayStack, ForwardsReadErrorsOfUnchangedKeys) {
  MapState below;
  below.broken = Error{Code::io, "disk"};
  const StateDiff diff{{{1}, Bytes{11}}};
  const OverlayStack stack(below, {&diff});
  EXPECT_TRUE(stack.get(Bytes{1}));
  EXPECT_FALSE(stack.get(Bytes{2}));
  EXPECT_FALSE(stack.get_all(std::vector<Bytes>{Bytes{2}}));
  EXPECT_FALSE(stack.get_all(std::vector<Bytes>{Bytes{1}, Bytes{2}}));
}

}  // namespace
}  // namespace hanse::state
