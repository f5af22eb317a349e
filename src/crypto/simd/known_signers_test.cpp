// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lanes with tables of the keys against the libraries. HANSE_SIGNATURES sets how many are drawn: the long form.
#include "crypto/simd/known_signers.hpp"

#include <gtest/gtest.h>

#include "base/prng.hpp"
#include "base/uint256.hpp"
#include "crypto/simd/arithmetic/test_numbers.hpp"

namespace hanse::lanes {
namespace {

struct Signed {
  PublicKey signer;
  Hash digest;
  Bytes signature;
};

class LanesKnownSigners : public testing::TestWithParam<Engine> {
 protected:
  Hash any_hash() {
    U256 out;
    for (auto& limb : out.limbs) limb = prng_.next();
    return out.to_be();
  }
  KeyPair any_key(Suite suite) {
    for (;;)
      if (const auto key = KeyPair::from_secret(suite, SecretKey::of(any_hash()))) return *key;
  }
  static Signed signed_by(const KeyPair& key, const Hash& digest) { return {key.public_key, digest, sign(key, digest)}; }

  // What the lanes find good must be good, or the test ends; answers how many they found.
  std::size_t count_good(Suite suite, std::span<const Signed> batch) const {
    std::vector<SignedBy> views;
    for (const Signed& one : batch) views.push_back({one.signer, one.digest, one.signature});
    const std::vector<bool> good = verify_known(suite, views, GetParam());
    const auto wanted = verify_all(suite, views, Lanes::none);
    for (std::size_t i = 0; i < batch.size(); ++i) EXPECT_EQ(good[i], wanted[i].has_value()) << to_hex(batch[i].signature) << " at " << i;
    return static_cast<std::size_t>(std::ranges::count(good, true));
  }

  Prng prng_{11};
};
INSTANTIATE_TEST_SUITE_P(, LanesKnownSigners, testing::ValuesIn(engines()), name_of);
GTEST_ALLOW_UNINSTANTIATED_PARAMETERIZED_TEST(LanesKnownSigners);  // a CPU may have no engine

TEST_P(LanesKnownSigners, SayWhatTheLibrariesSay) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    std::vector<KeyPair> keys;
    for (int i = 0; i < 7; ++i) keys.push_back(any_key(suite));
    std::size_t good = 0, count = 0;
    for (; count < drawn_count() && !HasFailure(); count += 16) {
      std::vector<Signed> batch;
      for (int i = 0; i < 16; ++i) {
        Signed one = signed_by(keys[prng_.below(keys.size())], any_hash());
        switch (prng_.below(12)) {
          case 0: one.signature[prng_.below(one.signature.size())] ^= static_cast<std::uint8_t>(1u << prng_.below(8)); break;
          case 1: one.digest = any_hash(); break;
          case 2: one.signer = keys[prng_.below(keys.size())].public_key; break;
          case 3: one.signature.resize(prng_.below(130)); break;
          case 4: std::ranges::fill(std::span(one.signature).subspan(32 * prng_.below(2), 32), 0); break;
          case 5: one.signature.back() ^= 1; break;   // standard: the other point with that x
          default: break;
        }
        batch.push_back(std::move(one));
      }
      good += count_good(suite, batch);
    }
    EXPECT_GT(good, count / 3);
  }
}

// Digits that are zero leave lanes out of the sum, equal and opposite points meet: the lanes may give up, and never be wrong.
TEST_P(LanesKnownSigners, WithSmallNumbersAreNeverWrong) {
  for (const std::uint64_t secret : {1, 2, 3, 16, 17, 31, 32, 33}) {
    const KeyPair key = *KeyPair::from_secret(Suite::standard, SecretKey::of(U256(secret).to_be()));
    for (int i = 0; i < 8; ++i) {
      const Signed good = signed_by(key, i == 0 ? Hash{} : any_hash());
      const SignedBy view{good.signer, good.digest, good.signature};
      EXPECT_TRUE(verify_all(Suite::standard, {&view, 1}).front());
    }
    for (const std::uint64_t s : {1, 2, 15, 16, 17, 32})
      for (const std::uint64_t r : {1, 2, 15, 16, 17, 31}) {
        Signed one{key.public_key, U256(s).to_be(), Bytes(65)};
        std::ranges::copy(U256(r).to_be().bytes, one.signature.begin());
        std::ranges::copy(U256(s).to_be().bytes, one.signature.begin() + 32);
        const SignedBy view{one.signer, one.digest, one.signature};
        EXPECT_EQ(verify_all(Suite::standard, {&view, 1}).front().has_value(), verify_all(Suite::standard, {&view, 1}, Lanes::none).front().has_value());
      }
  }
}

TEST_P(LanesKnownSigners, KeepTheTablesOfThoseWhoSign) {
  const auto verify = [&](const KeyPair& key) -> bool {
    const Signed one = signed_by(key, any_hash());
    const SignedBy view{one.signer, one.digest, one.signature};
    return verify_known(Suite::standard, {&view, 1}, GetParam()).front();
  };
  const KeyPair key = any_key(Suite::standard);
  verify(key);
  for (int i = 0; i < 300; ++i) verify(any_key(Suite::standard));   // more than are kept: some are left to the library
  EXPECT_FALSE(verify(any_key(Suite::standard)));
}

}  // namespace
}  // namespace hanse::lanes
