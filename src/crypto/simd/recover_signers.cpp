// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/recover_signers.hpp"

#include "crypto/secp256k1_ecdsa.hpp"
#include "crypto/simd/arithmetic/scalars.hpp"
#include "crypto/simd/batch/hinted_batch.hpp"
#include "crypto/simd/chunks.hpp"
#include "crypto/simd/repeat_signers.hpp"

namespace hanse::lanes {
namespace {

// Equation of a signature that has the right form: key = (s / r) R - (digest / r) G.
struct RecoveryEquation {
  std::size_t index;                                  // of the signature
  U256 r, s;
  bool y_is_odd;                                      // of R, whose x is r
  RepeatSigners<Address>::SignerPtr known;            // who is named, if that is somebody who signs again and again
};
U256 digest_in(const RecoveryEquation& equation, std::span<const SignedDigest> signatures) {
  return reduced(U256::from_be(signatures[equation.index].digest));
}

void put_factor(Factors& factors, std::size_t lane, int first, const U256& number) {
  const Split parts = split(number);
  for (int half = 0; half < 2; ++half) {
    const Split::Part& part = parts.part[half];
    factors.number[first + half][0][lane] = part.low;
    factors.number[first + half][1][lane] = part.high;
    factors.negative[first + half] = static_cast<std::uint8_t>(factors.negative[first + half] | part.negative << lane);
  }
}

void put_equation(RecoverEight& eight, std::size_t lane, const RecoveryEquation& equation, const U256& inverse_of_r,
                  const U256& digest) {
  put(eight.x, lane, equation.r);
  put_factor(eight.factors, lane, Factors::kOfP, product(equation.s, inverse_of_r));
  put_factor(eight.factors, lane, Factors::kOfG, negated(product(digest, inverse_of_r)));
  eight.y_is_odd = static_cast<std::uint8_t>(eight.y_is_odd | equation.y_is_odd << lane);
  eight.in_use = static_cast<std::uint8_t>(eight.in_use | 1u << lane);
}

PublicKey key_of(const std::uint64_t (&words)[8]) {
  PublicKey key;
  for (int i = 0; i < 64; ++i) {
    const int word = i < 32 ? 3 - i / 8 : 11 - i / 8;
    key.bytes[static_cast<std::size_t>(i)] = static_cast<std::uint8_t>(words[word] >> (56 - i % 8 * 8));
  }
  return key;
}

void recover_chunk(std::span<const RecoveryEquation> equations, std::span<const SignedDigest> signatures,
                   const Engine& engine, RecoveredSigners& out) {
  U256 inverses[kChunk];
  for (std::size_t i = 0; i < equations.size(); ++i) inverses[i] = equations[i].r;
  invert_all({inverses, equations.size()});
  RecoverEight eights[kEightsMax] = {};
  for (std::size_t i = 0; i < equations.size(); ++i)
    put_equation(eights[i / kLanes], i % kLanes, equations[i], inverses[i], digest_in(equations[i], signatures));
  engine.recover(eights, (equations.size() + kLanes - 1) / kLanes, generator_table(Group::secp256k1, engine));
  for (std::size_t i = 0; i < equations.size(); ++i) {
    const RecoverEight& eight = eights[i / kLanes];
    if ((eight.good >> (i % kLanes) & 1) == 0) continue;
    out.keys[equations[i].index] = key_of(eight.key[i % kLanes]);
    out.point_y[equations[i].index] = number_in(eight.y, i % kLanes);
    ++out.by_lanes;
  }
}

// The same with a key that may be right: R = (digest / s) G + (r / s) key.
void try_known_signers(std::span<const RecoveryEquation> equations, std::span<const SignedDigest> signatures,
                       const Engine& engine, RecoveredSigners& out) {
  U256 inverses[kChunk];
  for (std::size_t i = 0; i < equations.size(); ++i) inverses[i] = equations[i].s;
  invert_all({inverses, equations.size()});
  VerifyEight eights[kEightsMax] = {};
  for (std::size_t i = 0; i < equations.size(); ++i) {
    const RecoveryEquation& one = equations[i];
    VerifyEight& eight = eights[i / kLanes];
    const std::size_t lane = i % kLanes;
    put(eight.x, lane, one.r);
    put(eight.factors.number[Factors::kOfG], lane, product(digest_in(one, signatures), inverses[i]));
    put(eight.factors.number[Factors::kOfP], lane, product(one.r, inverses[i]));
    eight.y_is_odd = static_cast<std::uint8_t>(eight.y_is_odd | one.y_is_odd << lane);
    eight.in_use = static_cast<std::uint8_t>(eight.in_use | 1u << lane);
  }
  const std::size_t eight_count = (equations.size() + kLanes - 1) / kLanes;
  engine.verify_again(Group::secp256k1, eights, eight_count, tables_of(equations).data(),
                      generator_combs(Group::secp256k1, engine));
  for (std::size_t i = 0; i < equations.size(); ++i) {
    if ((eights[i / kLanes].good >> (i % kLanes) & 1) == 0) continue;
    out.keys[equations[i].index] = equations[i].known->key;
    out.point_y[equations[i].index] = number_in(eights[i / kLanes].y, i % kLanes);
    ++out.by_lanes;
  }
}

// The same equation with the key and R from hints. Only the point that recovery would use may be R: its x is r, and its
// y has the parity of the recovery ID.
void try_hinted_keys(std::span<const RecoveryEquation> equations, std::span<const SignedDigest> signatures,
                     HintedBatch& batch, RecoveredSigners& out) {
  std::vector<U256> inverses;
  for (const RecoveryEquation& one : equations)
    if (batch.offered(one.index)) inverses.push_back(one.s);
  if (inverses.size() < batch.size_min()) return;
  invert_all(inverses);
  for (std::size_t next = 0; const RecoveryEquation& one : equations) {
    const SignatureHint* hint = batch.offered(one.index);
    if (!hint) continue;
    const U256& inverse = inverses[next++];
    const CurvePoint point{one.r, U256::from_be(hint->y)};
    const bool is_odd = (point.y.limbs[0] & 1) != 0;
    if (!hint->key || is_odd != one.y_is_odd) {
      batch.reject(one.index);
      continue;
    }
    batch.add(one.index,
              {point, point_of_key(*hint->key), product(digest_in(one, signatures), inverse), product(one.r, inverse)});
  }
  batch.verify(out);
}

}  // namespace

RecoveredSigners recover_signers(std::span<const SignedDigest> signatures, const Engine& engine,
                                 std::span<HintSlot> hints) {
  static RepeatSigners<Address> repeat(Group::secp256k1);
  RecoveredSigners out;
  out.keys.resize(signatures.size(), fail(Code::bad_signature, "unchecked"));
  out.point_y.resize(signatures.size());
  HintedBatch batch(Group::secp256k1, signatures, hints, engine);
  std::vector<RecoveryEquation> equations;
  equations.reserve(signatures.size());
  std::vector<std::optional<Address>> names(signatures.size());
  for (std::size_t i = 0; i < signatures.size(); ++i)
    if (!batch.skips_table(i)) names[i] = signatures[i].named_signer;
  auto known = repeat.find_all(names);
  for (std::size_t i = 0; i < signatures.size(); ++i) {
    const SignedDigest& one = signatures[i];
    if (!secp256k1::check_form(one.signature, one.low_s_only)) continue;
    RecoveryEquation equation{i, U256::from_be(one.signature.first(32)), U256::from_be(one.signature.subspan(32, 32)),
                              one.signature[64] == 1, nullptr};
    if (equation.r.is_zero() || equation.s.is_zero() || !is_below_order(equation.r) || !is_below_order(equation.s)) continue;
    equation.known = std::move(known[i]);
    equations.push_back(std::move(equation));
  }
  const auto others =
      std::ranges::partition(equations, [](const RecoveryEquation& one) { return one.known != nullptr; });
  const std::size_t known_min = others.empty() ? 1 : engine.recovered_min;  // a few rather fill the lanes of others
  in_chunks(std::span<const RecoveryEquation>(equations.begin(), others.begin()), known_min,
            [&](std::span<const RecoveryEquation> chunk) { try_known_signers(chunk, signatures, engine, out); });
  std::erase_if(equations, [&](const RecoveryEquation& one) {
    return out.keys[one.index].has_value();
  });  // another may have signed
  try_hinted_keys(equations, signatures, batch, out);
  const auto unchecked =
      std::ranges::partition(equations, [&](const RecoveryEquation& one) { return out.keys[one.index].has_value(); });
  in_chunks(std::span<const RecoveryEquation>(unchecked), engine.recovered_min,
            [&](std::span<const RecoveryEquation> chunk) { recover_chunk(chunk, signatures, engine, out); });
  std::vector<RepeatSigners<Address>::Named> counted;
  for (const RecoveryEquation& one : equations)
    if (const auto& name = names[one.index]; name && out.keys[one.index])
      counted.push_back({*name, *out.keys[one.index]});
  repeat.count(counted, engine);
  for (std::size_t i = 0; i < signatures.size(); ++i)
    if (!out.keys[i]) out.keys[i] = secp256k1::recover(signatures[i].digest, signatures[i].signature, signatures[i].low_s_only);
  for (const RecoveryEquation& one : unchecked)
    if (batch.needs_y(one.index) && out.keys[one.index] && !out.point_y[one.index])
      out.point_y[one.index] = SerialCurve::of(Group::secp256k1).find_y(one.r, one.y_is_odd);
  batch.finish(out);
  return out;
}

}  // namespace hanse::lanes
