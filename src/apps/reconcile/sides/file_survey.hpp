// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The first pass over a business file. It decides each column's format, and saves the cells that the rules use, so
// that the file is decoded only once.
#pragma once

#include <bitset>

#include "apps/reconcile/accounts/statement.hpp"
#include "apps/reconcile/sides/header.hpp"
#include "apps/reconcile/sides/row_filter.hpp"
#include "apps/reconcile/storage/spool.hpp"

namespace hanse::reconcile {

using FieldSet = std::bitset<kFieldCountMax>;

// A row reduced to its cleaned cells.
struct SavedRow {
  enum class Kind : std::uint8_t {
    data,
    title,
    total,
    remark,  // a single cell that is no amount
    malformed,
    opening_balance,
    closing_balance,
    // The reader of a statement has classified these, and `text` has the reason.
    note,
    wrong_total,
    unreadable,
  };
  // Indexes into `cells`. The fields follow.
  static constexpr std::size_t kAmount = 0;
  static constexpr std::size_t kDebit = 1;
  static constexpr std::size_t kFee = 2;
  static constexpr std::size_t kBalance = 3;
  static constexpr std::size_t kCurrency = 4;
  static constexpr std::size_t kTime = 5;
  static constexpr std::size_t kFirstField = 6;

  std::uint64_t number = 0;
  Kind kind = Kind::data;
  std::string_view exclusion;  // Of a reversal, only one that must also apply to its payment.
  struct Marks {
    bool is_negative = false;
    bool is_unbooked = false;
    bool is_reversal = false;
    bool is_excluded_alone = false;  // True for a reversal that the filters would exclude by its own cells.
    bool has_booking_date = false;
  } marks;
  std::string_view unit;  // what the amount's format or the entry's type says about its currency and sign
  std::string_view balance_unit;
  std::string_view text;  // the start of the whole row, unless it is data
  std::vector<tabular::Cell> cells;

  void save(std::string& item) const;
  void load(std::string_view item);
};

struct SurveyedFile {
  Spool rows;
  tabular::FileInfo info;
  std::vector<Statement> statements;        // empty for a table
  std::uint64_t row_count = 0;              // without the header and empty rows
  std::uint64_t footer_start = UINT64_MAX;  // the number of the first of the footer_rows
  std::uint64_t last_data_row = 0;
  std::vector<DecimalSeparator> separators;  // by cell
  std::set<std::string> currencies;          // that the titles and the amount's header state
  bool has_unstated_currency = false;        // set by read_file_records()
  DateFormat date_format = DateFormat::dmy;
  bool are_debits_negative = false;
  FieldSet has_intact_long_ids;
  Caveats caveats;
};

// Errors: those of tabular::Reader, and bad_config for a missing or ambiguous column.
Result<SurveyedFile> survey_file(tabular::Reader& reader, const Rules& rules);

}  // namespace hanse::reconcile
