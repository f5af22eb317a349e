// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/privacy/vrf_prover.hpp"

#include "computing/privacy/ristretto.hpp"

namespace hanse::privacy::vrf {
namespace {

Bytes joined(std::initializer_list<BytesView> parts) {
  Bytes all;
  for (const BytesView part : parts) append(all, part);
  return all;
}

}  // namespace

Bytes public_key(BytesView secret) {
  return to_bytes((ristretto::hash_to_scalar(secret) * ristretto::generator()).encoding);
}

Bytes prove(BytesView secret, BytesView input, const RandomSource& random) {
  const Bytes key = public_key(secret);
  const ristretto::Scalar x = ristretto::hash_to_scalar(secret), nonce = ristretto::random_scalar(random);
  const ristretto::Element hashed = ristretto::hash_to_element(joined({key, input})), gamma = x * hashed;
  const ristretto::Scalar c = ristretto::hash_to_scalar(
      joined({key, input, key, gamma.encoding, (nonce * ristretto::generator()).encoding, (nonce * hashed).encoding}));
  return joined({gamma.encoding, c.encoding, (nonce - c * x).encoding});
}

}  // namespace hanse::privacy::vrf
