// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/display/clean_text.hpp"

#include <cstdint>

namespace hanse {
namespace {

struct Utf8Sequence {
  std::size_t size = 1;
  bool is_clean = false;
};

// Follows table 3-7 of the Unicode Standard. `bytes` is not empty.
Utf8Sequence first_sequence(std::string_view bytes) {
  const auto lead = static_cast<std::uint8_t>(bytes[0]);
  if (lead < 0x80) return {1, lead != 0};
  if (lead < 0xc2 || lead > 0xf4) return {};
  std::size_t size = 2;
  if (lead >= 0xe0) size = lead < 0xf0 ? 3 : 4;
  std::uint8_t lowest = 0x80;
  std::uint8_t highest = 0xbf;
  if (lead == 0xe0) lowest = 0xa0;
  if (lead == 0xed) highest = 0x9f;
  if (lead == 0xf0) lowest = 0x90;
  if (lead == 0xf4) highest = 0x8f;
  for (std::size_t i = 1; i < size; ++i) {
    if (i == bytes.size()) return {i, false};
    const auto next = static_cast<std::uint8_t>(bytes[i]);
    if (next < lowest || next > highest) return {i, false};
    lowest = 0x80;
    highest = 0xbf;
  }
  return {size, true};
}

}  // namespace

bool is_clean_text(std::string_view bytes) {
  while (!bytes.empty()) {
    const Utf8Sequence sequence = first_sequence(bytes);
    if (!sequence.is_clean) return false;
    bytes.remove_prefix(sequence.size);
  }
  return true;
}

std::string clean_text(std::string_view bytes) {
  std::string text;
  text.reserve(bytes.size());
  while (!bytes.empty()) {
    const Utf8Sequence sequence = first_sequence(bytes);
    text += sequence.is_clean ? bytes.substr(0, sequence.size) : "\uFFFD";
    bytes.remove_prefix(sequence.size);
  }
  return text;
}

}  // namespace hanse
