// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Rows of a table that meet conditions, in the order of their keys.
#pragma once

#include "computing/precompiled/tables/table_rows.hpp"

namespace hanse::precompiled {

enum class Comparison : std::uint8_t {  // numbers of the clients
  greater = 0, at_least = 1, less = 2, at_most = 3, equal = 4, unequal = 5, starts_with = 6, ends_with = 7, contains = 8,
};

struct Condition {
  Comparison comparison = Comparison::equal;
  std::size_t field = 0;             // the key, or one above the place of a value
  std::string_view value;            // borrowed from the arguments, in which many may name one text
  std::optional<std::string> order;  // of a number that keys are compared with
};
struct Limit {
  std::uint32_t offset = 0, count = 0;
};

// A key as it is stored. Numbers: eight bytes that are in order as their values are. Errors: it is no number.
Result<std::string> order_of(const TableInfo& info, std::string_view key);
std::string key_of(const TableInfo& info, std::string_view order);

constexpr std::uint64_t kFieldGas = 4;           // for each field of a table that is looked at
constexpr std::size_t kRowsSizeMax = 16u << 20;  // bytes of the rows that a call has in memory

struct Row {
  std::vector<std::string> values;
  static void fields(auto& self, auto&& field) { field(1, self.values); }
};
// Columns that came after the row are empty in it.
Result<std::optional<Row>> row_at(Call& call, const Table& table, std::string_view order);

struct Match {
  std::string order;
  Row row;
};
using Conditions = std::vector<Condition>;  // those of the key first
Result<std::vector<Match>> matches(Call& call, const Table& table, const Conditions& conditions, Limit limit);
Result<std::uint32_t> count_matches(Call& call, const Table& table, const Conditions& conditions);

}  // namespace hanse::precompiled
