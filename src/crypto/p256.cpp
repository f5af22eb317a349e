// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/p256.hpp"

#include <openssl/bn.h>
#include <openssl/ec.h>
#include <openssl/obj_mac.h>

#include "base/check.hpp"
#include "crypto/openssl_handle.hpp"
#include "crypto/simd/arithmetic/curves.hpp"
#include "crypto/simd/arithmetic/scalars.hpp"
#include "crypto/simd/chunks.hpp"
#include "crypto/simd/known_p256.hpp"
#include "crypto/simd/repeat_p256.hpp"

namespace hanse::p256 {
namespace {

using Number = OpensslHandle<BIGNUM, BN_free>;
using Point = OpensslHandle<EC_POINT, EC_POINT_free>;
using Wide = unsigned __int128;

constexpr lanes::Words256 kOrder = lanes::P256::kOrder;

U256 curve_order() { return lanes::number_of(kOrder); }

// a b / 2^256 modulo n (Montgomery's product), where b is below n. Of public numbers only.
U256 product(const U256& a, const U256& b) {
  constexpr std::uint64_t kMinusInverse = 0xccd1c8aaee00bc4f;  // of n, modulo 2^64
  static_assert(kOrder.word[0] * kMinusInverse == ~std::uint64_t{0});
  std::array<std::uint64_t, 9> sum{};
  const auto add = [&sum](std::size_t at, std::uint64_t factor, const std::uint64_t(&words)[4]) {
    Wide carry = 0;
    for (std::size_t i = 0; at + i < sum.size(); ++i, carry >>= 64) {
      carry += (i < 4 ? static_cast<Wide>(factor) * words[i] : 0) + sum[at + i];
      sum[at + i] = static_cast<std::uint64_t>(carry);
    }
  };
  for (std::size_t i = 0; i < 4; ++i) add(i, a.limbs[i], b.limbs), add(i, sum[i] * kMinusInverse, kOrder.word);
  U256 out;
  std::ranges::copy(std::span(sum).subspan(4, 4), out.limbs);
  if (sum[8] != 0 || out >= curve_order()) std::ignore = subtract_from(out, curve_order());
  return out;
}

struct Equation {     // of_generator G + of_key key has x = r modulo n
  std::size_t index;  // of the signature
  U256 r, s, of_generator, of_key;
};

// Those whose r and s are from 1 to n - 1, with all inverses by one (Montgomery's trick).
std::vector<Equation> equations_of(std::span<const Signature> signatures) {
  std::vector<Equation> out;
  U256 all = 1;
  for (std::size_t i = 0; i < signatures.size(); ++i) {
    const BytesView wire = signatures[i].r_and_s;
    if (wire.size() != 64) continue;
    const U256 r = U256::from_be(wire.first(32)), s = U256::from_be(wire.last(32));
    if (r.is_zero() || s.is_zero() || r >= curve_order() || s >= curve_order()) continue;
    out.push_back({i, r, s, {}, std::exchange(all, product(all, s))});
  }
  if (out.empty()) return out;
  U256 radix;  // 2^256 modulo n, by which each inverse is too large, so that a product with it is plain
  std::ignore = subtract_from(radix, curve_order());
  all = lanes::quotient(radix, all, curve_order());
  for (auto one = out.rbegin(); one != out.rend(); ++one) {
    const U256 inverse = product(all, one->of_key);
    all = product(all, one->s);
    one->of_generator = product(U256::from_be(signatures[one->index].digest), inverse);
    one->of_key = product(one->r, inverse);
  }
  return out;
}

Number number_of(const U256& words) {
  Number out(BN_bin2bn(words.to_be().bytes.data(), Hash::kSize, nullptr));
  CHECK(out != nullptr);
  return out;
}

bool holds_by_openssl(const Equation& one, const PublicKey& key) {
  thread_local const OpensslHandle<EC_GROUP, EC_GROUP_free> kGroup(EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1));
  const EC_GROUP* const group = kGroup.get();
  const OpensslHandle<BN_CTX, BN_CTX_free> context(BN_CTX_new());
  const Point sum(EC_POINT_new(group)), point(EC_POINT_new(group));
  const Number x(BN_new());
  CHECK(context && sum && point && x);
  std::array<std::uint8_t, 65> encoded{0x04};
  std::ranges::copy(key.bytes, encoded.begin() + 1);
  if (EC_POINT_oct2point(group, point.get(), encoded.data(), encoded.size(), context.get()) != 1) return false;
  CHECK(EC_POINT_mul(group, sum.get(), number_of(one.of_generator).get(), point.get(), number_of(one.of_key).get(),
                     context.get()) == 1);
  if (EC_POINT_is_at_infinity(group, sum.get()) == 1) return false;
  CHECK(EC_POINT_get_affine_coordinates(group, sum.get(), x.get(), nullptr, context.get()) == 1);
  CHECK(BN_nnmod(x.get(), x.get(), EC_GROUP_get0_order(group), context.get()) == 1);
  return BN_cmp(x.get(), number_of(one.r).get()) == 0;
}

// An x that is r + n, below p, is left to OpenSSL: one in 2^32 of those that can have it.
void verify_by_lanes(std::span<const Equation> equations, std::span<const Signature> signatures,
                     const lanes::Engine& engine, std::vector<bool>& good) {
  const U256 prime = lanes::number_of(lanes::P256::kPrime);
  lanes::VerifyEight eights[lanes::kEightsMax] = {};
  for (std::size_t i = 0; i < equations.size(); ++i) {
    lanes::VerifyEight& eight = eights[i / lanes::kLanes];
    const std::size_t lane = i % lanes::kLanes;
    const BytesView key = signatures[equations[i].index].key;
    const U256 x = U256::from_be(key.first(32)), y = U256::from_be(key.last(32));
    if (x >= prime || y >= prime) continue;
    lanes::put(eight.key_x, lane, x), lanes::put(eight.key_y, lane, y), lanes::put(eight.x, lane, equations[i].r);
    lanes::put(eight.factors.number[lanes::Factors::kOfG], lane, equations[i].of_generator);
    lanes::put(eight.factors.number[lanes::Factors::kOfP], lane, equations[i].of_key);
    eight.in_use = static_cast<std::uint8_t>(eight.in_use | 1u << lane);
  }
  engine.verify_p256(eights, (equations.size() + lanes::kLanes - 1) / lanes::kLanes, lanes::generator_table(lanes::Group::p256, engine));
  for (std::size_t i = 0; i < equations.size(); ++i)
    if (eights[i / lanes::kLanes].good >> (i % lanes::kLanes) & 1) good[equations[i].index] = true;
}

// Takes those out of `equations` that hold.
void verify_together(std::vector<Equation>& equations, std::span<const Signature> signatures,
                     const lanes::Engine& engine, std::vector<bool>& good) {
  std::vector<lanes::P256Sum> sums;
  sums.reserve(equations.size());
  for (const Equation& one : equations)
    sums.push_back({signatures[one.index].key, one.of_generator, one.of_key, one.r});
  const std::vector<bool> holds = lanes::have_x_together(sums, engine);
  for (std::size_t i = 0; i < equations.size(); ++i) good[equations[i].index] = holds[i];
  std::erase_if(equations, [&](const Equation& one) -> bool { return good[one.index]; });
}

}  // namespace

std::vector<bool> verify_each(std::span<const Signature> signatures, Lanes lanes) {
  std::vector<bool> good(signatures.size());
  auto equations = equations_of(signatures);
  const lanes::Engine* const engine =
      lanes == Lanes::if_able && !lanes::engines().empty() ? &lanes::engines().front() : nullptr;
  const bool are_many = engine && equations.size() >= lanes::kP256TogetherMin;
  if (are_many) verify_together(equations, signatures, *engine, good);
  std::vector<PublicKey> held_alone;
  if (engine) {
    std::erase_if(equations, [&](const Equation& one) -> bool {
      const PublicKey& key = signatures[one.index].key;
      good[one.index] = lanes::has_x_by_table(key, one.of_generator, one.of_key, one.r, *engine);
      if (are_many && good[one.index]) held_alone.push_back(key);
      return good[one.index];
    });
    lanes::in_chunks(std::span<const Equation>(equations), engine->recovered_min,
                     [&](std::span<const Equation> chunk) { verify_by_lanes(chunk, signatures, *engine, good); });
  }
  for (const Equation& one : equations) {
    if (!good[one.index]) good[one.index] = holds_by_openssl(one, signatures[one.index].key);
    if (good[one.index] && engine) lanes::count_p256_signature(signatures[one.index].key, *engine);
    if (good[one.index] && are_many) held_alone.push_back(signatures[one.index].key);
  }
  if (are_many) lanes::count_p256_together(held_alone, *engine);
  return good;
}

}  // namespace hanse::p256
