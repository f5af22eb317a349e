// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// CouchDB's order of JSON values, as bytes: null, false, true, numbers, strings, arrays, objects. Strings follow ICU's
// root collation ("a" < "A" < "b"), under which different bytes can be equal: it ignores most control characters.
#pragma once
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

namespace hanse::fabric {

using Json = nlohmann::json;

inline constexpr int kJsonDepthMax = 100;

// Returns nothing if the text is not a JSON object or is nested too deeply.
std::optional<Json> parse_object(std::string_view text);

// Returns a key that sorts bytewise as the value does in CouchDB. No key is a prefix of another.
std::string collation_key(const Json& value);

// Returns bytes that begin the collation key of every string that starts with `text`.
std::string collation_prefix(std::string_view text);

// Stored keys can be compared with new ones only while this stays the same.
std::string collation_version();

}  // namespace hanse::fabric
