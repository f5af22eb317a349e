// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/lifecycle/collections_file.hpp"

#include <gtest/gtest.h>

namespace hanse::fabric {
namespace {

Result<CollectionConfigs> with(const std::string& members) {
  return parse_collections(R"x([{"name": "a", "policy": "OR('A.member')")x" + members + "}]", "c.json");
}

std::string refusal_of(const Result<CollectionConfigs>& read) { return read ? "it was taken" : read.error().text; }

TEST(CollectionsFile, ReadsNamesInAnyCase) {
  const CollectionConfigs usual = with(R"(, "memberOnlyRead": true, "blockToLive": 3)").value();
  EXPECT_NE(usual, with("").value());
  EXPECT_EQ(usual, with(R"(, "MemberOnlyRead": true, "blocktolive": 3)").value());
}

TEST(CollectionsFile, TakesWhatIsNullOrEmptyAsAbsent) {
  for (const char* members : {R"(, "maxPeerCount": null, "endorsementPolicy": null)", R"(, "maxPeerCount": 1)",
                              R"(, "endorsementPolicy": {"signaturePolicy": "", "channelConfigPolicy": ""})"})
    EXPECT_EQ(with(members).value(), with("").value()) << members;
}

TEST(CollectionsFile, NamesTheMemberThatIsWrong) {
  for (const auto& [name, value] :
       {std::pair("blockToLive", "-1"),
        {"blockToLive", "0.5"},
        {"blockToLive", "\"3\""},
        {"maxPeerCount", "4294967297"},
        {"memberOnlyRead", "\"true\""},
        {"endorsementPolicy", "\"OR('A.peer')\""},
        {"endorsementPolicy", R"x({"signaturePolicy": "OR('A.peer')", "channelConfigPolicy": "Writers"})x"}}) {
    const std::string said = refusal_of(with(fmt::format(", \"{}\": {}", name, value)));
    EXPECT_TRUE(said.starts_with(std::string("c.json, collection 1: ") + name)) << said;
  }
}

TEST(CollectionsFile, NamesTheLineThatIsNoJson) {
  const std::string said = refusal_of(with(",\r\n\r\n"));
  EXPECT_TRUE(said.contains("line 3")) << said;
  for (const std::string& text :
       std::vector<std::string>{"", "{}", "[1]", "[[]]", "[1e999]", R"([], "a": 1)", std::string(100'000, '['),
                                std::string(100'000, '[') + std::string(100'000, ']')})
    EXPECT_TRUE(refusal_of(parse_collections(text, "c.json")).starts_with("c.json")) << text.substr(0, 10);
}

}  // namespace
}  // namespace hanse::fabric
