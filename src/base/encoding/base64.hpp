// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Base64 with the standard alphabet (RFC 4648, section 4). Built-in contracts decode with it, so the accepted inputs
// are consensus rules.
#pragma once

#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse {

struct Base64Rules {
  bool requires_padding = false;          // The length must be a multiple of four.
  bool requires_zero_spare_bits = false;  // The unused bits of the last digit must be zero.
};

// Encodes with padding and without line breaks.
std::string to_base64(std::string_view bytes);
// Decodes digits followed by up to two `=`. Whitespace is rejected. Errors: bad_encoding, with a text such as "is
// truncated" that the caller puts after the input's name.
Result<std::string> from_base64(std::string_view text, Base64Rules rules = {});

}  // namespace hanse
