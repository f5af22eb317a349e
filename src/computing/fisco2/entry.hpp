// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The values that 2.x tables work with: an entry is a set of named texts, and a condition selects rows by such texts.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/uint256.hpp"

namespace hanse::precompiled::fisco2 {

struct Field {
  std::string name;
  std::string value;
  bool operator==(const Field&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.name);
    field(2, self.value);
  }
};
using Entry = std::vector<Field>;  // Sorted by name; each name appears once.

void set_field(Entry& entry, std::string_view name, std::string_view value);
// Returns the field's value, or nothing if it was never set.
std::optional<std::string_view> find_field(const Entry& entry, std::string_view name);

enum class Comparison : std::uint8_t { none, eq, ne, gt, ge, lt, le };

struct Bound {
  Comparison comparison = Comparison::none;  // The comparison that set the bound.
  std::string value;
  bool operator==(const Bound&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.comparison);
    field(2, self.value);
  }
};

// What a condition requires of one field.
struct Range {
  std::string name;
  Bound lower;
  Bound upper;
  bool operator==(const Range&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.name);
    field(2, self.lower);
    field(3, self.upper);
  }
};

struct Condition {
  std::vector<Range> ranges;  // Sorted by name; each name appears once. A row must match all of them.
  std::uint64_t offset = 0;   // The number of matching rows to skip.
  std::optional<std::uint64_t> count;
  bool operator==(const Condition&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.ranges);
    field(2, self.offset);
    field(3, self.count);
  }
};

// Overwrites the field's lower bound (gt, ge), its upper bound (lt, le), or both (eq, ne).
void add_comparison(Condition& condition, std::string_view name, Comparison comparison, std::string_view value);
// Sets the limit, or removes it if either number is negative.
void set_limit(Condition& condition, std::int64_t offset, std::int64_t count);

// `eq` and `ne` compare text. Other bounds compare signed 64-bit numbers: an empty value is 0, and a value or bound
// that is no such number never matches.
bool matches(const Range& range, std::string_view value);

// Convert between an int256 and its decimal text.
std::string format_int256(const U256& number);
std::optional<U256> parse_int256(std::string_view text);

}  // namespace hanse::precompiled::fisco2
