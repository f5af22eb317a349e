// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/batch/claims.hpp"

#include <openssl/rand.h>

#include <algorithm>

#include "base/check.hpp"
#include "crypto/simd/arithmetic/scalars.hpp"

namespace hanse::lanes {
namespace {

// On secp256k1, the endomorphism turns a multiple into two whose factors are as short as the coefficients.
void append_multiple(Group group, const CurvePoint& point, const U256& factor, std::vector<Multiple>& multiples) {
  if (group != Group::secp256k1) {
    multiples.push_back({point, factor});
    return;
  }
  const Modulus& field = SerialCurve::of(group).field;
  static const U256 beta = field.to_montgomery(number_of(kBeta));
  const CurvePoint points[2] = {point, {field.multiply(point.x, beta), point.y}};
  const Split halves = split(factor);
  for (int i = 0; i < 2; ++i) {
    const Split::Part& half = halves.part[i];
    multiples.push_back({points[i], number_of({{half.low, half.high}}), half.negative});
  }
}

}  // namespace

std::vector<U256> draw_coefficients(std::size_t count) {
  constexpr std::size_t kBytesEach = 16;
  Bytes random(count * kBytesEach);
  CHECK(RAND_priv_bytes(random.data(), static_cast<int>(random.size())) == 1);
  std::vector<U256> coefficients(count);
  for (std::size_t i = 0; i < count; ++i)
    coefficients[i] = U256::from_be(BytesView(random).subspan(i * kBytesEach, kBytesEach));
  return coefficients;
}

bool verify_claims(Group group, std::span<const Claim> claims, const Engine& engine) {
  const SerialCurve& curve = SerialCurve::of(group);
  const Modulus& order = curve.order;
  std::vector<const Claim*> by_key(claims.size());  // The claims of one key share a multiple of it.
  std::ranges::transform(claims, by_key.begin(), [](const Claim& claim) { return &claim; });
  std::ranges::sort(by_key, {}, &Claim::key);
  const std::vector<U256> coefficients = draw_coefficients(claims.size());
  std::vector<Multiple> multiples;
  multiples.reserve(3 * claims.size() + 2);
  U256 of_generator;
  U256 of_key;
  for (std::size_t i = 0; i < by_key.size(); ++i) {
    const Claim& claim = *by_key[i];
    if (!curve.contains(claim.point)) return false;
    multiples.push_back({claim.point, coefficients[i], true});
    const U256 coefficient = order.to_montgomery(coefficients[i]);
    of_generator = order.add(of_generator, order.multiply(claim.of_generator, coefficient));
    of_key = order.add(of_key, order.multiply(claim.of_key, coefficient));
    if (i + 1 < by_key.size() && by_key[i + 1]->key == claim.key) continue;
    if (!curve.contains(claim.key)) return false;
    append_multiple(group, claim.key, of_key, multiples);
    of_key = 0;
  }
  append_multiple(group, curve.generator, of_generator, multiples);
  return is_sum_infinite(group, multiples, engine);
}

}  // namespace hanse::lanes
