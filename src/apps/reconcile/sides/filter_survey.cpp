// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/filter_survey.hpp"

#include "apps/reconcile/sides/returns.hpp"
#include "apps/reconcile/sides/stray_numbers.hpp"
#include "apps/reconcile/statements/statement_rows.hpp"

namespace hanse::reconcile {
namespace {

bool is_ascii_text(std::string_view text) {
  return std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; });
}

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

FilterSurvey::FilterSurvey(const Rules& rules, const tabular::FileInfo& info, std::span<const std::size_t> columns,
                           std::size_t header_size)
    : rules_(rules), info_(info), columns_(columns), usual_sizes_{header_size} {
  reads_booking_date_ = column_key(rules.time.file_column) != column_key("value_date");
  for (const Condition& condition : rules.file_conditions) {
    const bool is_required = condition.effect == Condition::Effect::require;
    if (is_required) unseen_values_.insert(condition.values.begin(), condition.values.end());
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
  if (columns_.empty() || (saved.kind != SavedRow::Kind::data && saved.kind != SavedRow::Kind::amount_only)) return;
  check_evidence(row, result);
  for (std::size_t i = 0; i < columns_.size() && !unseen_values_.empty(); ++i) {
    const std::string value = fold_text(row.at(columns_[i]).text);
    if (unseen_values_.erase(value) > 0 && !is_ascii_text(value)) has_seen_non_ascii_value_ = true;
  }
}

void FilterSurvey::check_evidence(const tabular::Row& row, const FilterResult& result) {
  const std::size_t size = row.cells.size();
  if (result.exclusion.empty()) {
    usual_sizes_.insert(size);
    has_credit_marks_ |= result.sign_evidence == Evidence::read;
    if (result.sign_evidence == Evidence::none && unsigned_row_ == 0) unsigned_row_ = row.number;
    return;
  }
  has_excluded_rows_ = true;
  if (result.evidence == Evidence::none && unread_.row == 0 && has_number(row))
    unread_ = {row.number, std::string(result.column)};
  // In CSV, a missing or an extra separator shifts the cells after it.
  if (result.evidence == Evidence::read && info_.format == tabular::Format::csv && !usual_sizes_.contains(size) &&
      !odd_rows_.contains(size) && has_number(row))
    odd_rows_[size] = {row.number, std::string(result.column)};
}

void FilterSurvey::report(std::uint64_t footer_start, Caveats& caveats) const {
  const auto add_doubt = [&](const Finding& finding, std::string_view cause, std::string_view rule) {
    if (finding.row == 0 || finding.row >= footer_start) return;
    caveats.doubts.push_back(
        fmt::format("the filter on {} excludes row {}, but {}. To exclude it anyway, add {} to [file.except].",
                    printable(finding.column), finding.row, cause, rule));
  };
  const std::string column = printable(unread_.column);
  if (tabular::is_statement(info_.format))
    add_doubt(unread_, "the value is empty, or the row is a batch",
              fmt::format(R"(its type, batch = true or {} = "")", column));
  else
    add_doubt(unread_, "the cell is empty or an error; fill it in, or recalculate the workbook",
              column + R"( = "" or the error's text)");
  const auto odd = std::ranges::find_if(odd_rows_, [&](const auto& one) { return !usual_sizes_.contains(one.first); });
  if (odd != odd_rows_.end())
    add_doubt(odd->second, "the row has an unusual number of cells, so they may be shifted", "its value");
  if (unsigned_row_ > 0 && unsigned_row_ < footer_start && has_credit_marks_)
    caveats.doubts.push_back(fmt::format(
        "the sign of row {} is unknown, because its cell for file_negative_if is empty or an error. Correct the cell.",
        unsigned_row_));
  report_unseen_values(caveats);
}

// A mistyped or garbled value of [file.only] would silently exclude rows.
void FilterSurvey::report_unseen_values(Caveats& caveats) const {
  if (unseen_values_.empty() || !has_excluded_rows_) return;
  const std::string values = printable(excerpt(fmt::format("\"{}\"", fmt::join(unseen_values_, "\", \"")), 200));
  const bool is_guessed =
      !rules_.file.read.encoding && !tabular::is_workbook(info_.format) && info_.encoding >= tabular::Encoding::gb18030;
  if (is_guessed && !has_seen_non_ascii_value_ && !std::ranges::all_of(unseen_values_, is_ascii_text))
    caveats.doubts.push_back(
        fmt::format("no row has {} from [file.only], and the encoding {} is a guess. Set [file] encoding.", values,
                    name_of(info_.encoding)));
  else caveats.notes.push_back(fmt::format("Rows were excluded, and no row has {} from [file.only].", values));
}

}  // namespace hanse::reconcile
