// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "os/memory.hpp"

#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse {
namespace {

TEST(CgroupMemoryLimit, IsTheLowestOfAGroupAndItsAncestors) {
  const TemporaryFolder mount("cgroup");
  for (const auto& [file, text] : {std::pair{"slice/memory.max", "5000\n"},
                                   {"slice/unlimited/memory.max", "max\n"},
                                   {"slice/throttled/memory.high", "3000\n"},
                                   {"memory/memory.limit_in_bytes", "7000\n"}}) {
    std::filesystem::create_directories((mount.path() / file).parent_path());
    ASSERT_TRUE(write_small_file(mount.path() / file, text, kPublicMode, false));
  }
  EXPECT_EQ(cgroup_memory_limit("0::/slice/unlimited\n", mount.path()), 5'000u);
  EXPECT_EQ(cgroup_memory_limit("0::/slice/throttled\n", mount.path()), 3'000u);
  EXPECT_EQ(cgroup_memory_limit("0::/\n", mount.path() / "slice"), 5'000u);
  EXPECT_EQ(cgroup_memory_limit("5:cpu:/slice\n4:memory:/docker/a\n0::/\n", mount.path()), 7'000u);
  EXPECT_EQ(cgroup_memory_limit("0::/other\n", mount.path()), SIZE_MAX);
  EXPECT_EQ(cgroup_memory_limit("", mount.path()), SIZE_MAX);
}

}  // namespace
}  // namespace hanse
