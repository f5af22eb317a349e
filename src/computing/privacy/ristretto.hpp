// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The group ristretto255 (RFC 9496), by libsodium. Its order is prime, so it has no small subgroups. Both types hold
// only canonical encodings: equal values have equal bytes.
#pragma once

#include <optional>

#include "computing/privacy/random_source.hpp"

namespace hanse::privacy::ristretto {

constexpr std::size_t kSize = 32;

struct Scalar {
  FixedBytes<kSize> encoding;  // little-endian
  bool operator==(const Scalar&) const = default;
};

struct Element {
  FixedBytes<kSize> encoding;  // zero: the identity
  bool operator==(const Element&) const = default;
};

std::optional<Scalar> decode_scalar(BytesView bytes);
std::optional<Element> decode_element(BytesView bytes);

Scalar scalar_of(std::uint64_t number);
Scalar reduce(BytesView little_endian);  // of at most 64 bytes
Scalar random_scalar(const RandomSource& random);
Scalar operator+(const Scalar& a, const Scalar& b);
Scalar operator-(const Scalar& a, const Scalar& b);
Scalar operator*(const Scalar& a, const Scalar& b);

Element generator();
// WeDPR's hashes, with SHA3-512.
Element hash_to_element(BytesView bytes);
Scalar hash_to_scalar(BytesView bytes);
Element operator+(const Element& a, const Element& b);
Element operator*(const Scalar& scalar, const Element& element);

}  // namespace hanse::privacy::ristretto
