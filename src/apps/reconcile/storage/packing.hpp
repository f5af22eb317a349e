// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Packs values into byte strings. Integers are big-endian, so packed items sort by their leading unsigned integers.
#pragma once

#include <bit>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

#include "base/check.hpp"

namespace hanse::reconcile {

static_assert(std::endian::native == std::endian::little);

template <class Int>
void pack(std::string& out, Int value) {
  value = std::byteswap(value);
  out.append(reinterpret_cast<const char*>(&value), sizeof value);
}

template <class Int>
Int peek(std::string_view bytes, std::size_t offset = 0) {
  CHECK(offset + sizeof(Int) <= bytes.size());
  Int value = 0;
  std::memcpy(&value, bytes.data() + offset, sizeof value);
  return std::byteswap(value);
}

template <class Int>
Int unpack(std::string_view& bytes) {
  const Int value = peek<Int>(bytes);
  bytes.remove_prefix(sizeof value);
  return value;
}

// A length below this takes one byte. Any other is this byte followed by four more.
constexpr std::uint8_t kLongTextMark = 255;

inline void pack_text(std::string& out, std::string_view text) {
  out += static_cast<char>(text.size() < kLongTextMark ? text.size() : kLongTextMark);
  if (text.size() >= kLongTextMark) pack(out, static_cast<std::uint32_t>(text.size()));
  out += text;
}

inline std::string_view unpack_text(std::string_view& bytes) {
  std::size_t size = unpack<std::uint8_t>(bytes);
  if (size == kLongTextMark) size = unpack<std::uint32_t>(bytes);
  CHECK(size <= bytes.size());
  const std::string_view text = bytes.substr(0, size);
  bytes.remove_prefix(size);
  return text;
}

}  // namespace hanse::reconcile
