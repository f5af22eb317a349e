// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/site/site_change.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>

namespace hanse::admin {
namespace {

TEST(SiteLocks, ExcludeOtherCommandsUntilDestroyed) {
  std::string site = ::testing::TempDir() + "hanse-site-XXXXXX";
  ASSERT_NE(::mkdtemp(site.data()), nullptr);
  const auto lock = [&] {
    return lock_sites({site}, "site sync DIR", [](const std::string& line) { ADD_FAILURE() << line; });
  };
  {
    const auto first = lock();
    ASSERT_TRUE(first);
    EXPECT_FALSE(first->completed);
    const auto second = lock();
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().code, Code::in_use);
  }
  EXPECT_TRUE(lock());
  std::filesystem::remove_all(site);
}

}  // namespace

}  // namespace hanse::admin
