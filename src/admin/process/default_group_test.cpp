// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/default_group.hpp"

#include <gtest/gtest.h>

namespace hanse::admin {
namespace {

TEST(DefaultGroup, IsOneOnlyWithoutGroupZero) {
  EXPECT_EQ(default_group({"2", "1"}), "1");
  EXPECT_EQ(default_group({"1", "group0"}), "group0");
  EXPECT_EQ(default_group({"2"}), "group0");
}

}  // namespace
}  // namespace hanse::admin
