// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/stores/store_state.hpp"

#include <gtest/gtest.h>

#include <filesystem>

#include "base/temporary_folder.hpp"

namespace hanse::node {
namespace {

// Released versions and operators create these files, so their names are spelled out.
TEST(StoreState, FollowsFromTheFilesOnDisk) {
  using enum StoreState;
  const std::vector<std::pair<std::vector<const char*>, StoreState>> cases{
      {{}, unused},
      {{"data/lost+found"}, unused},
      {{"data/CURRENT"}, present},
      {{"data/CURRENT", "data.initialised"}, present},
      {{"data.initialised"}, missing},
      {{"data/000001.sst", "data.initialised"}, missing},
      {{"data.lost"}, lost},
      {{"data/CURRENT", "data.initialised", "data.lost"}, lost},
      {{"data/CURRENT", "data/HANSE-INCOMPLETE", "data.lost"}, incomplete},
      {{"data/HANSE-INCOMPLETE", "data.importing"}, importing}};
  for (const auto& [paths, expected] : cases) {
    const TemporaryFolder folder("store-state");
    for (const char* path : paths) std::filesystem::create_directories(folder.path() / path);
    EXPECT_EQ(store_state(folder.path() / "data"), expected) << testing::PrintToString(paths);
  }
}

}  // namespace
}  // namespace hanse::node
