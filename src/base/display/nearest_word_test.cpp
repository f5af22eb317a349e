// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/display/nearest_word.hpp"

#include <gtest/gtest.h>

namespace hanse {
namespace {

const std::vector<std::string> kKnown = {"dev",    "chain",   "node",    "tx",        "status",
                                         "--node", "--group", "--nodes", "--web3-id", "-o"};

TEST(NearestWord, IsTheOneThatWasMeant) {
  for (const auto& [typed, meant] : {std::pair("nod", "node"),
                                     {"nodee", "node"},
                                     {"ndoe", "node"},
                                     {"Chain", "chain"},
                                     {"stat", "status"},
                                     {"satus", "status"},
                                     {"group", "--group"},
                                     {"-group", "--group"},
                                     {"--gruop", "--group"},
                                     {"--web3_id", "--web3-id"}})
    EXPECT_EQ(nearest_word(typed, kKnown), meant) << typed;
}

TEST(NearestWord, IsNoneWhereNothingIsNear) {
  for (const std::string& typed : {std::string("members"), std::string("x"), std::string("-x"), std::string(),
                                   std::string("--"), std::string("/tmp/chain"), std::string(100'000, 'n')})
    EXPECT_EQ(nearest_word(typed, kKnown), std::nullopt) << typed.substr(0, 20);
}

}  // namespace
}  // namespace hanse
