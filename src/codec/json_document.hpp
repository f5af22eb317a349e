// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses a view with a simdjson DOM parser.
#pragma once

#include <string_view>

namespace hanse {

// simdjson passes its input to memcpy, which must not get the null pointer that an empty view can have.
template <class Parser>
auto parse_document(Parser& parser, std::string_view json) {
  return parser.parse(json.empty() ? "" : json.data(), json.size());
}

}  // namespace hanse
