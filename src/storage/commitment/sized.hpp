// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Length-prefixed byte strings. The length is one byte, or 0xff followed by four bytes.
#pragma once

#include <utility>

#include "base/bytes.hpp"

namespace hanse::commitment {

constexpr std::size_t kLongSize = 0xff;

constexpr std::size_t sized_size(BytesView bytes) { return (bytes.size() < kLongSize ? 1 : 5) + bytes.size(); }

// Returns the end of the copy. std::ranges::copy of libstdc++ 12 would copy one byte at a time.
inline std::uint8_t* put_bytes(std::uint8_t* out, BytesView bytes) {
  return std::copy(bytes.begin(), bytes.end(), out);
}

inline std::uint8_t* put_sized(std::uint8_t* out, BytesView bytes) {
  *out++ = static_cast<std::uint8_t>(std::min(bytes.size(), kLongSize));
  if (bytes.size() >= kLongSize)
    for (int shift = 24; shift >= 0; shift -= 8) *out++ = static_cast<std::uint8_t>(bytes.size() >> shift);
  return put_bytes(out, bytes);
}

inline void append_sized(Bytes& out, BytesView bytes) {
  const std::size_t at = out.size();
  out.resize(at + sized_size(bytes));
  put_sized(&out[at], bytes);
}

// Consumes bytes from the front. Reading past the end returns an empty view and clears `is_good`.
struct Cursor {
  BytesView rest;
  bool is_good = true;

  BytesView take(std::size_t size) {
    if (size > rest.size()) {
      is_good = false;
      return rest = {};
    }
    return std::exchange(rest, rest.subspan(size)).first(size);
  }
  std::size_t number(std::size_t size) {
    std::size_t value = 0;
    for (const std::uint8_t byte : take(size)) value = value << 8 | byte;
    return value;
  }
  BytesView sized() {
    const std::size_t size = number(1);
    return take(size < kLongSize ? size : number(4));
  }
};

}  // namespace hanse::commitment
