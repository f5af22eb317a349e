// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decodes text saved by editors, shells and spreadsheets. Every parser of user-written files starts here, so that its
// result does not depend on the encoding or the line endings.
#pragma once

#include <string>
#include <string_view>

#include "base/display/printable.hpp"
#include "base/encoding/utf8.hpp"
#include "base/result.hpp"

namespace hanse {

// Returns the name of the Unicode encoding that ICU recognises, such as "UTF-16LE". It is empty for ASCII and code
// pages.
std::string detect_unicode(std::string_view sample);

// Returns the text with \n line endings and no byte-order mark. Accepts UTF-8 and UTF-16. Invalid UTF-8 is kept,
// because a comment may use a code page. `name` appears in error messages. Errors: bad_encoding (truncated or invalid
// UTF-16).
Result<std::string> decode_text(std::string_view saved, std::string_view name);

std::string_view trimmed(std::string_view text);  // Strips leading and trailing spaces, tabs and line breaks.

}  // namespace hanse
