// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// CouchDB's order of JSON values, as bytes: null, false, true, numbers, texts, arrays, objects. ASCII is ordered as
// there ("a" < "A" < "b"); other characters follow it by their code points.
#pragma once
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

namespace hanse::fabric {

using Json = nlohmann::json;

inline constexpr int kJsonDepthMax = 100;

std::optional<Json> parse_object(std::string_view text);  // none: no JSON object, or too deep

// Keys compare as their values do, and none is the beginning of another.
std::string collation_key(const Json& value);

}  // namespace hanse::fabric
