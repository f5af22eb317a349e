// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "crypto/ecvrf.hpp"

#include <openssl/bn.h>
#include <openssl/ec.h>
#include <openssl/hmac.h>
#include <openssl/obj_mac.h>

#include "base/check.hpp"
#include "crypto/openssl_handle.hpp"

namespace hanse::ecvrf {
namespace {

using Scalar = OpensslHandle<BIGNUM, BN_clear_free>;
using Point = OpensslHandle<EC_POINT, EC_POINT_free>;

constexpr std::size_t kPointSize = 33, kChallengeSize = 16;
enum class Domain : std::uint8_t { to_curve = 1, challenge = 2, value = 3 };

Bytes joined(std::initializer_list<BytesView> parts) {
  Bytes all;
  for (const BytesView part : parts) append(all, part);
  return all;
}

Scalar scalar_of(BytesView bytes) {
  Scalar scalar(BN_bin2bn(bytes.data(), static_cast<int>(bytes.size()), nullptr));
  CHECK(scalar != nullptr);
  BN_set_flags(scalar.get(), BN_FLG_CONSTTIME);
  return scalar;
}

Hash bytes_of(const Scalar& scalar) {
  Hash bytes;
  CHECK(BN_bn2binpad(scalar.get(), bytes.bytes.data(), Hash::kSize) > 0);
  return bytes;
}

int nid_of(Curve curve) {
  if (curve == Curve::p256) return NID_X9_62_prime256v1;
  return curve == Curve::sm2 ? NID_sm2 : NID_secp256k1;
}

// The letters are those of the RFC. All three curves have cofactor 1.
class CipherSuite {
 public:
  explicit CipherSuite(Curve curve) : curve_(curve), group_(EC_GROUP_new_by_curve_name(nid_of(curve))) {
    CHECK(group_ != nullptr && context_ != nullptr);
  }

  Bytes prove(const SecretKey& secret, BytesView input) const {  // §5.1
    const Scalar x = scalar_of(secret);
    const Point y = times(x, generator()), h = encode_to_curve(y, input), gamma = times(x, h.get());
    const Scalar k = nonce(secret, encoded(h));
    const Bytes c = challenge(y, h, gamma, times(k, generator()), times(k, h.get()));
    const Scalar s = scalar_of(c);
    const OpensslHandle<BN_MONT_CTX, BN_MONT_CTX_free> montgomery(BN_MONT_CTX_new());  // no division of a secret
    CHECK(montgomery != nullptr && BN_MONT_CTX_set(montgomery.get(), order(), context_.get()) == 1);
    CHECK(BN_to_montgomery(s.get(), s.get(), montgomery.get(), context_.get()) == 1);
    CHECK(BN_mod_mul_montgomery(s.get(), s.get(), x.get(), montgomery.get(), context_.get()) == 1);
    CHECK(BN_mod_add_quick(s.get(), s.get(), k.get(), order()) == 1);
    return joined({encoded(gamma), c, bytes_of(s)});
  }

  std::optional<Hash> verify(const PublicKey& key, BytesView input, BytesView proof) const {  // §5.3
    const Point y = decoded(joined({Bytes{0x04}, key})), gamma = decoded(proof.first(kPointSize));
    const BytesView claimed = proof.subspan(kPointSize, kChallengeSize);
    const Scalar c = scalar_of(claimed), s = scalar_of(proof.last(Hash::kSize));
    if (!y || !gamma || BN_cmp(s.get(), order()) >= 0) return std::nullopt;
    const Point h = encode_to_curve(y, input);
    const Point u = minus(times(s, generator()), times(c, y.get()));
    const Point v = minus(times(s, h.get()), times(c, gamma.get()));
    if (!equal(challenge(y, h, gamma, u, v), claimed)) return std::nullopt;
    return hash_in(Domain::value, encoded(gamma));
  }

 private:
  const BIGNUM* order() const { return EC_GROUP_get0_order(group_.get()); }
  const EC_POINT* generator() const { return EC_GROUP_get0_generator(group_.get()); }

  Point new_point() const {
    Point point(EC_POINT_new(group_.get()));
    CHECK(point != nullptr);
    return point;
  }
  Point times(const Scalar& factor, const EC_POINT* point) const {
    Point product = new_point();
    CHECK(EC_POINT_mul(group_.get(), product.get(), nullptr, point, factor.get(), context_.get()) == 1);
    return product;
  }
  Point minus(Point left, Point right) const {
    CHECK(EC_POINT_invert(group_.get(), right.get(), context_.get()) == 1);
    CHECK(EC_POINT_add(group_.get(), left.get(), left.get(), right.get(), context_.get()) == 1);
    return left;
  }
  Bytes encoded(const Point& point) const {
    Bytes bytes(kPointSize);
    bytes.resize(EC_POINT_point2oct(group_.get(), point.get(), POINT_CONVERSION_COMPRESSED, bytes.data(), bytes.size(),
                                    context_.get()));
    CHECK(!bytes.empty());
    return bytes;
  }
  Point decoded(BytesView bytes) const {  // null: no point of the curve
    Point point = new_point();
    if (EC_POINT_oct2point(group_.get(), point.get(), bytes.data(), bytes.size(), context_.get()) == 1) return point;
    ERR_clear_error();
    return nullptr;
  }

  Hash hash(BytesView data) const { return curve_ == Curve::sm2 ? sm3(data) : sha256(data); }
  Hash hash_in(Domain domain, BytesView data) const {
    return hash(joined({Bytes{static_cast<std::uint8_t>(curve_), static_cast<std::uint8_t>(domain)}, data, Bytes{0}}));
  }
  Hash hmac(const Hash& key, BytesView data) const {
    Hash code;
    CHECK(HMAC(curve_ == Curve::sm2 ? EVP_sm3() : EVP_sha256(), key.bytes.data(), Hash::kSize, data.data(), data.size(),
               code.bytes.data(), nullptr) != nullptr);
    return code;
  }

  Point encode_to_curve(const Point& key, BytesView input) const {  // §5.4.1.1; every second try succeeds
    for (Bytes counted = joined({encoded(key), input, Bytes{0}});; ++counted.back())
      if (Point point = decoded(joined({Bytes{0x02}, hash_in(Domain::to_curve, counted)}))) return point;
  }

  Bytes challenge(const auto&... points) const {  // §5.4.3
    const Hash whole = hash_in(Domain::challenge, joined({encoded(points)...}));
    return to_bytes(BytesView(whole).first(kChallengeSize));
  }

  // §5.4.2.1, which is RFC 6979 §3.2. A signature of the same digest would have the same nonce, and the two would give
  // the secret away. Node keys also sign, so their curves add the suite as additional data (RFC 6979 §3.6).
  Scalar nonce(const SecretKey& secret, BytesView message) const {
    const Scalar digest = scalar_of(hash(message));
    CHECK(BN_nnmod(digest.get(), digest.get(), order(), context_.get()) == 1);
    const Bytes additional = curve_ == Curve::p256 ? Bytes{} : Bytes{static_cast<std::uint8_t>(curve_)};
    Hash key, v;
    v.bytes.fill(1);
    for (std::uint8_t step = 0; step < 2; ++step) {
      key = hmac(key, joined({v, Bytes{step}, secret, bytes_of(digest), additional}));
      v = hmac(key, v);
    }
    while (true) {
      v = hmac(key, v);
      if (Scalar k = scalar_of(v); !v.is_zero() && BN_cmp(k.get(), order()) < 0) return k;
      key = hmac(key, joined({v, Bytes{0}}));
      v = hmac(key, v);
    }
  }

  const Curve curve_;
  const OpensslHandle<EC_GROUP, EC_GROUP_free> group_;
  const OpensslHandle<BN_CTX, BN_CTX_free> context_{BN_CTX_new()};
};

}  // namespace

Bytes prove(Curve curve, const SecretKey& secret, BytesView input) { return CipherSuite(curve).prove(secret, input); }

std::optional<Hash> verify(Curve curve, const PublicKey& key, BytesView input, BytesView proof) {
  if (proof.size() != kProofSize) return std::nullopt;
  return CipherSuite(curve).verify(key, input, proof);
}

}  // namespace hanse::ecvrf
