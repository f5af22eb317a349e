// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/config_section.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

TEST(ConfigSection, ReadsTypedValues) {
  ConfigFile file = ConfigFile::parse("[a]\nempty =\nlist = x, ,y z,\nnumber = 7\nflag = TRUE\n", "f").value();
  Result<void> status;
  const ConfigSection section(file, "a", status);
  EXPECT_EQ(section.text("empty", "fallback"), "fallback");
  EXPECT_EQ(section.list("list"), (std::vector<std::string>{"x", "y z"}));
  EXPECT_EQ(section.number("number", 1, 1, 9), 7U);
  EXPECT_TRUE(section.flag("flag", false));
  EXPECT_TRUE(status);
  EXPECT_TRUE(file.check_all_read());
}

TEST(ConfigSection, KeepsTheFirstErrorOfAllSections) {
  ConfigFile file = ConfigFile::parse("[a]\nnumber = 10\n[b]\nname =\n", "f").value();
  Result<void> status;
  const ConfigSection section(file, "a", status);
  section.sibling("b").required("name");
  EXPECT_EQ(section.number("number", 1, 1, 9), 1U);
  ASSERT_FALSE(status);
  EXPECT_EQ(status.error().text, "f:4: [b] name is missing");
}

}  // namespace
}  // namespace hanse
