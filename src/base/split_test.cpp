// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/split.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

using SplitParts = std::vector<std::string>;

TEST(Split, KeepsEmptyPartsAndWhitespace) {
  EXPECT_EQ(split("", '.'), SplitParts());
  EXPECT_EQ(split("a", '.'), SplitParts{"a"});
  EXPECT_EQ(split(".a.. b.", '.'), (SplitParts{"", "a", "", " b", ""}));
}

TEST(Split, TrimsListItemsAndDropsEmptyOnes) {
  EXPECT_EQ(split_list(" , "), SplitParts());
  EXPECT_EQ(split_list("a,, b c\t,\r\nd,"), (SplitParts{"a", "b c", "d"}));
}

}  // namespace
}  // namespace hanse
