// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/stray_numbers.hpp"

#include <re2/re2.h>

#include <ranges>

#include "apps/reconcile/values/format_survey.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kCoverRowCountMax = 200;

bool is_number(std::string_view text) {
  return std::ranges::any_of(text, is_digit) && FormatSurvey().add_number(trimmed(text), 0);
}

bool contains_number(const tabular::Cell& cell) {
  static const RE2 kDecimals(R"((^|[^\d.,]|\d{3}[.,]?)\d{1,3}[.,]\d\d($|[^\d.,/]|[.,]($|\D)))");
  std::string buffer;
  const std::string_view text = clean_cell(cell.text, buffer);
  if (cell.type == tabular::CellType::number || cell.type == tabular::CellType::error) return true;
  if (cell.type != tabular::CellType::text || !std::ranges::any_of(text, is_digit)) return false;
  for (const char separator : std::string_view(",;|\t"))
    for (const auto part : std::views::split(text, separator))
      if (is_number({part.begin(), part.end()})) return true;
  return RE2::PartialMatch({text.data(), text.size()}, kDecimals) || !currencies_in_amount(text).empty();
}

}  // namespace

bool has_number(const tabular::Row& row) { return std::ranges::any_of(row.cells, contains_number); }

// Such a cell has the rest of one row and the start of another, and so a row's separators for each line break.
bool has_swallowed_rows(const tabular::Row& row, std::string_view separator, std::size_t column_count,
                        std::size_t amount_column) {
  for (std::size_t i = 0; i < row.cells.size() && column_count > 1; ++i) {
    const std::string_view text = row.cells[i].text;
    if (!text.contains('\n')) continue;
    std::vector<std::string_view> values;
    for (const auto line : std::views::split(text, '\n'))
      for (const auto value : std::views::split(line, separator)) values.emplace_back(value.begin(), value.end());
    const auto line_breaks = static_cast<std::size_t>(std::ranges::count(text, '\n'));
    if (values.size() != (line_breaks * column_count) + 1) continue;
    const std::string_view amount = values[(amount_column + column_count - (i % column_count)) % column_count];
    if (trimmed(amount).empty() || is_number(amount)) return true;
  }
  return false;
}

Result<bool> may_have_numbers(const std::string& path, const tabular::ReadOptions& sheet) {
  const auto reader = TRY(tabular::open_reader(path, sheet));
  for (std::size_t count = 0; count <= kCoverRowCountMax; ++count) {
    const tabular::Row* row = TRY(reader->next());
    if (row == nullptr || has_number(*row)) return row != nullptr;
  }
  return true;
}

}  // namespace hanse::reconcile
