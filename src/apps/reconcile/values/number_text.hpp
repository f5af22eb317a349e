// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads numbers as people and accounting systems write them.
#pragma once

#include "apps/reconcile/values/amount.hpp"

namespace hanse::reconcile {

enum class DecimalSeparator : std::uint8_t { point, comma };
constexpr std::array<std::string_view, 2> kDecimalSeparatorNames{"point", "comma"};

// Parses cleaned text with optional digit grouping, currency and accounting sign. One or two dashes are zero.
std::optional<Amount> parse_local_number(std::string_view text, DecimalSeparator separator);
// Returns the codes that the currency in an amount can stand for, such as "CNY JPY" for ¥, or an empty string.
std::string_view currencies_in_amount(std::string_view text);
// Does the same for the cell of a currency column. Text that is not a known symbol is a code, in upper case.
std::string currencies_in_cell(std::string_view text);
// Does the same for a word, but returns an empty string unless the whole word is a code or a symbol.
std::string_view currencies_in_word(std::string_view word);
// Returns true if two such lists have a code in common, or if one of them is empty.
bool may_be_same_currency(std::string_view first, std::string_view second);
// Parses a workbook's number, without the binary noise in a value such as 0.30000000000000004.
std::optional<Amount> parse_workbook_number(std::string_view text);

}  // namespace hanse::reconcile
