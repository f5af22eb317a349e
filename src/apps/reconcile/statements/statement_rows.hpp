// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the parsers of bank statements share: the columns of an entry, and the checks of a statement's balances.
#pragma once

#include <set>

#include "apps/reconcile/ledger.hpp"
#include "apps/reconcile/storage/spool.hpp"
#include "apps/reconcile/values/amount.hpp"

namespace hanse::reconcile {

constexpr std::array<std::string_view, 14> kStatementColumns{
    "date",        "value_date",     "amount",       "currency",
    "reference",   "bank_reference", "counterparty", "counterparty_account",
    "description", "type",           "status",       "reversal",
    "account",     "statement"};
constexpr std::size_t kStatementAmountColumn = 2;
constexpr std::size_t kStatementDescriptionColumn = 8;
constexpr std::size_t kStatementStatusColumn = 10;
constexpr std::size_t kStatementReversalColumn = 11;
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
  bool is_reversal = false;
};

struct Statement {
  std::string account, id, currency;
  std::optional<Amount> opening, closing;
  Amount credits, debits;  // of the booked entries; both positive
  std::uint64_t entry_count = 0;
};

struct StatementFindings {
  // Each account's distinct pairs of an opening and a closing balance.
  std::map<std::string, std::set<std::pair<Amount, Amount>>> balances;
  // A page that announces page N adds N, and that page subtracts N. The sum is zero if no page is missing.
  std::int64_t open_pages = 0;
  std::uint64_t unchecked_count = 0;  // statements whose format does not require both balances
  std::uint64_t unsplit_count = 0;    // batch entries whose details do not add up
  std::vector<std::string> doubts;
  std::string first_day, last_day;  // that the statements cover, in ISO 8601; empty if they name none

  void add_day(std::string_view day);  // Ignores an invalid date.
  void add(const StatementFindings& other);
  // Call this after adding all files. Statements that may overlap cannot be expected to follow each other.
  Caveats caveats(bool may_overlap) const;
};

// Collects rows. A parser sets the fields of statement(), adds the entries, and then ends the statement.
class StatementRows {
 public:
  Statement& statement() { return statement_; }
  StatementFindings& findings() { return findings_; }
  // Each item has one packed text per column. The reader clears the spool.
  Spool& rows() { return rows_; }
  bool has_statements() const { return statement_count_ > 0; }

  void add_entry(const StatementEntry& entry);
  void add_remark(std::string_view status, std::string_view text);
  // Adds a row that says whether a total that the bank states is right.
  void check_total(std::string_view what, const std::optional<Amount>& stated, const Amount& computed);
  // Checks the balances, and starts the next statement. Errors: too_large.
  Result<void> end_statement(bool requires_balances);

 private:
  std::string describe_statement() const;

  Statement statement_;
  StatementFindings findings_;
  Spool rows_{std::size_t{4} << 20};
  std::string item_;
  std::uint64_t statement_count_ = 0;
  std::set<std::uint64_t> digests_;  // of the statements that have entries
};

// Parses a number with an optional sign, a decimal point or comma, and no grouping.
std::optional<Amount> parse_statement_amount(std::string_view text, int decimals = 0);
// Converts YYMMDD or YYYYMMDD to ISO 8601, and returns any other text unchanged.
std::string to_iso_date(std::string_view digits);

}  // namespace hanse::reconcile
