// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/privacy/gas.hpp"

namespace hanse::privacy::gas {
namespace {

std::uint64_t word_count(const BigNumber& number) { return (bit_size(number) + 63) / 64; }

}  // namespace

std::uint64_t of_decoding(std::size_t text_size) { return text_size; }

std::uint64_t of_paillier_sum(std::size_t ciphertext_size) { return 4 * ciphertext_size; }

std::uint64_t of_proof(zkp::Kind kind) { return 5'000 * zkp::shape_of(kind).multiplication_count; }

// Multiplications in the field, for the scalars with most digits, times the price of one.
std::uint64_t of_group_signature(const pairing::Curve& curve) {
  const std::uint64_t words = word_count(curve.q);
  const std::uint64_t multiplications =
      300 * bit_size(curve.order) + 20 * bit_size(curve.cofactor) + 10 * bit_size(curve.q);
  return multiplications * (120 + words * words) / 14;
}

// For each member two powers by a response and two by a challenge, and one power for the base of the tag.
std::uint64_t of_ring_signature(const ring::Parameters& parameters, std::size_t member_count) {
  const std::uint64_t words = word_count(parameters.p);
  const std::uint64_t exponent_bits = member_count * (2 * bit_size(parameters.p) + 512) + 256;
  return exponent_bits * (16 + words * words) / 12;
}

}  // namespace hanse::privacy::gas
