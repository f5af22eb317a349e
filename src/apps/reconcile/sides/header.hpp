// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds the header of a business file below any title rows, and recognises the labels of total rows.
#pragma once

#include "apps/reconcile/rules.hpp"

namespace hanse::reconcile {

struct Header {
  std::optional<std::uint64_t> row;  // none if the file has no header
  std::vector<std::string> names;

  // Resolves a name or a position such as $3. Errors: bad_config if no column or several columns have the name.
  Result<std::size_t> find(std::string_view reference) const;
  bool is_repeated_by(const tabular::Row& other) const;
};

// The names that mark a currency column, or the currency in a title, as column_key() returns them.
constexpr std::string_view kCurrencyColumns[] = {"currency", "currencycode", "ccy", "währung",
                                                 "waehrung", "devise",       "币种"};

// Returns the form in which column names are compared.
std::string column_key(std::string_view name);

// Returns the first row that has the most `references`, or else the row that looks most like a header. Rewinds the
// reader.
Result<Header> find_header(tabular::Reader& reader, const FileOptions& options,
                           const std::vector<std::string>& references);

enum class TotalLabel : std::uint8_t { none, prefix, exact };
// Checks the row's first non-empty cell.
TotalLabel find_total_label(const tabular::Row& row, const FileOptions& options);
// Returns true if any cell starts with one of the folded labels.
bool has_label(const tabular::Row& row, const std::vector<std::string>& labels);

}  // namespace hanse::reconcile
