// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Hinted signatures for tests and fuzz targets. Keys and nonces are points with known logarithms, so a signature costs
// a few modular operations and can be wrong by a chosen point.
#pragma once

#include "crypto/simd/arithmetic/scalars.hpp"
#include "crypto/simd/batch/hinted_batch.hpp"
#include "crypto/simd/verify_signers.hpp"
#include "crypto/sm2.hpp"

namespace hanse::lanes {

// With this many signatures of up to 40 keys, no engine uses the tables of frequent signers.
inline constexpr std::size_t kLargeBatchMin = 256;

struct KnownMultiple {
  U256 factor;
  CurvePoint point;  // factor G
};

struct HintedSignature {
  Hash digest;
  Bytes signature;
  std::optional<SignatureHint> hint;
  bool low_s_only = false;
  std::optional<Address> named_signer;
};

struct HintedResults {
  std::vector<Result<PublicKey>> keys;
  std::vector<HintSlot> slots;
};

struct TestSigner {
  Suite suite;
  Group group = suite == Suite::standard ? Group::secp256k1 : Group::sm2;
  const SerialCurve& curve = SerialCurve::of(group);
  const Modulus& n = curve.order;

  U256 times(const U256& a, const U256& b) const { return n.multiply(a, n.to_montgomery(b)); }
  U256 reduce(const U256& a) const { return times(a, 1); }
  U256 divide(const U256& a, const U256& b) const { return quotient(a, b, n.value()); }

  // The library computes the point.
  KnownMultiple multiple(const U256& factor) const {
    return {factor, point_of_key(KeyPair::from_secret(suite, factor.to_be()).value().public_key)};
  }
  KnownMultiple negate(const KnownMultiple& one) const {
    return {n.subtract(0, one.factor), {one.point.x, curve.field.subtract(0, one.point.y)}};
  }

  // The verification equation of the result is wrong by error G.
  HintedSignature sign(const KnownMultiple& key, const KnownMultiple& nonce, const Hash& digest,
                       const U256& error = 0) const {
    const PublicKey public_key = key_of_point(key.point);
    const U256 k = n.add(nonce.factor, error);
    HintedSignature out{digest, {}, SignatureHint{nonce.point.y.to_be()}};
    if (suite == Suite::standard) {
      const U256& r = nonce.point.x;
      append(out.signature, r.to_be());
      append(out.signature, divide(n.add(reduce(U256::from_be(digest)), times(r, key.factor)), k).to_be());
      out.signature.push_back(nonce.point.y.limbs[0] & 1);
      out.hint->key = public_key;
      return out;
    }
    const Hash identity = Hasher(suite).update(sm2::identity_prefix()).update(public_key).finish();
    const Hash e = Hasher(suite).update(identity).update(digest).finish();
    const U256 r = n.add(reduce(U256::from_be(e)), reduce(nonce.point.x));
    append(out.signature, r.to_be());
    append(out.signature, divide(n.subtract(k, times(r, key.factor)), n.add(key.factor, 1)).to_be());
    append(out.signature, public_key);
    return out;
  }

  HintedResults check(std::span<const HintedSignature> batch, const Engine& engine, bool wants_hints = false) const {
    std::vector<SignedDigest> views;
    HintedResults out;
    for (const HintedSignature& one : batch) {
      views.push_back({one.digest, one.signature, one.low_s_only, one.named_signer});
      out.slots.push_back({one.hint ? &*one.hint : nullptr, wants_hints});
    }
    out.keys = (suite == Suite::standard ? recover_signers : verify_signers)(views, engine, out.slots).keys;
    return out;
  }
};

inline bool is_same_result(const Result<PublicKey>& a, const Result<PublicKey>& b) {
  if (a.has_value() != b.has_value()) return false;
  return a ? *a == *b : a.error().code == b.error().code && a.error().text == b.error().text;
}

}  // namespace hanse::lanes
