// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/filter_survey.hpp"

#include "apps/reconcile/sides/returns.hpp"
#include "apps/reconcile/statements/statement_rows.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kListedValueCountMax = 10;

// A batch's payments, and the payment that a reversal undoes, have the same value in these columns.
bool is_shared_column(std::size_t column) {
  return column == statement_column("account") || column == statement_column("currency") ||
         column == statement_column("status") || column == statement_column("amount");
}

bool is_detail_column(std::size_t column) {
  return (column >= statement_column("reference") && column <= statement_column("description")) ||
         column == statement_column("creditor_reference");
}

constexpr FilterResult kNotBooked{.exclusion = "as not booked", .evidence = Evidence::named};

}  // namespace

FilterSurvey::FilterSurvey(const Rules& rules, const tabular::FileInfo& info, std::span<const std::size_t> columns)
    : rules_(rules), info_(info), columns_(columns) {
  reads_booking_date_ = column_key(rules.time.file_column) != column_key("value_date");
  for (const Condition& condition : rules.file_conditions) {
    const bool is_required = condition.effect == Condition::Effect::require;
    for (const std::string& column : condition.columns) {
      selects_status_ |= is_required && column_key(column) == "status";
      selects_reversals_ |= column_key(column) == "reversal";
    }
  }
}

// A reversal or a batch stands for payments whose cells are not all known.
FilterResult FilterSurvey::apply_to_entry(const tabular::Row& row, FilterResult own, SavedRow::Marks& marks) const {
  marks.has_booking_date = reads_booking_date_ && !row.at(statement_column("booking_date")).text.empty();
  marks.is_unbooked = row.at(statement_column("status")).text != "booked";
  if (marks.is_unbooked && !selects_status_) return kNotBooked;
  marks.is_excluded_alone = !own.exclusion.empty();
  marks.is_reversal =
      row.at(statement_column("reversal")).text == "true" && (marks.is_excluded_alone || !selects_reversals_);
  if (!marks.is_reversal && (own.exclusion.empty() || row.at(statement_column("batch")).text.empty())) return own;

  // Fees can change the amount of a return, so only its direction is known to be the opposite of its payment's.
  const bool is_debit = row.at(statement_column("amount")).text.starts_with('-');
  const auto apply_with = [&](std::string_view opposite) {
    return apply_filters(rules_.file_conditions, rules_, [&](std::size_t i) -> tabular::Cell {
      const std::size_t column = columns_[i];
      if (marks.is_reversal && column == statement_column("amount"))
        return {tabular::CellType::number, opposite.substr(is_debit ? 1 : 0)};
      const bool is_known = marks.is_reversal ? is_shared_column(column) : !is_detail_column(column);
      return is_known ? row.at(column) : tabular::Cell{tabular::CellType::error, "#UNKNOWN"};
    });
  };
  FilterResult known = apply_with("-0.00001");
  if (known.evidence != Evidence::none) known = apply_with("-1000000000000000");
  if (marks.is_reversal && !marks.is_excluded_alone && !known.exclusion.empty()) known.exclusion = kExcludedReturn;
  if (known.evidence != Evidence::none) return known;
  own.evidence = Evidence::none;
  return marks.is_reversal ? FilterResult() : own;
}

void FilterSurvey::apply(const tabular::Row& row, SavedRow& saved) {
  FilterResult result =
      apply_filters(rules_.file_conditions, rules_, [&](std::size_t i) { return row.at(columns_[i]); });
  saved.marks = {.is_negative = result.is_negative, .is_unbooked = result.is_unbooked};
  if (result.is_unbooked) result = kNotBooked;
  else if (tabular::is_statement(info_.format) && saved.kind == SavedRow::Kind::data)
    result = apply_to_entry(row, result, saved.marks);
  saved.exclusion = result.exclusion;
  if (saved.kind != SavedRow::Kind::data && saved.kind != SavedRow::Kind::remark) return;
  if (result.exclusion.empty()) {
    has_credit_marks_ |= result.sign_evidence == Evidence::read;
    if (result.sign_evidence == Evidence::none && unsigned_row_ == 0) unsigned_row_ = row.number;
  } else if (result.evidence != Evidence::named) {
    std::set<std::string>& values = unlisted_.try_emplace(result.column, row.number).first->second.values;
    if (values.size() < kListedValueCountMax)
      values.insert(printable(excerpt(trimmed(row.at(columns_[result.column]).text))));
  }
}

void FilterSurvey::report(std::uint64_t footer_start, Caveats& caveats) const {
  for (const auto& [column, finding] : unlisted_) {
    if (finding.first_row >= footer_start) continue;
    caveats.doubts.push_back(fmt::format(
        R"(the filter on {0} excludes rows by values that the rules do not list, first in row {1}. If these rows are )"
        R"(intact and need no counterpart, add {0} = "{2}" to [file.except].{3})",
        printable(filter_columns(rules_.file_conditions)[column]), finding.first_row,
        fmt::join(finding.values, R"(", ")"),
        tabular::is_statement(info_.format) ? " For a batch, add its type or batch = true instead." : ""));
  }
  if (unsigned_row_ > 0 && unsigned_row_ < footer_start && has_credit_marks_)
    caveats.doubts.push_back(fmt::format(
        "the sign of row {} is unknown, because its cell for file_negative_if is empty or an error. Correct the cell.",
        unsigned_row_));
}

}  // namespace hanse::reconcile
