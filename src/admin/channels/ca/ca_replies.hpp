// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads a CA's JSON response, whose shape a client cannot rely on. Only this directory's sources include it.
#pragma once

#include <nlohmann/json.hpp>

namespace hanse::fabric::ca {

// Returns the string at a JSON pointer, or an empty one.
inline std::string text_at(const nlohmann::json& value, const std::string& pointer) {
  const nlohmann::json::json_pointer path(pointer);
  return value.contains(path) && value[path].is_string() ? value[path].get<std::string>() : "";
}

}  // namespace hanse::fabric::ca
