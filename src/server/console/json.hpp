// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// JSON parsing and formatting for the console.
#pragma once

#include <nlohmann/json.hpp>

#include "base/hex.hpp"

namespace hanse::console {

using Json = nlohmann::json;

// Fails with bad_encoding if the text is invalid, or nested so deeply that serialising it would overflow the stack.
Result<Json> parse_json(std::string_view text);
std::string json_text(const Json& value);  // Replaces invalid UTF-8 with U+FFFD.

// Calls `read` and converts JSON exceptions, which a row of a damaged database can cause, to Code::corrupt.
template <class Read>
auto guarded(const Read& read) -> decltype(read()) {
  try {
    return read();
  } catch (const Json::exception& error) {
    return fail(Code::corrupt, "the console's database may be damaged: {}", error.what());
  }
}

template <class Value>
Json hex_or_null(const std::optional<Value>& value) {
  return value ? Json(to_hex0x(*value)) : Json();
}

}  // namespace hanse::console
