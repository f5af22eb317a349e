// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Lanes against OpenSSL's curve over whole SM2 signatures. HANSE_SIGNATURES sets how many are drawn of each kind: the long form.
#include "crypto/simd/verify_signers.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "base/prng.hpp"
#include "base/uint256.hpp"
#include "crypto/simd/arithmetic/test_numbers.hpp"

namespace hanse::lanes {
namespace {

const U256 kSm2Order = U256::from_be(*from_hex("fffffffeffffffffffffffffffffffff7203df6b21c6052b53bbf40939d54123"));
const U256 kSm2Prime = U256::from_be(*from_hex("fffffffeffffffffffffffffffffffffffffffff00000000ffffffffffffffff"));

struct Signed {
  Hash digest;
  Bytes signature;
};

class LanesSm2 : public testing::TestWithParam<Engine> {
 protected:
  // Compares a batch with the library, one by one; answers how many the lanes found right themselves.
  std::size_t expect_as_the_library(std::span<const Signed> batch) const {
    std::vector<SignedDigest> views;
    for (const Signed& one : batch) views.push_back({one.digest, one.signature});
    const RecoveredSigners got = verify_signers(views, GetParam());
    EXPECT_EQ(got.keys.size(), batch.size());
    for (std::size_t i = 0; i < batch.size(); ++i) {
      const auto wanted = recover(Suite::sm, batch[i].digest, batch[i].signature);
      const auto& key = got.keys[i];
      EXPECT_TRUE(key.has_value() == wanted.has_value() && (wanted ? *key == *wanted : key.error().text == wanted.error().text))
          << "digest " << to_hex(batch[i].digest) << " signature " << to_hex(batch[i].signature) << " at " << i << " of " << batch.size();
    }
    return got.by_lanes;
  }

  U256 number() {
    U256 out;
    for (auto& limb : out.limbs) limb = prng_.next();
    return out;
  }
  U256 scalar() {                                     // from 1 to 2^255
    U256 out = number();
    out.limbs[3] >>= 1, out.limbs[0] |= 1;
    return out;
  }
  Signed good() {
    const KeyPair key = *KeyPair::from_secret(Suite::sm, SecretKey::of(scalar().to_be()));
    const Hash digest = number().to_be();
    return {digest, sign(key, digest)};
  }
  U256 edge() {
    U256 out = prng_.chance(1, 2) ? kSm2Order : kSm2Prime;
    switch (prng_.below(4)) {
      case 0: return U256(prng_.below(4));
      case 1: (void)subtract_from(out, U256(prng_.below(4))); return out;
      case 2: (void)add_to(out, U256(prng_.below(4))); return out;
      default: return number();
    }
  }
  static void put(Signed& one, std::size_t place, const U256& value) {
    std::ranges::copy(value.to_be().bytes, one.signature.begin() + static_cast<std::ptrdiff_t>(32 * place));
  }
  Signed mutated(Signed one) {
    switch (prng_.below(6)) {
      case 0: one.signature[prng_.below(128)] ^= static_cast<std::uint8_t>(1u << prng_.below(8)); break;
      case 1: one.digest.bytes[prng_.below(32)] ^= static_cast<std::uint8_t>(1u << prng_.below(8)); break;
      case 2: put(one, prng_.below(4), edge()); break;
      case 3: {                                       // r + s = n
        U256 rest = kSm2Order;
        (void)subtract_from(rest, U256::from_be(BytesView(one.signature).first(32)));
        put(one, 1, rest);
        break;
      }
      case 4: {                                       // the opposite key
        U256 rest = kSm2Prime;
        (void)subtract_from(rest, U256::from_be(BytesView(one.signature).subspan(96)));
        put(one, 3, rest);
        break;
      }
      default: one.signature.resize(prng_.below(200)); break;
    }
    return one;
  }

  Prng prng_{9};
};
INSTANTIATE_TEST_SUITE_P(, LanesSm2, testing::ValuesIn(engines()), name_of);
GTEST_ALLOW_UNINSTANTIATED_PARAMETERIZED_TEST(LanesSm2);  // a CPU may have no engine

TEST_P(LanesSm2, FindSignaturesRightInBatchesOfEverySize) {
  for (std::size_t size : {1u, 2u, 7u, 8u, 9u, 10u, 63u, 64u, 65u, 66u, 130u}) {
    std::vector<Signed> batch(size);
    for (Signed& one : batch) one = good();
    EXPECT_EQ(expect_as_the_library(batch), size - (size % 8 < GetParam().verified_min ? size % 8 : 0)) << size;
  }
}

TEST_P(LanesSm2, OfMutatedSignaturesSayWhatTheLibrarySays) {
  std::vector<Signed> originals(64);
  for (Signed& one : originals) one = good();
  std::size_t by_lanes = 0;
  for (std::size_t count = 0; count < drawn_count() && !HasFailure();) {
    std::vector<Signed> batch(1 + prng_.below(80));
    for (Signed& one : batch) {
      one = originals[prng_.below(originals.size())];
      if (prng_.chance(1, 2)) one = mutated(one);
    }
    by_lanes += expect_as_the_library(batch);
    count += batch.size();
    originals[prng_.below(originals.size())] = good();
  }
  EXPECT_GT(by_lanes, drawn_count() / 3);
}

// Keys that are small multiples of G, with small factors: on the way to the sum equal and opposite points meet, and it may
// end at infinity. The digest cannot be chosen for them, so none of these holds; but the sum for n - k times a key does.
TEST_P(LanesSm2, WhereEqualAndOppositePointsMeetSayWhatTheLibrarySays) {
  // Other tests also sign with these keys. Two generations of new signers evict the tables that they left.
  static std::uint64_t other_secret = 1u << 20;
  for (int round = 0; round < 32; ++round) {
    std::vector<Bytes> signatures(64);
    std::vector<SignedDigest> views;
    for (Bytes& signature : signatures) {
      signature = sign(*KeyPair::from_secret(Suite::sm, U256(++other_secret).to_be()), Hash());
      views.push_back({Hash(), signature});
    }
    verify_signers(views, GetParam());
  }
  std::vector<Signed> batch;
  for (std::uint64_t secret : {1, 2, 3, 16, 17, 512})
    for (std::uint64_t s : {1, 2, 15, 16, 17, 32, 511, 513})
      for (std::uint64_t t : {1, 2, 15, 16, 17, 31}) {
        const KeyPair key = *KeyPair::from_secret(Suite::sm, SecretKey::of(U256(secret).to_be()));
        U256 r = kSm2Order;                           // t - s modulo n
        if (t > s) r = U256(t - s);
        else (void)subtract_from(r, U256(s - t));
        batch.push_back({Hash{}, Bytes(64)});
        put(batch.back(), 0, r), put(batch.back(), 1, U256(s));
        append(batch.back().signature, key.public_key);
      }
  for (std::uint64_t secret : {1, 2, 3, 16, 17, 512}) {
    const KeyPair key = *KeyPair::from_secret(Suite::sm, SecretKey::of(U256(secret).to_be()));
    for (int i = 0; i < 8; ++i) {
      const Hash digest = number().to_be();
      batch.push_back({digest, sign(key, digest)});
    }
  }
  EXPECT_EQ(expect_as_the_library(batch), 48u);
  EXPECT_EQ(expect_as_the_library(batch), 48u);       // now by tables of these keys
}

}  // namespace
}  // namespace hanse::lanes
