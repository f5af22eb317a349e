// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/validator/check_transactions.hpp"

#include <gtest/gtest.h>

namespace hanse::fabric {
namespace {

TEST(KeyInWords, IsShortAndPrintableWhateverTheKey) {
  EXPECT_EQ(describe_key({{"basic"}, "asset1"}), "key \"asset1\" of basic");
  const std::string words = describe_key({{"basic"}, std::string(100'000, '\x1b')});
  EXPECT_TRUE(words.size() < 2000 && !words.contains('\x1b'));
  EXPECT_EQ(describe_key({{"basic", "prices"}, std::string(32, '\xab')}),
            "the key with hash abababababababab… in collection prices of basic");
  const std::string prefix(1000, 'k');
  EXPECT_NE(describe_key({{"basic"}, prefix + "1"}), describe_key({{"basic"}, prefix + "2"}));
}

}  // namespace
}  // namespace hanse::fabric
