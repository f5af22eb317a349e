// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace hanse::cli {

// Which word of `known` somebody meant who typed another one: with a letter wrong, missing, doubled or swapped, in
// another letter case, without its dashes, or only its beginning. None: no word is near.
std::optional<std::string> nearest_word(std::string_view typed, const std::vector<std::string>& known);

}  // namespace hanse::cli
