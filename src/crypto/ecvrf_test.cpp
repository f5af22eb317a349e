// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/ecvrf.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"

namespace hanse::ecvrf {
namespace {

// RFC 9381, examples 10 and 11.
TEST(Ecvrf, GivesTheProofsAndValuesOfTheRfc) {
  const auto secret = *fixed_from_hex<32>("c9afa9d845ba75166b5c215767b1d6934e50c3db36e89b127b8a622b120f6721");
  const auto key = *fixed_from_hex<64>(
      "60fed4ba255a9d31c961eb74c6356d68c049b8923b61fa6ce669622e60f29fb6"
      "7903fe1008b8bc99a41ae9e95628bc64f2f1b20c2d7e9f5177a3c294d4462299");
  const auto expect = [&](std::string_view input, std::string_view proof, std::string_view value) {
    EXPECT_EQ(to_hex(prove(Curve::p256, secret, as_bytes(input))), proof);
    EXPECT_EQ(verify(Curve::p256, key, as_bytes(input), *from_hex(proof)), *fixed_from_hex<32>(value));
  };
  expect("sample",
         "035b5c726e8c0e2c488a107c600578ee75cb702343c153cb1eb8dec77f4b5071b4a53f0a46f018bc2c"
         "56e58d383f2305e0975972c26feea0eb122fe7893c15af376b33edf7de17c6ea056d4d82de6bc02f",
         "a3ad7b0ef73d8fc6655053ea22f9bede8c743f08bbed3d38821f0e16474b505e");
  expect("test",
         "034dac60aba508ba0c01aa9be80377ebd7562c4a52d74722e0abae7dc3080ddb56c19e067b15a8a817"
         "4905b13617804534214f935b94c2287f797e393eb0816969d864f37625b443f30f1a5a33f2b3c854",
         "a284f94ceec2ff4b3794629da7cbafa49121972671b466cab4ce170aa365f26d");
}

TEST(Ecvrf, AProofHoldsForOneKeyAndInputWithEveryByteRight) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    const Curve curve = curve_of(suite);
    const KeyPair key = *KeyPair::from_secret(suite, SecretKey{{1}});
    const Bytes input{1, 2, 3}, proof = prove(curve, key.secret, input);
    EXPECT_TRUE(verify(curve, key.public_key, input, proof));
    EXPECT_FALSE(verify(curve, key.public_key, Bytes{1, 2}, proof));
    EXPECT_FALSE(verify(curve, KeyPair::from_secret(suite, SecretKey{{2}})->public_key, input, proof));
    EXPECT_FALSE(verify(curve, PublicKey{}, input, proof));
    for (std::size_t i = 0; i < proof.size(); ++i) {
      Bytes wrong = proof;
      wrong[i] ^= 1;
      EXPECT_FALSE(verify(curve, key.public_key, input, wrong)) << i;
      EXPECT_FALSE(verify(curve, key.public_key, input, BytesView(proof).first(i))) << i;
    }
    for (const std::uint8_t filler : Bytes{0, 0xff}) {  // points at infinity; a scalar above the order
      Bytes wrong = to_bytes(BytesView(proof).first(33));
      wrong.resize(kProofSize, filler);
      EXPECT_FALSE(verify(curve, key.public_key, input, wrong));
    }
  }
}

}  // namespace
}  // namespace hanse::ecvrf
