// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/p256.hpp"

#include <openssl/bn.h>
#include <openssl/ec.h>
#include <openssl/obj_mac.h>

#include "base/check.hpp"
#include "crypto/lanes/chunks.hpp"
#include "crypto/lanes/curves.hpp"
#include "crypto/lanes/known_p256.hpp"
#include "crypto/lanes/scalars.hpp"
#include "crypto/openssl_handle.hpp"

namespace hanse::p256 {
namespace {

using Number = OpensslHandle<BIGNUM, BN_free>;

Number number_of(BytesView bytes) {
  Number out(BN_bin2bn(bytes.data(), static_cast<int>(bytes.size()), nullptr));
  CHECK(out != nullptr);
  return out;
}
U256 words_of(const Number& number) {
  Hash bytes;
  CHECK(BN_bn2binpad(number.get(), bytes.bytes.data(), 32) == 32);
  return U256::from_be(bytes);
}

struct Equation {                                     // (digest / s) G + (r / s) key has x = r modulo n
  std::size_t index;                                  // of the signature
  Number r, s, inverse_of_s;
};

// The curve, and numbers modulo its order.
class Verifier {
 public:
  explicit Verifier(std::span<const Signature> signatures) : signatures_(signatures) {
    CHECK(group_ != nullptr && context_ != nullptr && point_ != nullptr && key_ != nullptr);
    order_ = EC_GROUP_get0_order(group_.get());
  }

  // Those whose r and s are from 1 to n - 1, with all inverses by one (Montgomery's trick).
  std::vector<Equation> equations() const {
    std::vector<Equation> out;
    for (std::size_t i = 0; i < signatures_.size(); ++i) {
      const BytesView wire = signatures_[i].r_and_s;
      if (wire.size() != 64) continue;
      Number r = number_of(wire.first(32)), s = number_of(wire.last(32));
      const auto is_good = [&](const Number& one) { return !BN_is_zero(one.get()) && BN_cmp(one.get(), order_) < 0; };
      if (is_good(r) && is_good(s)) out.push_back({i, std::move(r), std::move(s), Number(BN_new())});
    }
    if (out.empty()) return out;
    Number all = number_of({});
    BN_one(all.get());
    for (Equation& one : out) {
      CHECK(BN_copy(one.inverse_of_s.get(), all.get()) != nullptr);
      all = product(all, one.s);
    }
    all = number_of(lanes::quotient(U256(1), words_of(all), words_of(Number(BN_dup(order_)))).to_be());
    for (auto one = out.rbegin(); one != out.rend(); ++one) {
      one->inverse_of_s = product(all, one->inverse_of_s);
      all = product(all, one->s);
    }
    return out;
  }
  Number of_generator(const Equation& one) const { return product(number_of(signatures_[one.index].digest), one.inverse_of_s); }
  Number of_key(const Equation& one) const { return product(one.r, one.inverse_of_s); }

  bool holds(const Equation& one) const {
    const PublicKey& key = signatures_[one.index].key;
    std::uint8_t encoded[65] = {0x04};
    std::memcpy(encoded + 1, key.bytes.data(), 64);
    if (EC_POINT_oct2point(group_.get(), key_.get(), encoded, sizeof encoded, context_.get()) != 1) return false;
    CHECK(EC_POINT_mul(group_.get(), point_.get(), of_generator(one).get(), key_.get(), of_key(one).get(), context_.get()) == 1);
    if (EC_POINT_is_at_infinity(group_.get(), point_.get())) return false;
    const Number x(BN_new());
    CHECK(EC_POINT_get_affine_coordinates(group_.get(), point_.get(), x.get(), nullptr, context_.get()) == 1);
    CHECK(BN_nnmod(x.get(), x.get(), order_, context_.get()) == 1);
    return BN_cmp(x.get(), one.r.get()) == 0;
  }

 private:
  Number product(const Number& a, const Number& b) const {
    Number out(BN_new());
    CHECK(BN_mod_mul(out.get(), a.get(), b.get(), order_, context_.get()) == 1);
    return out;
  }

  const std::span<const Signature> signatures_;
  static inline thread_local const OpensslHandle<EC_GROUP, EC_GROUP_free> group_{
      EC_GROUP_new_by_curve_name(NID_X9_62_prime256v1)};
  const OpensslHandle<BN_CTX, BN_CTX_free> context_{BN_CTX_new()};
  const OpensslHandle<EC_POINT, EC_POINT_free> point_{EC_POINT_new(group_.get())}, key_{EC_POINT_new(group_.get())};
  const BIGNUM* order_;
};

// An x that is r + n, below p, is left to OpenSSL: one in 2^32 of those that can have it.
void verify_by_lanes(std::span<const Equation> equations, std::span<const Signature> signatures, const Verifier& verifier,
                     const lanes::Engine& engine, std::vector<bool>& good) {
  static const U256 kPrime = [] {
    U256 out;
    std::ranges::copy(lanes::P256::kPrime.word, out.limbs);
    return out;
  }();
  lanes::VerifyEight eights[lanes::kEightsMax] = {};
  for (std::size_t i = 0; i < equations.size(); ++i) {
    lanes::VerifyEight& eight = eights[i / lanes::kLanes];
    const std::size_t lane = i % lanes::kLanes;
    const BytesView key = signatures[equations[i].index].key;
    const U256 x = U256::from_be(key.first(32)), y = U256::from_be(key.last(32));
    if (x >= kPrime || y >= kPrime) continue;
    lanes::put(eight.key_x, lane, x), lanes::put(eight.key_y, lane, y), lanes::put(eight.x, lane, words_of(equations[i].r));
    lanes::put(eight.factors.number[lanes::Factors::kOfG], lane, words_of(verifier.of_generator(equations[i])));
    lanes::put(eight.factors.number[lanes::Factors::kOfP], lane, words_of(verifier.of_key(equations[i])));
    eight.in_use = static_cast<std::uint8_t>(eight.in_use | 1u << lane);
  }
  engine.verify_p256(eights, (equations.size() + lanes::kLanes - 1) / lanes::kLanes, lanes::generator_table(lanes::Group::p256, engine));
  for (std::size_t i = 0; i < equations.size(); ++i)
    if (eights[i / lanes::kLanes].good >> (i % lanes::kLanes) & 1) good[equations[i].index] = true;
}

}  // namespace

std::vector<bool> verify_each(std::span<const Signature> signatures, Lanes lanes) {
  std::vector<bool> good(signatures.size());
  const Verifier verifier(signatures);
  auto equations = verifier.equations();
  const lanes::Engine* const engine =
      lanes == Lanes::if_able && !lanes::engines().empty() ? &lanes::engines().front() : nullptr;
  if (engine) {
    std::erase_if(equations, [&](const Equation& one) -> bool {
      return good[one.index] = lanes::has_x_by_table(signatures[one.index].key, words_of(verifier.of_generator(one)),
                                                     words_of(verifier.of_key(one)), words_of(one.r), *engine);
    });
    lanes::in_chunks(std::span<const Equation>(equations), engine->recovered_min, [&](std::span<const Equation> chunk) {
      verify_by_lanes(chunk, signatures, verifier, *engine, good);
    });
  }
  for (const Equation& one : equations) {
    if (!good[one.index]) good[one.index] = verifier.holds(one);
    if (good[one.index] && engine) lanes::count_p256_signature(signatures[one.index].key, *engine);
  }
  return good;
}

}  // namespace hanse::p256
