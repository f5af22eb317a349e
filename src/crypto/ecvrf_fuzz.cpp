// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "crypto/ecvrf.hpp"

namespace hanse::ecvrf {
namespace {

// The input is laid over a good proof. Whatever is still accepted has the same value.
FUZZ_TARGET(ecvrf_proof, .fixed = 1u << 20) {
  for (const Suite suite : {Suite::standard, Suite::sm}) {
    const KeyPair key = *KeyPair::from_secret(suite, SecretKey{{1}});
    const Bytes message{1}, good = prove(curve_of(suite), key.secret, message);
    Bytes proof = to_bytes(input);
    for (std::size_t i = 0; i < proof.size() && i < good.size(); ++i) proof[i] ^= good[i];
    const auto value = verify(curve_of(suite), key.public_key, message, proof);
    CHECK(value ? value == verify(curve_of(suite), key.public_key, message, good) : proof != good);
  }
}

}  // namespace
}  // namespace hanse::ecvrf
