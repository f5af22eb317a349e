// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/stray_payments.hpp"

#include <re2/re2.h>

#include <ranges>

#include "apps/reconcile/values/format_survey.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kCoverRowCountMax = 200;
constexpr const char* kBalanceLabel =
    R"(^((opening|closing|starting|beginning|ending|previous|available|current|old) balance|balance$|)"
    R"((anfangs|end|alter |neuer )?saldo$|kontostand|solde$|(期初|期末)?余额))";
constexpr const char* kTitleLabel =
    R"(^(account|iban|customer|client|branch|statement|balance|period|year|date|from|page|printed|created|generated|)"
    R"(version|konto|kontonummer|kunde|kundennummer|blz|auszug|saldo|zeitraum|datum|seite|compte|账号|账户))"
    R"(( no\.?| number| id| on| date)?( .*)?$)";

std::size_t column_or_none(const Header& header, const std::string& reference) {
  return reference.empty() ? SIZE_MAX : header.find(reference).value_or(SIZE_MAX);
}

// Text that only starts with a label, such as "Account fee", can also describe a payment.
TotalLabel find_title_label(const tabular::Row& row, const std::string& first, const FileOptions& options) {
  static const RE2 kPattern(kTitleLabel);
  if (first.ends_with(':') || has_label(row, options.total_labels)) return TotalLabel::exact;
  std::string rest;
  if (!RE2::PartialMatch(first, kPattern, nullptr, nullptr, &rest)) return find_total_label(row, options);
  return rest.empty() ? TotalLabel::exact : TotalLabel::prefix;
}

bool is_balance_label(const std::string& folded) {
  static const RE2 kPattern(kBalanceLabel);
  return RE2::PartialMatch(folded, kPattern);
}

}  // namespace

PaymentDetector::PaymentDetector(const Header& header, const Rules& rules)
    : rules_(rules),
      column_count_(header.names.size()),
      amount_column_(column_or_none(header, rules.amount.file_column)),
      debit_column_(column_or_none(header, rules.amount.debit_column)),
      date_column_(column_or_none(header, rules.time.file_column)) {}

void PaymentDetector::set_previous_row(const tabular::Row& row) {
  balance_columns_.clear();
  for (std::size_t i = 0; i < row.cells.size(); ++i)
    if (is_balance_label(fold_text(row.cells[i].text))) balance_columns_.insert(i);
}

PaymentLikeness PaymentDetector::check(const tabular::Row& row) const {
  bool has_amount = false, has_date = false;  // in the columns that the rules name
  bool has_any_cents = false, has_any_date = false;
  std::size_t value_count = 0;
  std::string first, buffer;
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    const std::string_view text = clean_cell(row.cells[i].text, buffer);
    if (text.empty()) continue;
    const std::string folded = fold_text(text);
    if (is_balance_label(folded)) return PaymentLikeness::none;
    if (++value_count == 1) first = folded;
    const bool is_number = !balance_columns_.contains(i) && FormatSurvey().add_number(text, 0);
    const bool is_date = FormatSurvey().add_date(text, 0);
    has_amount |= is_number && (i == amount_column_ || i == debit_column_);
    has_date |= i == date_column_ &&
                (is_date || rules_.time.parse({row.cells[i].type, text}, rules_.time.format.value_or(DateFormat::ymd)));
    has_any_cents |= is_number && text.find_first_of(".,") != text.npos;
    has_any_date |= is_date && !is_number;
  }
  const TotalLabel label = find_title_label(row, first, rules_.file);
  if (has_amount && has_date && label != TotalLabel::exact) return PaymentLikeness::dated;
  if (label == TotalLabel::none && has_any_cents && has_any_date && value_count > 2) return PaymentLikeness::dated;
  const bool is_labelled = label == TotalLabel::exact || find_total_label(row, rules_.file) != TotalLabel::none;
  return has_amount && !is_labelled ? PaymentLikeness::undated : PaymentLikeness::none;
}

// Such a cell has the rest of one row and the start of another, and so a row's separators for each line break.
bool PaymentDetector::has_swallowed_rows(const tabular::Row& row, std::string_view separator) const {
  const std::size_t amount_column = std::min(amount_column_, debit_column_);
  if (column_count_ < 2 || amount_column == SIZE_MAX) return false;
  for (std::size_t i = 0; i < row.cells.size(); ++i) {
    const std::string_view text = row.cells[i].text;
    if (!text.contains('\n')) continue;
    std::vector<std::string_view> values;
    for (const auto line : std::views::split(text, '\n'))
      for (const auto value : std::views::split(line, separator)) values.emplace_back(value.begin(), value.end());
    const auto line_breaks = static_cast<std::size_t>(std::ranges::count(text, '\n'));
    if (values.size() != line_breaks * column_count_ + 1) continue;
    const std::string_view amount =
        trimmed(values[(amount_column + column_count_ - i % column_count_) % column_count_]);
    if (amount.empty() ? debit_column_ != SIZE_MAX : FormatSurvey().add_number(amount, 0)) return true;
  }
  return false;
}

Result<bool> may_have_payments(const std::string& path, const tabular::ReadOptions& sheet, const Header& header,
                               const Rules& rules) {
  std::set<std::string> names;
  for (const std::string& name : header.names) names.insert(column_key(name));
  names.erase("");
  const auto is_name = [&](const tabular::Cell& cell) { return names.contains(column_key(cell.text)); };
  const auto has_digit = [](const tabular::Cell& cell) { return std::ranges::any_of(cell.text, is_digit); };
  const auto reader = TRY(tabular::open_reader(path, sheet));
  PaymentDetector detector(header, rules);
  bool is_below_header = false;  // The sheet's own header may list the columns in another order.
  for (std::size_t count = 0; count <= kCoverRowCountMax; ++count) {
    const tabular::Row* row = TRY(reader->next());
    if (row == nullptr) return false;
    if (detector.check(*row) != PaymentLikeness::none) return true;
    if (is_below_header && std::ranges::any_of(row->cells, has_digit) &&
        find_total_label(*row, rules.file) == TotalLabel::none)
      return true;
    is_below_header |= std::ranges::count_if(row->cells, is_name) > 1;
    detector.set_previous_row(*row);
  }
  return true;
}

}  // namespace hanse::reconcile
