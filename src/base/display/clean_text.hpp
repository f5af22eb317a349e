// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Text that every database and JSON parser accepts.
#pragma once

#include <string>
#include <string_view>

namespace hanse {

// Returns true if the bytes are valid UTF-8 without NUL.
bool is_clean_text(std::string_view bytes);
// Replaces NUL and each invalid UTF-8 sequence with U+FFFD. It delimits sequences as the WHATWG Encoding Standard does.
std::string clean_text(std::string_view bytes);

}  // namespace hanse
