// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/verify_signers.hpp"

#include "crypto/simd/arithmetic/curves.hpp"
#include "crypto/simd/arithmetic/scalars.hpp"
#include "crypto/simd/batch/hinted_batch.hpp"
#include "crypto/simd/chunks.hpp"
#include "crypto/simd/hash_each.hpp"
#include "crypto/simd/repeat_signers.hpp"
#include "crypto/sm2.hpp"

namespace hanse::lanes {
namespace {

constexpr std::size_t kSignatureSize = 128;           // r, s, x and y of the key

const U256 kOrder = number_of(Sm2::kOrder);
const U256 kPrime = number_of(Sm2::kPrime);

// Of numbers below n; of any e, because 2^256 < 2 n.
U256 sum(U256 a, const U256& b) {
  const bool fits = add_to(a, b);
  if (!fits || a >= kOrder) (void)subtract_from(a, kOrder);
  return a;
}
U256 difference(U256 a, const U256& b) {
  if (!subtract_from(a, b)) (void)add_to(a, kOrder);
  return a;
}

struct Equation {
  std::size_t index;                                  // of the signature
  Sm2Equation own;
  U256 key_x, key_y;
  RepeatSigners<PublicKey>::SignerPtr known;          // the key, if it signs again and again
};

// e = SM3(Z || digest) of each, with Z = SM3(prefix || key).
std::vector<Hash> hashes_to_sign(std::span<const Equation> equations, std::span<const SignedDigest> signatures, const Engine& engine) {
  static const Bytes prefix = sm2::identity_prefix();
  std::vector<Hash> hashes(equations.size());
  std::vector<BytesView> messages(equations.size());
  const auto hash_parts = [&](std::size_t size, auto&& parts_of) {
    Bytes all;
    all.reserve(size * equations.size());
    for (std::size_t i = 0; i < equations.size(); ++i) {
      const auto [first, second] = parts_of(i);
      append(all, first), append(all, second);
    }
    for (std::size_t i = 0; i < equations.size(); ++i) messages[i] = BytesView(all).subspan(i * size, size);
    sm3_each(messages, hashes, engine);
  };
  hash_parts(prefix.size() + PublicKey::kSize, [&](std::size_t i) { return std::pair(BytesView(prefix), signatures[equations[i].index].signature.subspan(64)); });
  hash_parts(2 * Hash::kSize, [&](std::size_t i) { return std::pair(BytesView(hashes[i]), BytesView(signatures[equations[i].index].digest)); });
  return hashes;
}

// All of a chunk have known keys, or none has.
void verify_chunk(std::span<const Equation> equations, std::span<const SignedDigest> signatures, const Engine& engine,
                  bool wants_y, RecoveredSigners& out) {
  const auto hashes = hashes_to_sign(equations, signatures, engine);
  VerifyEight eights[kEightsMax] = {};
  eights[0].wants_y = wants_y;
  for (std::size_t i = 0; i < equations.size(); ++i) {
    const Equation& one = equations[i];
    VerifyEight& eight = eights[i / kLanes];
    const std::size_t lane = i % kLanes;
    put(eight.key_x, lane, one.key_x), put(eight.key_y, lane, one.key_y);
    put(eight.x, lane, one.own.x(hashes[i]));
    put(eight.factors.number[Factors::kOfG], lane, one.own.s);
    put(eight.factors.number[Factors::kOfP], lane, one.own.times_key());
    eight.in_use = static_cast<std::uint8_t>(eight.in_use | 1u << lane);
  }
  const std::size_t eight_count = (equations.size() + kLanes - 1) / kLanes;
  if (equations.front().known)
    engine.verify_again(Group::sm2, eights, eight_count, tables_of(equations).data(),
                        generator_combs(Group::sm2, engine));
  else engine.verify_sm2(eights, eight_count, generator_table(Group::sm2, engine));
  for (std::size_t i = 0; i < equations.size(); ++i) {
    if ((eights[i / kLanes].good >> (i % kLanes) & 1) == 0) continue;
    out.keys[equations[i].index] = PublicKey::of(signatures[equations[i].index].signature.subspan(64));
    if (wants_y) out.point_y[equations[i].index] = number_in(eights[i / kLanes].y, i % kLanes);
    ++out.by_lanes;
  }
}

// A hint supplies the y of the point whose x the signature determines.
void try_hinted_points(std::span<Equation> equations, std::span<const SignedDigest> signatures, const Engine& engine,
                       HintedBatch& batch, RecoveredSigners& out) {
  const std::span<const Equation> hinted =
      std::ranges::partition(equations, [&](const Equation& one) { return !batch.offered(one.index); });
  if (hinted.size() < batch.size_min()) return;
  const auto hashes = hashes_to_sign(hinted, signatures, engine);
  for (std::size_t i = 0; i < hinted.size(); ++i) {
    const Equation& one = hinted[i];
    const CurvePoint point{one.own.x(hashes[i]), U256::from_be(batch.offered(one.index)->y)};
    batch.add(one.index, {point, {one.key_x, one.key_y}, one.own.s, one.own.times_key()});
  }
  batch.verify(out);
}

}  // namespace

std::optional<Sm2Equation> Sm2Equation::of(BytesView r_and_s) {
  const Sm2Equation one{U256::from_be(r_and_s.first(32)), U256::from_be(r_and_s.last(32))};
  if (one.r.is_zero() || one.s.is_zero() || one.r >= kOrder || one.s >= kOrder || one.times_key().is_zero()) return std::nullopt;
  return one;
}
U256 Sm2Equation::times_key() const { return sum(r, s); }
U256 Sm2Equation::x(const Hash& e) const { return difference(r, sum(U256::from_be(e), U256(0))); }

RecoveredSigners verify_signers(std::span<const SignedDigest> signatures, const Engine& engine,
                                std::span<HintSlot> hints) {
  static RepeatSigners<PublicKey> repeat(Group::sm2);
  RecoveredSigners out;
  out.keys.resize(signatures.size(), fail(Code::bad_signature, "unchecked"));
  out.point_y.resize(signatures.size());
  HintedBatch batch(Group::sm2, signatures, hints, engine);
  std::vector<Equation> equations;
  equations.reserve(signatures.size());
  std::vector<std::optional<PublicKey>> names(signatures.size());
  for (std::size_t i = 0; i < signatures.size(); ++i)
    if (const BytesView wire = signatures[i].signature; wire.size() == kSignatureSize && !batch.skips_table(i))
      names[i] = PublicKey::of(wire.subspan(64));
  auto known = repeat.find_all(names);
  for (std::size_t i = 0; i < signatures.size(); ++i) {
    const BytesView wire = signatures[i].signature;
    if (wire.size() != kSignatureSize) continue;
    const auto own = Sm2Equation::of(wire.first(64));
    const U256 key_x = U256::from_be(wire.subspan(64, 32)), key_y = U256::from_be(wire.subspan(96, 32));
    if (own && key_x < kPrime && key_y < kPrime) equations.push_back({i, *own, key_x, key_y, std::move(known[i])});
  }
  const auto firsts = std::ranges::partition(equations, [](const Equation& one) { return one.known != nullptr; });
  try_hinted_points(firsts, signatures, engine, batch, out);
  const auto unchecked =
      std::ranges::partition(firsts, [&](const Equation& one) { return out.keys[one.index].has_value(); });
  const bool wants_y = std::ranges::any_of(equations, [&](const Equation& one) { return batch.needs_y(one.index); });
  const auto verify = [&](std::span<const Equation> chunk) { verify_chunk(chunk, signatures, engine, wants_y, out); };
  in_chunks(std::span<const Equation>(equations.begin(), firsts.begin()), 1, verify);
  in_chunks(std::span<const Equation>(unchecked), wants_y ? 1 : engine.verified_min, verify);
  std::vector<RepeatSigners<PublicKey>::Named> counted;
  for (const Equation& one : firsts)
    if (const auto& key = out.keys[one.index]; key && names[one.index]) counted.push_back({*key, *key});
  repeat.count(counted, engine);
  for (std::size_t i = 0; i < signatures.size(); ++i)
    if (!out.keys[i]) out.keys[i] = sm2::recover(signatures[i].digest, signatures[i].signature);
  batch.finish(out);
  return out;
}

}  // namespace hanse::lanes
