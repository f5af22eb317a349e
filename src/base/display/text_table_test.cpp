// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/display/text_table.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

TEST(TextTable, AlignsColumnsWithoutTrailingSpaces) {
  EXPECT_EQ(format_table({}), "");
  EXPECT_EQ(format_table({{"NAME", "N", "NOTE"}, {"a", "100"}, {"", "", "x"}}),
            "NAME  N    NOTE\na     100\n           x\n");
  EXPECT_EQ(format_table({{"a", "1"}, {"bb", "100"}}, 1), "a     1\nbb  100\n");
}

TEST(TextTable, MeasuresCellsAsATerminalShowsThem) {
  EXPECT_EQ(format_table({{"\u4e00", "x"}, {"\n", "y"}}), "\u4e00    x\n\\x0a  y\n");
}

}  // namespace
}  // namespace hanse
