// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lanes against OpenSSL's curve, and both against OpenSSL's own signatures. HANSE_SIGNATURES sets how many are drawn: the long form.
#include "crypto/p256.hpp"

#include <gtest/gtest.h>
#include <openssl/ecdsa.h>
#include <openssl/evp.h>

#include "base/hex.hpp"
#include "base/prng.hpp"
#include "base/uint256.hpp"
#include "crypto/openssl_handle.hpp"
#include "crypto/simd/arithmetic/test_numbers.hpp"
#include "crypto/simd/known_p256.hpp"
#include "crypto/simd/repeat_p256.hpp"

namespace hanse::p256 {
namespace {

const U256 kOrder = U256::from_be(*from_hex("ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551"));
const U256 kPrime = U256::from_be(*from_hex("ffffffff00000001000000000000000000000000ffffffffffffffffffffffff"));

class Signer {
 public:
  PublicKey public_key() const {
    std::uint8_t encoded[65];
    std::size_t size = 0;
    EXPECT_EQ(EVP_PKEY_get_octet_string_param(key_.get(), "pub", encoded, sizeof encoded, &size), 1);
    return PublicKey::of(BytesView(encoded).subspan(1));
  }
  Bytes sign(const Hash& digest) const {
    const OpensslHandle<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(EVP_PKEY_CTX_new(key_.get(), nullptr));
    std::uint8_t der[80];
    std::size_t size = sizeof der;
    EXPECT_TRUE(EVP_PKEY_sign_init(context.get()) == 1 && EVP_PKEY_sign(context.get(), der, &size, digest.bytes.data(), Hash::kSize) == 1);
    const std::uint8_t* at = der;
    const OpensslHandle<ECDSA_SIG, ECDSA_SIG_free> parsed(d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(size)));
    Bytes out(64);
    BN_bn2binpad(ECDSA_SIG_get0_r(parsed.get()), out.data(), 32);
    BN_bn2binpad(ECDSA_SIG_get0_s(parsed.get()), out.data() + 32, 32);
    return out;
  }

 private:
  OpensslHandle<EVP_PKEY, EVP_PKEY_free> key_{EVP_EC_gen("P-256")};
};

struct Signed {
  PublicKey key;
  Hash digest;
  Bytes r_and_s;
};
std::vector<bool> verify_all(std::span<const Signed> batch, Lanes lanes) {
  std::vector<Signature> views;
  for (const Signed& one : batch) views.push_back({one.key, one.digest, one.r_and_s});
  return verify_each(views, lanes);
}

class P256Verification : public testing::Test {
 protected:
  Signed good() {
    const Signer signer;
    const Hash digest = number().to_be();
    return {signer.public_key(), digest, signer.sign(digest)};
  }
  U256 number() {
    U256 out;
    for (auto& limb : out.limbs) limb = prng_.next();
    return out;
  }
  Signed mutated(Signed one) {
    const auto put = [&](U256 value) {
      std::uint8_t* to = prng_.chance(1, 2) ? one.r_and_s.data() : one.key.bytes.data();
      std::ranges::copy(value.to_be().bytes, to + 32 * prng_.below(2));
    };
    U256 edge = prng_.chance(1, 2) ? kOrder : kPrime;
    switch (prng_.below(6)) {
      case 0: one.r_and_s[prng_.below(64)] ^= static_cast<std::uint8_t>(1u << prng_.below(8)); break;
      case 1: one.digest.bytes[prng_.below(32)] ^= static_cast<std::uint8_t>(1u << prng_.below(8)); break;
      case 2: one.key.bytes[prng_.below(64)] ^= static_cast<std::uint8_t>(1u << prng_.below(8)); break;
      case 3: put(U256(prng_.below(3))); break;
      case 4: (void)(prng_.chance(1, 2) ? subtract_from(edge, U256(prng_.below(3))) : add_to(edge, U256(prng_.below(3)))), put(edge); break;
      default: one.r_and_s.resize(prng_.below(100)); break;
    }
    return one;
  }

  Prng prng_{11};
};

TEST_F(P256Verification, HoldsForWhatOpensslSigned) {
  for (std::size_t size : {0u, 1u, 7u, 8u, 9u, 13u, 64u, 65u, 130u}) {
    std::vector<Signed> batch(size);
    for (Signed& one : batch) one = good();
    for (const Lanes lanes : {Lanes::if_able, Lanes::none}) EXPECT_EQ(verify_all(batch, lanes), std::vector<bool>(size, true)) << size;
  }
}

TEST_F(P256Verification, SaysTheSameOnBothPathsOfMutatedSignatures) {
  std::vector<Signed> originals(64);
  for (Signed& one : originals) one = good();
  std::size_t right = 0;
  for (std::size_t count = 0; count < lanes::drawn_count() && !HasFailure();) {
    std::vector<Signed> batch(1 + prng_.below(80));
    for (Signed& one : batch) {
      one = originals[prng_.below(originals.size())];
      if (prng_.chance(1, 2)) one = mutated(one);
    }
    const auto by_lanes = verify_all(batch, Lanes::if_able);
    ASSERT_EQ(by_lanes, verify_all(batch, Lanes::none));
    right += static_cast<std::size_t>(std::ranges::count(by_lanes, true));
    count += batch.size();
    originals[prng_.below(originals.size())] = good();
  }
  EXPECT_GT(right, lanes::drawn_count() / 3);
  EXPECT_LT(right, lanes::drawn_count() * 2 / 3);
}

// A key of a known secret, whose signatures are made so that their check computes chosen multiples of G and of the key.
class ChosenFactors {
 public:
  explicit ChosenFactors(const U256& secret) : secret_(secret), key_(times_generator(secret)) {}

  // Where the sum is at infinity the signature has r = 1, and is wrong.
  Signed sign(const U256& of_generator, const U256& of_key) const {
    const U256 r = x_of(of_generator, of_key);
    const Number inverse(BN_mod_inverse(nullptr, number_of(of_key).get(), order_.get(), context_.get()));
    const U256 s = modulo(BN_mod_mul, r, words_of(inverse));
    Bytes r_and_s = to_bytes(r.to_be());
    append(r_and_s, s.to_be());
    return {key_, modulo(BN_mod_mul, of_generator, s).to_be(), r_and_s};
  }
  bool has_table() const {
    const U256 a = U256::from_be(BytesView(key_).first(32)), b = U256::from_be(BytesView(key_).last(32));
    return lanes::has_x_by_table(key_, a, b, x_of(a, b), lanes::engines().front());
  }
  bool has_combs() const {
    const U256 a(0x123456789abcdef), b(0xfedcba987654321);
    const std::vector sums(lanes::kP256TogetherMin, lanes::P256Sum{key_, a, b, x_of(a, b)});
    return lanes::have_x_together(sums, lanes::engines().front()).front();
  }
  U256 times_secret(const U256& factor) const { return modulo(BN_mod_mul, factor, secret_); }
  U256 negated(const U256& number) const { return modulo(BN_mod_sub, U256(0), number); }

 private:
  using Number = OpensslHandle<BIGNUM, BN_free>;

  static Number number_of(const U256& value) { return Number(BN_bin2bn(value.to_be().bytes.data(), 32, nullptr)); }
  static U256 words_of(const Number& number) {
    Hash bytes;
    BN_bn2binpad(number.get(), bytes.bytes.data(), 32);
    return U256::from_be(bytes);
  }
  U256 modulo(decltype(&BN_mod_mul) operation, const U256& a, const U256& b) const {
    const Number out(BN_new());
    operation(out.get(), number_of(a).get(), number_of(b).get(), order_.get(), context_.get());
    return words_of(out);
  }
  PublicKey times_generator(const U256& factor) const {
    const OpensslHandle<EC_POINT, EC_POINT_free> point(EC_POINT_new(group_.get()));
    std::uint8_t encoded[65] = {};
    EC_POINT_mul(group_.get(), point.get(), number_of(factor).get(), nullptr, nullptr, context_.get());
    EC_POINT_point2oct(group_.get(), point.get(), POINT_CONVERSION_UNCOMPRESSED, encoded, 65, context_.get());
    return PublicKey::of(BytesView(encoded).subspan(1));
  }
  U256 x_of(const U256& of_generator, const U256& of_key) const {
    const U256 sum = modulo(BN_mod_add, of_generator, times_secret(of_key));
    return sum.is_zero() ? U256(1) : U256::from_be(BytesView(times_generator(sum)).first(32));
  }

  const OpensslHandle<EC_GROUP, EC_GROUP_free> group_{EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1)};
  const OpensslHandle<BN_CTX, BN_CTX_free> context_{BN_CTX_new()};
  const Number order_ = number_of(kOrder);
  const U256 secret_;
  const PublicKey key_;
};

// With G, 2 G, 32 G or -G as the key, entries of the two tables meet in a sum.
TEST_F(P256Verification, SaysTheSameBeforeAndAfterAKeyHasItsTable) {
  if (lanes::engines().empty()) GTEST_SKIP() << "this CPU lacks the required SIMD instructions";
  const U256 last = ChosenFactors(U256(1)).negated(U256(1));
  for (const U256& secret : {U256(1), U256(2), U256(32), last, number()}) {
    const ChosenFactors key(secret);
    std::vector<Signed> batch;
    std::vector<bool> expected;
    for (const U256& of_key : {U256(1), U256(16), U256(17), U256(32), last, number(), number(), number()}) {
      const U256 same = key.times_secret(of_key), opposite = key.negated(same);
      for (const U256& of_generator : {U256(0), U256(1), last, of_key, same, opposite, number()}) {
        const Signed one = key.sign(of_generator, of_key);
        batch.push_back(one), expected.push_back(of_generator != opposite);
        batch.push_back(mutated(one)), expected.push_back(verify_all({&batch.back(), 1}, Lanes::none)[0]);
      }
    }
    ASSERT_EQ(verify_all(batch, Lanes::none), expected);
    ASSERT_FALSE(key.has_table());
    EXPECT_EQ(verify_all(batch, Lanes::if_able), expected);
    for (int round = 0; round < 200 && !key.has_table(); ++round) verify_all(batch, Lanes::if_able);  // others give way
    ASSERT_TRUE(key.has_table());
    EXPECT_EQ(verify_all(batch, Lanes::if_able), expected);
    for (std::size_t i = 0; i < batch.size(); ++i)
      EXPECT_EQ(verify_all({&batch[i], 1}, Lanes::if_able)[0], expected[i]);
  }
}

TEST_F(P256Verification, ManySignaturesOfFewKeysAreCheckedByTheirCombs) {
  if (lanes::engines().empty()) GTEST_SKIP() << "this CPU lacks the required SIMD instructions";
  prng_ = Prng(12);  // the tables of other tests' keys are still there
  const ChosenFactors keys[] = {ChosenFactors(number()), ChosenFactors(number()), ChosenFactors(number())};
  ASSERT_FALSE(keys[0].has_combs());
  for (const std::size_t size : {90, 16, 17, 64, 65, 150}) {
    std::vector<Signed> batch;
    for (std::size_t i = 0; i < size; ++i) {
      const Signed one = keys[prng_.below(3)].sign(number(), number());
      batch.push_back(prng_.chance(1, 4) ? mutated(one) : one);
    }
    EXPECT_EQ(verify_all(batch, Lanes::if_able), verify_all(batch, Lanes::none)) << size;
    for (const ChosenFactors& key : keys) ASSERT_TRUE(key.has_combs());
  }
}

}  // namespace
}  // namespace hanse::p256
