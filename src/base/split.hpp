// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Splits text at a separator. Neither function knows quotes, brackets or escapes.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace hanse {

// Returns the parts unchanged, including empty ones. An empty text has no parts.
std::vector<std::string> split(std::string_view text, char separator);
// Splits a list that a user wrote at its commas, trims the items, and drops the empty ones.
std::vector<std::string> split_list(std::string_view text);

}  // namespace hanse
