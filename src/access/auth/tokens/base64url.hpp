// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Base64 with the URL-safe alphabet and without padding, as JOSE uses it (RFC 7515, section 2).
#pragma once

#include <algorithm>
#include <optional>

#include "base/encoding/base64.hpp"

namespace hanse::auth {

inline std::string encode_base64url(std::string_view bytes) {
  std::string text = to_base64(bytes);
  std::erase(text, '=');
  std::ranges::replace(text, '+', '-');
  std::ranges::replace(text, '/', '_');
  return text;
}

// Accepts only what encode_base64url() produces, so that a value has one spelling.
inline std::optional<std::string> decode_base64url(std::string_view text) {
  std::string standard(text);
  for (char& digit : standard) {
    if (digit == '+' || digit == '/' || digit == '=') return std::nullopt;
    if (digit == '-') digit = '+';
    if (digit == '_') digit = '/';
  }
  auto bytes = from_base64(standard, {.requires_zero_spare_bits = true});
  if (!bytes) return std::nullopt;
  return std::move(*bytes);
}

}  // namespace hanse::auth
