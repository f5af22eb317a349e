// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Who gets tables and who loses them; that they are right is the business of recover_signers_test, verify_signers_test and walk_test.
#include "crypto/simd/repeat_signers.hpp"

#include <gtest/gtest.h>

#include "base/prng.hpp"
#include "crypto/simd/arithmetic/test_numbers.hpp"

namespace hanse::lanes {
namespace {

template <class Id>
auto table_of(RepeatSigners<Id>& signers, const Id& id) {
  const std::optional<Id> one = id;
  return signers.find_all({&one, 1}).front();
}

class LanesRepeatSigners : public testing::TestWithParam<Engine> {
 protected:
  PublicKey any_key() {
    PublicKey out;
    for (auto& byte : out.bytes) byte = static_cast<std::uint8_t>(prng_.below(256));
    return out;
  }
  void count(const PublicKey& key, int times = 1) {
    const RepeatSigners<PublicKey>::Named one(key, key);
    for (int i = 0; i < times; ++i) signers_.count({&one, 1}, GetParam());
  }
  bool has_table(const PublicKey& key) { return table_of(signers_, key) != nullptr; }

  Prng prng_{13};
  RepeatSigners<PublicKey> signers_{Group::sm2};
};
INSTANTIATE_TEST_SUITE_P(, LanesRepeatSigners, testing::ValuesIn(engines()), name_of);
GTEST_ALLOW_UNINSTANTIATED_PARAMETERIZED_TEST(LanesRepeatSigners);  // a CPU may have no engine

TEST_P(LanesRepeatSigners, HaveATableFromTheEighthSignatureOn) {
  const PublicKey key = any_key();
  count(key, 7);
  EXPECT_FALSE(has_table(key));
  count(key);
  EXPECT_TRUE(has_table(key));
  EXPECT_FALSE(has_table(any_key()));
}

// Whoever names a signer may be wrong, or lie: then nobody gets a table under that name.
TEST_P(LanesRepeatSigners, HaveTheirTableUnderTheirOwnNameAlone) {
  const PublicKey key = KeyPair::generate(Suite::standard).public_key;
  const Address own = address_of(Suite::standard, key), other = Address::of(any_key());
  RepeatSigners<Address> signers(Group::secp256k1);
  for (const Address& name : {own, other}) {
    const std::vector<RepeatSigners<Address>::Named> all(20, {name, key});
    signers.count(all, GetParam());
  }
  ASSERT_NE(table_of(signers, own), nullptr);
  EXPECT_EQ(table_of(signers, own)->key, key);
  EXPECT_EQ(table_of(signers, other), nullptr);
}

TEST_P(LanesRepeatSigners, AreForgottenWhenManyOthersSignMeanwhile) {
  const PublicKey one = any_key(), other = any_key();
  count(one, 8), count(other, 8);
  for (int i = 0; i < 10'000; ++i) {
    count(any_key());
    if (i % 1'000 == 0) {
      EXPECT_TRUE(has_table(one)) << i;
    }
  }
  EXPECT_FALSE(has_table(other));
}

TEST_P(LanesRepeatSigners, HaveNoMoreTablesThanTheirBoundAndPassOnThoseOfTheForgotten) {
  std::vector<RepeatSigners<PublicKey>::Named> many(kSignerTablesMax + 20);
  for (auto& one : many) one.first = one.second = any_key();
  for (int i = 0; i < 16; ++i) signers_.count(many, GetParam());
  EXPECT_EQ(std::ranges::count_if(many, [&](const auto& one) { return has_table(one.first); }), kSignerTablesMax);
  ASSERT_FALSE(has_table(many.back().first));
  count(many.back().first, 20'000);
  EXPECT_TRUE(has_table(many.back().first));
}

}  // namespace
}  // namespace hanse::lanes
