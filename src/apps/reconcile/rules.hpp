// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rules of a reconciliation. docs/reference/reconcile-rules.md describes each key.
#pragma once

#include <set>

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
  tabular::ReadOptions read;
  bool has_header = true;
  std::optional<std::uint64_t> header_row;
  std::uint64_t footer_rows = 0;
  std::vector<std::string> total_labels;  // folded
};

constexpr std::array<std::string_view, 5> kFileOptionKeys{"format", "encoding", "separator", "sheet", "header_row"};
// Sets one of kFileOptionKeys from the rules or the command line. Errors: bad_config.
Result<void> set_file_option(FileOptions& options, std::string_view key, const std::string& value);

// True for a row in which any of the columns has any of the values.
struct Condition {
  enum class Effect : std::uint8_t { require, exclude, make_negative };

  Effect effect = Effect::require;
  std::vector<std::string> columns;
  std::set<std::string> values;  // folded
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
  bool checks_damage = true;  // False also for fields that no match rule uses.
};

struct AmountRule {
  enum class Sign : std::uint8_t { keep, reverse, ignore };

  std::string file_column;  // the amount or the credit; empty if there are no amounts
  std::string debit_column;
  std::string chain_column;
  NumberOptions number;
  Sign sign = Sign::keep;
  std::optional<bool> are_debits_negative;
};

struct TimeRule {
  std::string file_column;  // empty if the file has no dates
  std::string clock_column;
  std::string chain_column;
  std::optional<DateFormat> format;
  bool includes_outside_period = false;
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

struct Rules {
  TimeZone zone;
  std::string state_path;
  std::size_t memory_bytes = 0;
  FileOptions file;
  std::string table;
  std::vector<Field> fields;
  AmountRule amount;
  TimeRule time;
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
