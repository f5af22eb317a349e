// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the parsers of bank statements share: the columns of an entry, and the checks of a statement's balances.
#pragma once

#include "apps/reconcile/accounts/statement.hpp"
#include "apps/reconcile/storage/spool.hpp"

namespace hanse::reconcile {

constexpr std::array<std::string_view, 17> kStatementColumns{"date",
                                                             "value_date",
                                                             "amount",
                                                             "currency",
                                                             "reference",
                                                             "bank_reference",
                                                             "counterparty",
                                                             "counterparty_account",
                                                             "description",
                                                             "type",
                                                             "status",
                                                             "reversal",
                                                             "account",
                                                             "statement",
                                                             "creditor_reference",
                                                             "booking_date",
                                                             "batch"};
consteval std::size_t statement_column(std::string_view name) {
  std::size_t index = 0;
  while (kStatementColumns.at(index) != name) ++index;
  return index;
}
// A row with one of these statuses is not an entry, and has only a description.
constexpr std::string_view kNoteStatus = "not_data";
constexpr std::string_view kWrongTotalStatus = "wrong_total";
constexpr std::string_view kUnreadableStatus = "unreadable";

// Dates are in ISO 8601. Credits are positive.
struct StatementEntry {
  std::string_view date, value_date;
  Amount amount;
  std::string_view currency;  // The default is that of the statement.
  std::string_view reference, bank_reference, counterparty, counterparty_account, description, type;
  std::string_view status = "booked";
  bool is_reversal = false;  // or a return
  std::string_view creditor_reference;
  bool is_batch = false;  // True if the entry may contain payments that its references do not describe.
};

// Of a statement's entries. Both sums are positive.
struct EntryTotals {
  Amount credits, debits;
  std::uint64_t count = 0;
};

// Collects rows. A parser sets the fields of statement(), adds the entries, and then ends the statement.
class StatementRows {
 public:
  Statement& statement() { return statement_; }
  const EntryTotals& totals() const { return totals_; }  // The sums are of the booked entries.
  // The statements that have ended. Their movement and digest are not yet known.
  std::vector<Statement>& statements() { return statements_; }
  // Each item has one packed text per column. The reader clears the spool.
  Spool& rows() { return rows_; }

  // Adds a day, in ISO 8601, that the statement says it covers. Ignores an invalid date.
  void add_day(std::string_view day);
  void add_entry(const StatementEntry& entry);
  void add_remark(std::string_view status, std::string_view text);
  // Adds a row that says whether a total that the bank states is right.
  void check_total(std::string_view what, const std::optional<Amount>& stated, const Amount& computed);
  // Checks the balances, and starts the next statement. Errors: too_large.
  Result<void> end_statement(bool requires_closing);

 private:
  std::string describe_statement() const;
  void add_row(const std::array<std::string_view, kStatementColumns.size()>& cells);

  Statement statement_;
  EntryTotals totals_;
  std::vector<Statement> statements_;
  Spool rows_{std::size_t{4} << 20};
  std::string item_;
  std::uint64_t row_count_ = 0;
};

// Parses a number with an optional sign, a decimal point or comma, and no grouping.
std::optional<Amount> parse_statement_amount(std::string_view text, int decimals = 0);
// Converts YYMMDD or YYYYMMDD to ISO 8601, and returns any other text unchanged.
std::string to_iso_date(std::string_view digits);

}  // namespace hanse::reconcile
