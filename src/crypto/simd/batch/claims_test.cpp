// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tests the arithmetic of batch verification with inputs that signatures cannot easily produce.
#include <gtest/gtest.h>
#include <openssl/bn.h>

#include <random>
#include <set>

#include "crypto/openssl_handle.hpp"
#include "crypto/simd/batch/test_signatures.hpp"

namespace hanse::lanes {
namespace {

class BatchArithmetic : public testing::TestWithParam<Suite> {
 protected:
  void SetUp() override {
    if (engines().empty()) GTEST_SKIP() << "this CPU has no SIMD engine";
  }
  // Words of all zeros and all ones exercise the carries.
  U256 any_number() {
    U256 out;
    for (std::uint64_t& word : out.limbs) word = random_() % 2 == 0 ? random_() : random_() % 3 - 1;
    return out;
  }
  bool verify(std::initializer_list<Claim> claims) const {
    return verify_claims(signer_.group, claims, engines().front());
  }

  const TestSigner signer_{GetParam()};
  const SerialCurve& curve_ = signer_.curve;
  std::mt19937_64 random_{2};  // NOLINT(bugprone-random-generator-seed): the test must be repeatable
};
INSTANTIATE_TEST_SUITE_P(, BatchArithmetic, testing::Values(Suite::standard, Suite::sm),
                         [](const auto& suite) { return suite.param == Suite::sm ? "SM2" : "secp256k1"; });

TEST_P(BatchArithmetic, ModulusMatchesOpenssl) {
  const OpensslHandle<BN_CTX, BN_CTX_free> context(BN_CTX_new());
  const auto big = [](const U256& value) {
    return OpensslHandle<BIGNUM, BN_free>(BN_bin2bn(value.to_be().bytes.data(), Hash::kSize, nullptr));
  };
  for (int i = 0; i < 10'000; ++i) {
    const Modulus& modulus = i % 2 == 0 ? curve_.field : curve_.order;
    const auto expected = [&](auto operation, const U256& a, const U256& b) {
      const auto out = big(0);
      operation(out.get(), big(a).get(), big(b).get(), big(modulus.value()).get(), context.get());
      Hash bytes;
      BN_bn2binpad(out.get(), bytes.bytes.data(), Hash::kSize);
      return U256::from_be(bytes);
    };
    const U256 unreduced = any_number();
    const U256 a = expected(BN_mod_add, unreduced, 0);
    const U256 b = expected(i % 3 == 0 ? BN_mod_sub : BN_mod_add, 0, i % 5 == 0 ? a : any_number());
    ASSERT_EQ(modulus.add(a, b), expected(BN_mod_add, a, b));
    ASSERT_EQ(modulus.subtract(a, b), expected(BN_mod_sub, a, b));
    ASSERT_EQ(modulus.to_montgomery(modulus.multiply(unreduced, b)), expected(BN_mod_mul, a, b));
  }
}

// Small multiples of G make equal and opposite points meet at every stage. The counts cover every window size.
TEST_P(BatchArithmetic, SumsAreExact) {
  std::vector<KnownMultiple> points;
  for (std::uint64_t i = 1; i <= 12; ++i) points.push_back(signer_.multiple(i <= 4 ? i : random_()));
  for (std::size_t round = 0; round < 160; ++round) {
    std::vector<Multiple> multiples(round < 22 ? std::size_t{1} << round / 2 : round % 7);
    U256 total;
    for (Multiple& multiple : multiples) {
      const KnownMultiple& known = points[random_() % (round % 2 == 0 ? 4 : points.size())];
      multiple = {known.point, round % 3 == 0 ? random_() % 8 : any_number(), random_() % 2 == 0};
      const U256 term = signer_.times(multiple.factor, known.factor);
      total = multiple.is_negative ? signer_.n.subtract(total, term) : signer_.n.add(total, term);
    }
    multiples.push_back({curve_.generator, total, true});
    for (const Engine& engine : engines()) EXPECT_TRUE(is_sum_infinite(signer_.group, multiples, engine)) << round;
    multiples.front().factor.limbs[round % 4] ^= std::uint64_t{1} << random_() % 64;
    for (const Engine& engine : engines()) EXPECT_FALSE(is_sum_infinite(signer_.group, multiples, engine)) << round;
  }
}

TEST_P(BatchArithmetic, PointsMustBeOnTheCurve) {
  const CurvePoint& g = curve_.generator;
  EXPECT_TRUE(verify({{g, g, 1, 0}}));
  EXPECT_FALSE(verify({{g, {g.y, g.x}, 1, 0}}));
  EXPECT_FALSE(verify({{g, {}, 1, 0}}));
}

// x + p would pass every equation, but the key would have another address.
TEST_P(BatchArithmetic, CoordinatesMustBeBelowThePrime) {
  const CurvePoint point{1, curve_.find_y(1, true)};
  CurvePoint alias = point;
  ASSERT_TRUE(add_to(alias.x, curve_.field.value()));
  EXPECT_TRUE(verify({{point, point, 0, 1}}));
  EXPECT_FALSE(verify({{point, alias, 0, 1}}));
  EXPECT_FALSE(verify({{alias, point, 0, 1}}));
}

TEST_P(BatchArithmetic, OppositeKeysAreDifferentKeys) {
  const KnownMultiple key = signer_.multiple(5);
  const CurvePoint opposite = signer_.negate(key).point;
  EXPECT_TRUE(verify({{key.point, key.point, 0, 1}, {opposite, opposite, 0, 1}}));
  for (const CurvePoint& point : {key.point, opposite})
    EXPECT_FALSE(verify({{point, key.point, 0, 1}, {point, opposite, 0, 1}}));
}

TEST(BatchCoefficients, Have128BitsAndNeverRepeat) {
  std::set<U256> seen;
  U256 bits;
  for (int call = 0; call < 2; ++call)
    for (const U256& coefficient : draw_coefficients(100)) {
      seen.insert(coefficient);
      for (int i = 0; i < 4; ++i) bits.limbs[i] |= coefficient.limbs[i];
    }
  EXPECT_EQ(seen.size(), 200u);
  EXPECT_EQ(bits, number_of({{~0ull, ~0ull}}));
}

}  // namespace
}  // namespace hanse::lanes
