// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hanse {

// Returns the word of `known` that was probably meant, or nothing if none is close. It tolerates a wrong, missing,
// doubled or swapped letter, a different case, missing dashes and a prefix.
std::optional<std::string> nearest_word(std::string_view typed, const std::vector<std::string>& known);

// Returns `; did you mean "WORD"?` for the end of an error message, or "" if no other word is close.
std::string did_you_mean(std::string_view typed, const std::vector<std::string>& known);

}  // namespace hanse
