// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// JSON as the console reads and writes it.
#pragma once

#include <nlohmann/json.hpp>

#include "base/hex.hpp"

namespace hanse::console {

using Json = nlohmann::json;

// Errors: bad_encoding, also for nesting that would exhaust the stack when it is written again.
Result<Json> parse_json(std::string_view text);
std::string json_text(const Json& value);  // bytes that are no UTF-8 become U+FFFD

// The library throws where a value has another shape than its reader expects, as a row of a damaged database may.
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
