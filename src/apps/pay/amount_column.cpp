// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/pay/amount_column.hpp"

#include "apps/reconcile/values/text.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"

namespace hanse::pay {

using reconcile::Amount;
using reconcile::DecimalSeparator;

std::string AmountColumn::without_symbol(std::string_view text) const {
  std::string buffer;
  text = reconcile::clean_cell(text, buffer);
  const bool has_symbol = !token_.symbol.empty() && reconcile::is_letter(token_.symbol.front()) &&
                          in_lower_case(text).ends_with(in_lower_case(token_.symbol));
  return std::string(trimmed(text.substr(0, text.size() - (has_symbol ? token_.symbol.size() : 0))));
}

void AmountColumn::survey(const tabular::Cell& cell, std::uint64_t line) {
  if (cell.type == tabular::CellType::text) survey_.add_number(without_symbol(cell.text), line);
}

Result<void> AmountColumn::choose_separator(std::string_view given) {
  const reconcile::FormatDecision decision = survey_.decide();
  is_separator_given_ = !given.empty();
  if (!is_separator_given_ && !decision.problem.empty())
    return fail(Code::bad_request, "the column of amounts {}; correct it, or add --decimal-separator point or comma",
                decision.problem);
  if (is_separator_given_) separator_ = given == "comma" ? DecimalSeparator::comma : DecimalSeparator::point;
  else separator_ = static_cast<DecimalSeparator>(decision.format);
  return {};
}

// A symbol such as USDC stands for the currency that it contains.
Result<void> AmountColumn::check_currency(std::string_view codes) const {
  const std::string symbol = reconcile::currencies_in_cell(token_.symbol);
  const auto fits = [&](std::string_view own) { return !own.empty() && reconcile::may_be_same_currency(codes, own); };
  if (codes.empty() || fits(symbol) || (symbol.size() == 4 && (fits(symbol.substr(0, 3)) || fits(symbol.substr(1)))))
    return {};
  return fail(Code::bad_request, "the currency is {:.40}, but the token's symbol is {:.40}",
              codes.contains(' ') ? "another one" : printable(codes), printable(token_.symbol));
}

Result<void> AmountColumn::check_currencies_in(std::string_view text) const {
  for (std::size_t start = 0; start < text.size();) {
    const std::size_t end = std::min(text.find_first_of(" :()[],", start), text.size());
    TRY(check_currency(reconcile::currencies_in_word(text.substr(start, end - start))));
    start = end + 1;
  }
  return {};
}

Result<Amount> AmountColumn::read_text(const std::string& text) const {
  TRY(check_currency(reconcile::currencies_in_amount(text)));
  const auto amount = reconcile::parse_local_number(text, separator_);
  // A spreadsheet rounds a number that it saves with an exponent.
  if (!amount || in_lower_case(text).contains("e+"))
    return fail(Code::bad_request, "\"{:.100}\" is not an amount", printable(text));
  // Other rows may show that the point is the decimal separator, but whoever typed 2.000 may have meant thousands.
  const auto other = reconcile::parse_local_number(
      text, separator_ == DecimalSeparator::point ? DecimalSeparator::comma : DecimalSeparator::point);
  if (other && *other > *amount && token_.decimals < 3 && !is_separator_given_)
    return fail(Code::bad_request, "the amount {} can mean {} or {}", printable(text), amount->to_text(),
                other->to_text());
  return *amount;
}

Result<U256> AmountColumn::read(const tabular::Cell& cell) const {
  if (cell.is_merged) return fail(Code::bad_request, "the amount's cell is merged with the one above");
  TRY(check_currencies_in(cell.unit));
  std::optional<Amount> amount;
  if (cell.type == tabular::CellType::text) amount = TRY(read_text(without_symbol(cell.text)));
  if (cell.type == tabular::CellType::number)
    amount = is_workbook_ ? reconcile::parse_workbook_number(cell.text) : Amount::parse(cell.text);
  if (!amount || *amount <= Amount() || cell.unit.ends_with('-'))
    return fail(Code::bad_request, "\"{:.100}\" is not a positive amount", printable(cell.text));
  return shell::parse_tokens(amount->to_text(), token_);
}

}  // namespace hanse::pay
