// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "codec/scale.hpp"

#include "base/check.hpp"

namespace hanse::scale {
namespace {

// A length takes 1 << mode little-endian bytes, with the mode in the two lowest bits.
std::size_t mode_of(std::size_t length) {
  if (length < 1U << 6) return 0;
  return length < 1U << 14 ? 1 : 2;
}

}  // namespace

void append_compact(Bytes& out, std::size_t length) {
  CHECK(length < 1U << 30);
  const std::size_t mode = mode_of(length);
  const std::size_t encoded = length << 2 | mode;
  for (std::size_t i = 0; i < std::size_t{1} << mode; ++i) out.push_back(static_cast<std::uint8_t>(encoded >> 8 * i));
}

void append_bytes(Bytes& out, BytesView bytes) {
  append_compact(out, bytes.size());
  append(out, bytes);
}

std::optional<std::size_t> read_compact(BytesView& input) {
  if (input.empty()) return std::nullopt;
  const std::size_t mode = input[0] & 3U;
  const std::size_t width = std::size_t{1} << mode;
  if (input.size() < width) return std::nullopt;
  std::uint64_t encoded = 0;
  for (std::size_t i = 0; i < width; ++i) encoded |= std::uint64_t{input[i]} << 8 * i;
  if (mode != mode_of(encoded >> 2)) return std::nullopt;
  input = input.subspan(width);
  return encoded >> 2;
}

std::optional<BytesView> read_bytes(BytesView& input) {
  const auto length = read_compact(input);
  if (!length || *length > input.size()) return std::nullopt;
  const BytesView bytes = input.first(*length);
  input = input.subspan(*length);
  return bytes;
}

}  // namespace hanse::scale
