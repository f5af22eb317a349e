// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Percent coding (RFC 3986, section 2.1).
#pragma once

#include <string>
#include <string_view>

namespace hanse {

// Returns %XX for one byte.
std::string percent_escape(char byte);
// Escapes every byte except ASCII letters, digits, `-._~` and the characters in `also_plain`.
std::string percent_encode(std::string_view text, std::string_view also_plain = {});

// Replaces each %XX by its byte. Any other `%` stays as it is, and so does `+`.
std::string percent_decode(std::string_view text);
// Returns true if every `%` is followed by two hex digits.
bool has_valid_percent_escapes(std::string_view text);

}  // namespace hanse
