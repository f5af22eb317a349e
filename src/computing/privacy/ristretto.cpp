// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/privacy/ristretto.hpp"

#include <openssl/evp.h>
#include <sodium/crypto_core_ristretto255.h>
#include <sodium/crypto_scalarmult_ristretto255.h>

#include "base/check.hpp"

// None of these functions of libsodium reads what sodium_init() sets up.
namespace hanse::privacy::ristretto {
namespace {

using Wide = FixedBytes<64>;

auto* data(auto& value) { return value.encoding.bytes.data(); }

Wide sha3_512(BytesView bytes) {
  Wide digest;
  const int done = EVP_Digest(bytes.data(), bytes.size(), digest.bytes.data(), nullptr, EVP_sha3_512(), nullptr);
  CHECK(done == 1);
  return digest;
}

}  // namespace

std::optional<Scalar> decode_scalar(BytesView bytes) {
  if (bytes.size() != kSize) return std::nullopt;
  const Scalar scalar = reduce(bytes);
  return equal(scalar.encoding, bytes) ? std::optional(scalar) : std::nullopt;
}

std::optional<Element> decode_element(BytesView bytes) {
  // libsodium 1.0.18 ignores the top bit, and later versions refuse it.
  if (bytes.size() != kSize || bytes.back() >= 0x80) return std::nullopt;
  if (crypto_core_ristretto255_is_valid_point(bytes.data()) != 1) return std::nullopt;
  return Element{FixedBytes<kSize>::of(bytes)};
}

Scalar scalar_of(std::uint64_t number) {
  Scalar scalar;
  for (std::size_t i = 0; i < sizeof number; ++i) scalar.encoding.bytes[i] = static_cast<std::uint8_t>(number >> 8 * i);
  return scalar;
}

Scalar reduce(BytesView little_endian) {
  CHECK(little_endian.size() <= Wide::kSize);
  Scalar scalar;
  crypto_core_ristretto255_scalar_reduce(data(scalar), Wide::of(little_endian).bytes.data());
  return scalar;
}

Scalar random_scalar(const RandomSource& random) { return reduce(random(Wide::kSize)); }

Scalar operator+(const Scalar& a, const Scalar& b) {
  Scalar sum;
  crypto_core_ristretto255_scalar_add(data(sum), data(a), data(b));
  return sum;
}

Scalar operator-(const Scalar& a, const Scalar& b) {
  Scalar difference;
  crypto_core_ristretto255_scalar_sub(data(difference), data(a), data(b));
  return difference;
}

Scalar operator*(const Scalar& a, const Scalar& b) {
  Scalar product;
  crypto_core_ristretto255_scalar_mul(data(product), data(a), data(b));
  return product;
}

Element generator() {
  Element element;
  const Scalar one = scalar_of(1);
  const int failed = crypto_scalarmult_ristretto255_base(data(element), data(one));
  CHECK(failed == 0);
  return element;
}

Element hash_to_element(BytesView bytes) {
  Element element;
  crypto_core_ristretto255_from_hash(data(element), sha3_512(bytes).bytes.data());
  return element;
}

Scalar hash_to_scalar(BytesView bytes) { return reduce(sha3_512(bytes)); }

Element operator+(const Element& a, const Element& b) {
  Element sum;
  const int failed = crypto_core_ristretto255_add(data(sum), data(a), data(b));
  CHECK(failed == 0);
  return sum;
}

Element operator*(const Scalar& scalar, const Element& element) {
  Element product;
  // libsodium calls the identity a failure.
  return crypto_scalarmult_ristretto255(data(product), data(scalar), data(element)) == 0 ? product : Element{};
}

}  // namespace hanse::privacy::ristretto
