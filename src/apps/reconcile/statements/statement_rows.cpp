// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/statements/statement_rows.hpp"

#include "apps/reconcile/storage/packing.hpp"
#include "apps/reconcile/values/date_text.hpp"
#include "apps/reconcile/values/text.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::uint64_t kStatementCountMax = 100'000;

}  // namespace

std::string StatementRows::describe_statement() const {
  return printable(fmt::format("statement {} of account {}", excerpt(statement_.name), excerpt(statement_.account)));
}

void StatementRows::add_day(std::string_view day) {
  const auto time = parse_unambiguous_time(day);
  if (time) statement_.days.add(time->local_ms / kDayMs);
  statement_.has_stated_days |= time.has_value();
}

void StatementRows::add_row(const std::array<std::string_view, kStatementColumns.size()>& cells) {
  item_.clear();
  for (const std::string_view cell : cells) pack_text(item_, cell);
  rows_.add(item_);
  ++row_count_;
}

void StatementRows::add_entry(const StatementEntry& entry) {
  const std::string_view currency = entry.currency.empty() ? statement_.currency : entry.currency;
  const std::string amount = entry.amount.to_text();
  ++totals_.count;
  if (entry.status == "booked") {
    if (statement_.opening && currency != statement_.currency) {
      add_remark(kUnreadableStatus, fmt::format("an entry of {} {} is in a statement in {}", amount, excerpt(currency),
                                                excerpt(statement_.currency)));
      return;
    }
    (entry.amount.is_negative() ? totals_.debits : totals_.credits) += entry.amount.abs();
  }
  add_row({entry.date.empty() ? entry.value_date : entry.date, entry.value_date, amount, currency, entry.reference,
           entry.bank_reference, entry.counterparty, entry.counterparty_account, entry.description, entry.type,
           entry.status, entry.is_reversal ? "true" : "false", statement_.account, statement_.name,
           entry.creditor_reference, entry.date, entry.is_batch ? "true" : ""});
}

void StatementRows::add_remark(std::string_view status, std::string_view text) {
  std::array<std::string_view, kStatementColumns.size()> cells;
  cells[statement_column("description")] = text;
  cells[statement_column("status")] = status;
  add_row(cells);
}

void StatementRows::check_total(std::string_view what, const std::optional<Amount>& stated, const Amount& computed) {
  const std::string subject = statement_.account.empty() && statement_.name.empty() ? "" : describe_statement() + ": ";
  if (stated == computed)
    add_remark(kNoteStatus, fmt::format("{}{} is correct: {}", subject, what, computed.to_text()));
  else
    add_remark(kWrongTotalStatus, fmt::format("{}{} is {}, but the entries give {}", subject, what,
                                              stated ? stated->to_text() : "not a number", computed.to_text()));
}

Result<void> StatementRows::end_statement(bool requires_closing) {
  if (statements_.size() == kStatementCountMax)
    return fail(Code::too_large, "the file has more than {} statements; split it", kStatementCountMax);
  if (const auto& opening = statement_.opening; opening && statement_.closing) {
    Amount computed = *opening - totals_.debits;
    check_total(fmt::format("the closing balance (opening {})", opening->to_text()), statement_.closing,
                computed += totals_.credits);
  } else if (requires_closing && !statement_.closing) {
    add_remark(kWrongTotalStatus, describe_statement() + " has no closing balance; get a complete statement");
  }
  statement_.is_opening_stated = statement_.opening.has_value();
  statement_.is_closing_stated = statement_.closing.has_value();
  statement_.name = "statement " + excerpt(statement_.name);
  statement_.last_row = row_count_;
  statements_.push_back(std::exchange(statement_, {}));
  totals_ = {};
  return {};
}

std::optional<Amount> parse_statement_amount(std::string_view text, int decimals) {
  if (!text.starts_with("+-")) consume(text, "+");
  std::string plain(text);
  std::ranges::replace(plain, ',', '.');
  return std::ranges::any_of(plain, is_letter) ? std::nullopt : Amount::parse(plain, decimals);
}

std::string to_iso_date(std::string_view digits) {
  std::string date(digits);
  if (!is_all_digits(digits) || (digits.size() != 6 && digits.size() != 8)) return date;
  if (digits.size() == 6) date.insert(0, digits[0] < '7' ? "20" : "19");
  return date.insert(6, "-").insert(4, "-");
}

}  // namespace hanse::reconcile
