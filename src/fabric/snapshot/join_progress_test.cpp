// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/snapshot/join_progress.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"

namespace hanse::fabric {
namespace {

TEST(JoinProgress, IsReadableUntilItIsRemoved) {
  const TemporaryFolder folder("join-progress");
  const std::string directory = std::string(folder.path()) + "/snapshots";
  make_join_progress_writer(directory)({"importing", ProgressUnit::bytes, 3, 8});
  const auto progress = read_join_progress(directory);
  ASSERT_TRUE(progress);
  EXPECT_EQ(progress->stage, "importing");
  EXPECT_EQ(progress->done, 3U);
  EXPECT_EQ(progress->total, 8U);
  remove_join_progress(directory);
  EXPECT_FALSE(read_join_progress(directory));
}

}  // namespace
}  // namespace hanse::fabric
