// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/simd/known_signers.hpp"

#include <map>
#include <memory>
#include <mutex>

#include "crypto/secp256k1_ecdsa.hpp"
#include "crypto/simd/arithmetic/curves.hpp"
#include "crypto/simd/arithmetic/scalars.hpp"
#include "crypto/simd/known_p256.hpp"
#include "crypto/simd/verify_signers.hpp"
#include "crypto/sm2.hpp"

namespace hanse::lanes {
namespace {

constexpr std::size_t kSignersMax = 128;              // 57 KiB each
constexpr std::uint64_t kStaleAfter = 10'000;         // signatures of others: making a table takes as long as 20 checks without

struct KnownSigner {
  KnownPoint point;
  Hash identity;                                      // SM2: SM3(prefix || key)
};
using KnownSignerPtr = std::shared_ptr<const KnownSigner>;

void put_words(std::span<const std::uint64_t, 4> from, std::span<std::uint64_t, 4> to) { std::ranges::copy(from, to.begin()); }

KnownPoint known_point(Group group, const U256& x, const U256& y, const Engine& engine) {
  std::uint64_t words[8];
  std::ranges::copy(x.limbs, words), std::ranges::copy(y.limbs, words + 4);
  KnownPoint out;
  engine.make_known(group, words, out);
  return out;
}

// None: not a point of the curve.
KnownSignerPtr make_signer(Suite suite, const PublicKey& key, const Engine& engine) {
  const bool standard = suite == Suite::standard;
  if (standard ? !secp256k1::is_public_key(key) : !sm2::is_public_key(key)) return nullptr;
  const BytesView bytes = key;
  auto out = std::make_shared<KnownSigner>();
  out->point = known_point(standard ? Group::secp256k1 : Group::sm2, U256::from_be(bytes.first(32)), U256::from_be(bytes.last(32)), engine);
  if (standard) return out;
  Bytes identity = sm2::identity_prefix();
  append(identity, key);
  out->identity = sm3(identity);
  return out;
}

// The tables of one suite's signers. One that signs still is not forgotten for a new one.
class Signers {
 public:
  KnownSignerPtr find(const PublicKey& key) {
    const std::lock_guard lock(mutex_);
    ++asked_;
    const auto at = kept_.find(key);
    if (at == kept_.end()) return nullptr;
    at->second.last_asked = asked_;
    return at->second.signer;
  }

  KnownSignerPtr add(const PublicKey& key, const auto& make) {
    if (const std::lock_guard lock(mutex_); !make_room()) return nullptr;
    KnownSignerPtr made = make();
    const std::lock_guard lock(mutex_);
    if (made && make_room()) kept_[key] = {made, asked_};
    return made;
  }

 private:
  struct Kept {
    KnownSignerPtr signer;
    std::uint64_t last_asked = 0;
  };
  bool make_room() {
    if (kept_.size() < kSignersMax) return true;
    const auto oldest = std::ranges::min_element(kept_, {}, [](const auto& one) { return one.second.last_asked; });
    if (asked_ - oldest->second.last_asked < kStaleAfter) return false;
    kept_.erase(oldest);
    return true;
  }

  std::mutex mutex_;
  std::map<PublicKey, Kept> kept_;
  std::uint64_t asked_ = 0;
};

template <class C>
const KnownPoint& generator(Group group, const Engine& engine) {
  static const auto made = [&] {
    U256 x, y;
    std::ranges::copy(C::kGenerator[0].word, x.limbs), std::ranges::copy(C::kGenerator[1].word, y.limbs);
    return std::make_unique<KnownPoint>(known_point(group, x, y, engine));
  }();
  return *made;
}

// Signed digits (Booth): each looks at its own bits and the one below them.
KnownSum::Part part_of(const KnownPoint& point, const U256& number) {
  KnownSum::Part out{&point, {}, {}};
  for (unsigned window = 0; window * kWindow <= 256; ++window) {
    const unsigned bit = window * kWindow, from = bit == 0 ? 0 : bit - 1;
    std::uint64_t bits = number.limbs[from / 64] >> (from % 64);
    if (from % 64 > 64 - kWindow - 1 && from / 64 < 3) bits |= number.limbs[from / 64 + 1] << (64 - from % 64);
    if (bit == 0) bits <<= 1;
    const std::uint64_t raw = bits & ((1u << (kWindow + 1)) - 1), rounded = (raw + 1) / 2;
    const bool upper = raw >> kWindow != 0;
    const std::size_t step = window / kLanes, lane = window % kLanes;
    out.size[step][lane] = static_cast<std::uint8_t>(upper ? (1u << kWindow) - rounded : rounded);
    out.negative[step] = static_cast<std::uint8_t>(out.negative[step] | upper << lane);
    __builtin_prefetch(
        point.rows[step][(out.size[step][lane] - 1u) % kRows][lane]);  // the tables are seldom in a cache
  }
  return out;
}

// (digest / s) G + (r / s) key is the point with x = r whose y has the parity that the signature names.
bool holds_standard(const SignedBy& one, const KnownSigner& signer, const Engine& engine) {
  if (!secp256k1::check_form(one.signature, true)) return false;
  const U256 r = U256::from_be(one.signature.first(32)), s = U256::from_be(one.signature.subspan(32, 32));
  if (r.is_zero() || s.is_zero() || !is_below_order(r) || !is_below_order(s)) return false;
  U256 inverse = s;
  invert_all({&inverse, 1});
  KnownSum sum{{part_of(generator<Secp256k1>(Group::secp256k1, engine), product(reduced(U256::from_be(one.digest)), inverse)),
                part_of(signer.point, product(r, inverse))}, {}, {}, {}, false};
  put_words(r.limbs, sum.x);
  engine.add_known(Group::secp256k1, sum);
  if (!sum.good) return false;
  U256 y, zzz, prime;
  put_words(sum.y, y.limbs), put_words(sum.zzz, zzz.limbs), put_words(Secp256k1::kPrime.word, prime.limbs);
  return (quotient(y, zzz, prime).limbs[0] & 1) == one.signature[64];
}

bool holds_sm(const SignedBy& one, const KnownSigner& signer, const Engine& engine) {
  if (one.signature.size() != 128 || !std::ranges::equal(one.signature.subspan(64), BytesView(one.signer))) return false;
  const auto equation = Sm2Equation::of(one.signature.first(64));
  if (!equation) return false;
  Bytes message = to_bytes(signer.identity);
  append(message, one.digest);
  KnownSum sum{{part_of(generator<Sm2>(Group::sm2, engine), equation->s), part_of(signer.point, equation->times_key())}, {}, {}, {}, false};
  put_words(equation->x(sm3(message)).limbs, sum.x);
  engine.add_known(Group::sm2, sum);
  return sum.good;
}

Signers& p256_signers() {
  static Signers signers;
  return signers;
}

}  // namespace

bool has_x_by_table(const PublicKey& key, const U256& of_generator, const U256& of_key, const U256& x,
                    const Engine& engine) {
  const KnownSignerPtr signer = p256_signers().find(key);
  if (!signer) return false;
  KnownSum sum{
      {part_of(generator<P256>(Group::p256, engine), of_generator), part_of(signer->point, of_key)}, {}, {}, {}, false};
  put_words(x.limbs, sum.x);
  engine.add_known(Group::p256, sum);
  return sum.good;
}

// A signature has held under the key, so it is a point of the curve.
void count_p256_signature(const PublicKey& key, const Engine& engine) {
  constexpr std::size_t kWorthATable = 8, kCountedMax = 10'000;
  static std::mutex mutex;
  static std::map<PublicKey, std::size_t> counts;
  {
    const std::lock_guard lock(mutex);
    if (counts.size() >= kCountedMax) counts.clear();
    if (++counts[key] % kWorthATable != 0 || p256_signers().find(key)) return;
  }
  const BytesView bytes = key;
  p256_signers().add(key, [&] {
    return std::make_shared<const KnownSigner>(
        KnownSigner{known_point(Group::p256, U256::from_be(bytes.first(32)), U256::from_be(bytes.last(32)), engine)});
  });
}

std::vector<bool> verify_known(Suite suite, std::span<const SignedBy> signatures, const Engine& engine) {
  static Signers of_suite[2];
  std::vector<bool> good(signatures.size());
  for (std::size_t i = 0; i < signatures.size(); ++i) {
    const SignedBy& one = signatures[i];
    Signers& signers = of_suite[static_cast<std::size_t>(suite)];
    KnownSignerPtr signer = signers.find(one.signer);
    if (!signer) signer = signers.add(one.signer, [&] { return make_signer(suite, one.signer, engine); });
    if (signer) good[i] = suite == Suite::standard ? holds_standard(one, *signer, engine) : holds_sm(one, *signer, engine);
  }
  return good;
}

}  // namespace hanse::lanes
