// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The syntax of contract arguments: lists, objects and integers. It is a superset of JSON, in which text needs quotes
// only if it would be ambiguous without them. web/src/abi/syntax.ts is the console's version, and both must pass the
// cases in tests/console/arguments.json. All errors have the code bad_request.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/uint256.hpp"

namespace hanse::client {

struct ListElement {
  std::string key;   // Set only in an object.
  std::string text;  // The value of a JSON string, or else the trimmed text. A nested list is not split.
  bool is_quoted = false;
  bool touches_comma = false;  // No whitespace precedes it.
};

// Splits "[a, b]", "(a, b)" or "{x: a, y: b}". The caller checks that the first and last characters are a pair.
Result<std::vector<ListElement>> split_elements(std::string_view list);

// Parses an integer without a sign, such as 1000, 1_000, 0x3e8, 1e3 or "1.5 ether". It never rounds.
Result<U256> parse_magnitude(std::string_view text);

}  // namespace hanse::client
