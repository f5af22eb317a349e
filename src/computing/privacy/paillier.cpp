// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/privacy/paillier.hpp"

namespace hanse::privacy::paillier {
namespace {

struct Ciphertext {
  BigNumber modulus, value;
};

Result<void> check_modulus(const BigNumber& modulus) {
  const std::size_t size = byte_size(modulus);
  if (size != 128 && size != 256 && size != 512)
    return fail(Code::bad_key, "a Paillier key must be 1024, 2048 or 4096 bits, got {}", bit_size(modulus));
  if (modulus % 2 != 1) return fail(Code::bad_key, "the modulus of a Paillier key must be odd");
  return {};
}

Result<Ciphertext> decode(BytesView bytes) {
  const std::size_t size = bytes.size() < 2 ? 0 : read_be<std::uint16_t>(bytes.data());
  if (size == 0 || bytes.size() > kCiphertextSizeMax || bytes.size() != ciphertext_size(8 * size) || bytes[2] == 0)
    return fail(Code::bad_encoding,
                "malformed Paillier ciphertext ({} bytes): its length field, key and value are inconsistent",
                bytes.size());
  Ciphertext ciphertext{from_big_endian(bytes.subspan(2, size)), from_big_endian(bytes.subspan(2 + size))};
  TRY(check_modulus(ciphertext.modulus));
  // A multiple of n, such as zero, would wipe out every sum that it enters.
  if (ciphertext.value >= ciphertext.modulus * ciphertext.modulus || gcd(ciphertext.value, ciphertext.modulus) != 1)
    return fail(Code::bad_encoding, "invalid Paillier ciphertext: it does not encode a value");
  return ciphertext;
}

Bytes encode(const Ciphertext& ciphertext) {
  const std::size_t size = byte_size(ciphertext.modulus);
  Bytes bytes;
  append_be(bytes, static_cast<std::uint16_t>(size));
  append(bytes, to_big_endian(ciphertext.modulus, size));
  append(bytes, to_big_endian(ciphertext.value, 2 * size));
  return bytes;
}

BigNumber value_max(const BigNumber& modulus) { return BigNumber(1) << (bit_size(modulus) / 2); }

}  // namespace

Result<Bytes> add(BytesView first, BytesView second) {
  const auto a = TRY(decode(first));
  const auto b = TRY(decode(second));
  if (a.modulus != b.modulus) return fail(Code::bad_key, "the ciphertexts were encrypted with different keys");
  return encode({a.modulus, reduced(a.value * b.value, a.modulus * a.modulus)});
}

Result<Bytes> encrypt(const BigNumber& modulus, const BigNumber& value, const RandomSource& random) {
  TRY(check_modulus(modulus));
  if (abs(value) > value_max(modulus))
    return fail(Code::too_large, "value too large: this key can encrypt at most {} bits", bit_size(modulus) / 2);
  const BigNumber square = modulus * modulus;
  const BigNumber mask = secret_power(random_below(modulus, random), modulus, square);
  return encode({modulus, reduced((1 + value * modulus) * mask, square)});
}

Result<BigNumber> decrypt(const SecretKey& key, BytesView ciphertext) {
  const auto read = TRY(decode(ciphertext));
  const BigNumber modulus = key.p * key.q, totient = (key.p - 1) * (key.q - 1);
  const auto factor = read.modulus == modulus ? inverse(totient, modulus) : std::nullopt;
  if (!factor) return fail(Code::bad_key, "the ciphertext was encrypted with a different key");
  BigNumber value = reduced((secret_power(read.value, totient, modulus * modulus) - 1) / modulus * *factor, modulus);
  if (value > modulus / 2) value -= modulus;
  return value;
}

}  // namespace hanse::privacy::paillier
