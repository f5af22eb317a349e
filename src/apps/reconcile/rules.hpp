// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rules of a reconciliation. docs/reference/reconcile-rules.md describes each key.
#pragma once

#include <set>

#include "apps/reconcile/ledger.hpp"
#include "apps/reconcile/values/date_text.hpp"
#include "apps/reconcile/values/number_text.hpp"
#include "apps/reconcile/values/text.hpp"
#include "apps/tabular/reader.hpp"
#include "base/config_file.hpp"

namespace re2 {
class RE2;
}

namespace hanse::reconcile {

constexpr std::size_t kFieldCountMax = 16;

struct FileOptions {
  enum class Overlap : std::uint8_t { report, skip, keep };
  enum class Order : std::uint8_t { oldest_first, newest_first };

  tabular::ReadOptions read;
  bool has_header = true;
  std::optional<std::uint64_t> header_row;
  std::uint64_t footer_rows = 0;
  std::vector<std::string> total_labels;  // folded, like the next two
  std::vector<std::string> opening_labels;
  std::vector<std::string> closing_labels;
  std::vector<std::string> sheets;  // If there are any, they replace read.sheet.
  std::string members;              // a wildcard pattern for the files in a ZIP archive
  Overlap overlap = Overlap::report;
  std::optional<Order> order;
  std::shared_ptr<const re2::RE2> ignored_rows;  // shared by copies of the rules
  bool checks_numbers = true;
  bool checks_returns = true;
  bool has_separate_accounts = false;
};

constexpr std::array<std::string_view, 7> kFileOptionKeys{"format",     "encoding", "separator", "sheet",
                                                          "header_row", "widths",   "members"};
// Sets one of kFileOptionKeys from the rules or the command line. Errors: bad_config.
Result<void> set_file_option(FileOptions& options, std::string_view key, const std::string& value);

// True for a row in which any of the columns passes the test.
struct Condition {
  enum class Effect : std::uint8_t { require, exclude, make_negative, mark_unbooked, list_others };
  enum class Test : std::uint8_t { equals, at_least, at_most, matches };

  Effect effect = Effect::require;
  std::vector<std::string> columns;
  std::set<std::string> values;  // folded
  Test test = Test::equals;
  Amount bound;                             // a number, unless `bound_day` is set
  std::optional<std::int64_t> bound_day;    // a local day
  std::shared_ptr<const re2::RE2> pattern;  // shared by copies of the rules
  std::string exclusion;                    // the reason that reports give for an excluded row
};

struct NumberOptions {
  int decimals = 0;
  std::optional<DecimalSeparator> separator;
};

struct Field {
  std::string name;
  std::string file_column;
  std::string chain_column;
  std::shared_ptr<const re2::RE2> file_pattern;  // shared by copies of the rules
  Normalization normalization;
  NumberOptions number;
  bool checks_damage = true;  // False also for fields with only one column.
  std::string lookup_path;
};

struct AmountRule {
  enum class Sign : std::uint8_t { keep, reverse, ignore };

  std::string file_column;  // the amount or the credit; empty if there are no amounts
  std::string debit_column;
  std::string chain_column;
  NumberOptions number;
  Sign sign = Sign::keep;
  std::optional<bool> are_debits_negative;
  bool checks_decimals = true;
  int file_decimals = 0;
  bool has_overpunch = false;
  std::string fee_column;
  std::optional<bool> are_fees_negative;
  std::string balance_column;
  std::string currency_column;
  bool detects_currency_column = false;
  std::string currency;               // of the ledger's amounts: a code, or empty
  std::string file_default_currency;  // of the file's rows that state none
};

struct TimeRule {
  std::string file_column;  // empty if the file has no dates
  std::string clock_column;
  std::string chain_column;
  std::optional<DateFormat> format;
  std::string pattern;
  bool includes_outside_period = false;

  // Parses a file's cell with the pattern, or else with `fallback` as the format.
  std::optional<WrittenTime> parse(const tabular::Cell& cell, DateFormat fallback) const {
    if (pattern.empty() || cell.type == tabular::CellType::date_time) return parse_time(cell.text, fallback);
    return parse_time_with_pattern(cell.text, pattern);
  }
};

struct MatchRule {
  enum class Grouping : std::uint8_t { none, file, chain, both };
  static constexpr std::uint32_t kWholeInBillionths = 1'000'000'000;

  std::string name;
  std::vector<std::size_t> keys;  // indexes into Rules::fields, like `compared`
  bool has_amount_key = false;
  bool has_date_key = false;
  std::vector<std::size_t> compared;
  Grouping grouping = Grouping::none;
  Amount amount_tolerance;
  std::uint32_t amount_tolerance_billionths = 0;  // of the file's amount
  std::optional<std::int64_t> time_tolerance_ms;
  bool pairs_ambiguous_rows = false;
};

struct BalanceRule {
  BalanceQuery chain;
  Amount offset;
  std::set<std::string> file_accounts;  // folded; empty for all
  bool checks_dates = true;
};

struct Rules {
  TimeZone zone;
  std::string state_path;
  std::size_t memory_bytes = 0;
  FileOptions file;
  std::string table;
  std::vector<Field> fields;
  AmountRule amount;
  TimeRule time;
  std::optional<BalanceRule> balance;
  std::vector<Condition> file_conditions;
  std::vector<Condition> chain_conditions;
  std::vector<MatchRule> matches;
  std::map<std::string, std::string> accepted;  // row id to reason

  // At most two sorters and a few spools hold rows at a time.
  std::size_t sorter_bytes() const { return memory_bytes / 3; }
  std::size_t spool_bytes() const { return memory_bytes / 64; }
};

// Reads every key except those that locate the ledger. It accepts a file without match rules, which is enough to list
// tables. Errors: bad_config.
Result<Rules> read_rules(ConfigFile& config, const std::string& directory);

}  // namespace hanse::reconcile
