// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a run compared and what it found, without the individual rows.
#pragma once

#include "apps/reconcile/accounts/history.hpp"
#include "apps/reconcile/report/bridge.hpp"
#include "base/display/text_table.hpp"
#include "base/verdict.hpp"

namespace hanse::reconcile {

struct Summary {
  std::string file_name;
  std::string file_sha256;
  std::string file_format;
  std::string rules_sha256;
  LedgerDescription ledger;
  std::string table;
  BlockRange blocks;
  std::string from;  // These two are empty if the period is open.
  std::string to;
  std::string time_zone;
  // On each side, the classes add up to the rows that were read plus those that were carried in.
  ClassTotals classes;
  Tallies read;
  Tallies carried;
  std::vector<std::string> notes;
  Verdict doubts;
  std::vector<BridgeLine> bridge;
  std::vector<Account> accounts;
  bool is_completeness_checked = false;
  bool is_currency_checked = false;
  std::optional<BalanceComparison> balance;
  TextRow columns;
  std::vector<TextRow> first_differences;

  Tallies total() const;
  std::uint64_t difference_count() const;
  // Differences make it fail, and doubts make it incomplete.
  Verdict verdict() const;
  std::vector<std::string> notes_and_doubts() const;
  void add(const Caveats& caveats);
};

// Returns a sentence such as "3 differences."
std::string describe_outcome(const Summary& summary);
// Returns pairs of a label and a value.
std::vector<TextRow> fact_rows(const Summary& summary);
// Returns a header, a row for each class that occurs, and the totals.
std::vector<TextRow> total_rows(const Summary& summary);
// Returns the bridge, with the same header.
std::vector<TextRow> bridge_rows(const Summary& summary);
// Returns an object with the line's non-empty cells.
std::string line_json(const TextRow& columns, const TextRow& cells);

// The command adds the verdict and its doubts to the text and to the JSON, so only a report sets `has_verdict`.
std::string to_text(const Summary& summary);
std::string to_json(const Summary& summary, bool has_verdict = false);

}  // namespace hanse::reconcile
