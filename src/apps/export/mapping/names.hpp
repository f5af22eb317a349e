// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Turns names from ABIs into names that every sink accepts. Stored tables depend on these rules: never change them.
#pragma once

#include <set>
#include <string>
#include <string_view>

namespace hanse::exporter::mapping {

// Returns words of a-z and 0-9 joined by single underscores: "_tokenURI" gives "token_uri". A non-ASCII character
// becomes a word such as "u4e2d". The result may be empty.
std::string snake_case(std::string_view name);

// Returns the first hex digits of the text's Keccak hash.
std::string short_hash(std::string_view text, std::size_t digits);

// These take a name in snake case that is not empty. They avoid reserved names, and shorten long ones with a hash.
std::string table_name(std::string name);
// The result is numbered if it is already in `used`, and is added to `used`.
std::string add_column_name(std::string name, std::set<std::string>& used);

}  // namespace hanse::exporter::mapping
