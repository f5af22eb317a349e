// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/privacy/paillier.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "computing/privacy/kept_cases.hpp"
#include "computing/privacy/seeded_source.hpp"

namespace hanse::privacy::paillier {
namespace {

// The two largest primes below 2^512.
const SecretKey kKey{(BigNumber(1) << 512) - 569, (BigNumber(1) << 512) - 629};

TEST(Paillier, AddsAsAnotherLibraryDoes) {
  for (const auto& [answer, terms] : kept_cases("paillier_raw"))
    EXPECT_EQ(add(from_hex(terms[0]).value(), from_hex(terms[1]).value()).value_or(Bytes()),
              from_hex(answer).value_or(Bytes()));
}

TEST(Paillier, ASumMayBeNegative) {
  const RandomSource random = seeded_source(1);
  const auto of = [&](const BigNumber& value) { return encrypt(kKey.p * kKey.q, value, random); };
  EXPECT_NE(of(5).value(), of(5).value());
  EXPECT_EQ(decrypt(kKey, add(of(5).value(), of(-12).value()).value()).value(), -7);
  const BigNumber most = BigNumber(1) << 512;
  EXPECT_EQ(decrypt(kKey, of(most).value()).value(), most);
  EXPECT_EQ(decrypt(kKey, add(of(most).value(), of(most).value()).value()).value(), BigNumber(2 * most));
  EXPECT_EQ(of(most + 1).error().code, Code::too_large);
}

TEST(Paillier, RefusesWhatIsNoCiphertext) {
  const auto holds = [](const BigNumber& modulus, const BigNumber& value, std::uint16_t size = 128) {
    Bytes bytes;
    append_be(bytes, size);
    append(bytes, to_big_endian(modulus, size));
    append(bytes, to_big_endian(value, std::size_t{2} * size));
    return add(bytes, bytes).has_value();
  };
  const BigNumber n = kKey.p * kKey.q;
  EXPECT_TRUE(holds(n, 2));
  for (const BigNumber& value : std::vector<BigNumber>{0, n, kKey.p, n * n + 2}) EXPECT_FALSE(holds(n, value));
  for (const BigNumber& modulus : std::vector<BigNumber>{0, 3, n + 1}) EXPECT_FALSE(holds(modulus, 1));
  EXPECT_FALSE(holds(n, 2, 256)) << "the key is padded";
  EXPECT_FALSE(holds((BigNumber(1) << 8191) + 1, 2, 1024));
  EXPECT_FALSE(add({}, {}));
}

}  // namespace
}  // namespace hanse::privacy::paillier
