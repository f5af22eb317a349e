// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "solidity/imports.hpp"

#include <gtest/gtest.h>

namespace hanse::solidity {
namespace {

TEST(Imports, FindsEveryFormOfDirective) {
  const auto paths = import_paths(R"(import "a"; import 'b' as B; import * as C from "c";
                                     import {D, /* "x"; */ E as F}
                                       from"d";)");
  EXPECT_EQ(paths, (std::vector<std::string>{"a", "b", "c", "d"}));
}

TEST(Imports, IgnoresCommentsStringsAndLongerWords) {
  for (const char* source : {R"(// import "a";)", R"(/*/ import "a"; */)", R"(s = "\" import 'a'";)",
                             R"(important = "a";)", R"($import = "a";)", R"(/* import "a";)"})
    EXPECT_TRUE(import_paths(source).empty()) << source;
}

TEST(Imports, NormalisesOnlyRelativePaths) {
  EXPECT_EQ(source_unit_name("a/b/C.sol", "./.././x//D.sol"), "a/x/D.sol");
  EXPECT_EQ(source_unit_name("/a/C.sol", "./D.sol"), "/a/D.sol");
  EXPECT_EQ(source_unit_name("C.sol", "../../D.sol"), "D.sol");
  EXPECT_EQ(source_unit_name("a/../C.sol", "./D.sol"), "a/../D.sol");
  EXPECT_EQ(source_unit_name("a/C.sol", "x/../D.sol"), "x/../D.sol");
}

TEST(Imports, PrefersTheLongestContextAndThenTheLongestPrefix) {
  std::vector<Remapping> remappings;
  for (const char* text : {"old:p/=v1/", "p/q/=special/", "p/=replaced/", " p/ = v2 "})
    remappings.push_back(parse_remapping(text).value());
  EXPECT_EQ(remap(remappings, "old/A.sol", "p/q/B.sol"), "v1/q/B.sol");
  EXPECT_EQ(remap(remappings, "A.sol", "p/q/B.sol"), "special/B.sol");
  EXPECT_EQ(remap(remappings, "A.sol", "p/B.sol"), "v2/B.sol");
  EXPECT_EQ(remap(remappings, "A.sol", "other/B.sol"), "other/B.sol");
}

TEST(Imports, RejectsAnIncompleteRemapping) {
  for (const char* text : {"", "a", "=b", "a:=b"}) EXPECT_FALSE(parse_remapping(text)) << text;
}

}  // namespace
}  // namespace hanse::solidity
