// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/release_window.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

TEST(ReleaseWindow, AcceptsTheLastReleaseAndLaterBuilds) {
  for (const char* build :
       {"0.4.0", "0.4.0+20270105093839.2f008da472c5", "0.5.0-dev+20270106000000.a", "0.10.0", "1.0.0"})
    EXPECT_TRUE(check_peer_build("rpc0", build)) << build;
  EXPECT_TRUE(check_peer_features("node1", Features::known()));
}

TEST(ReleaseWindow, NamesTheUpgradePathToAnOlderBuild) {
  for (const char* build : {"", "unknown", "0.1.0", "0.3.0+20270104115337.47960012", "0.3.99"}) {
    const auto checked = check_peer_build("rpc0", build);
    ASSERT_FALSE(checked) << build;
    EXPECT_TRUE(checked.error().text.contains("Upgrade every process to 0.4.0 first")) << checked.error().text;
  }
}

TEST(ReleaseWindow, RecognisesAnOlderMemberByItsFeatures) {
  for (int count = 0; count <= std::to_underlying(kLastFeatureOfOldestPeer); ++count)
    EXPECT_FALSE(check_peer_features("node1", {(std::uint64_t{1} << count) - 1})) << count;
}

TEST(ReleaseWindow, ReadsTheCommitTimeOfAPreRelease) {
  EXPECT_EQ(version_numbers("0.5.1-dev+20270106000000.a"), (std::array<std::uint64_t, 4>{0, 5, 1, 20270106000000}));
}

}  // namespace
}  // namespace hanse
