// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/file_records.hpp"

#include <ranges>

#include "apps/reconcile/accounts/coverage.hpp"

namespace hanse::reconcile {
namespace {

// An opening balance often has the date of the previous statement, which may lie before a long weekend.
constexpr std::int64_t kIdleDayCountMax = 5;

class FileRecordReader {
 public:
  FileRecordReader(SurveyedFile& file, const Rules& rules, const FileRecordOptions& options, Returns& returns)
      : file_(file),
        rules_(rules),
        options_(options),
        returns_(returns),
        draft_(kFile, rules.fields.size(), options.period_end_ms.value_or(0)) {
    if (file.statements.empty()) file.statements.push_back({.last_row = UINT64_MAX});
  }

  void read(std::string_view item) {
    using enum SavedRow::Kind;
    row_.load(item);
    reset_draft();
    while (row_.number > statement().last_row && statement_index_ + 1 < file_.statements.size()) ++statement_index_;
    if (row_.kind == opening_balance || row_.kind == closing_balance) read_balance_line();
    else if (row_.kind >= note) read_classified();
    else if (row_.number >= file_.footer_start) report_other(RowClass::not_data, "footer");
    else if (row_.kind == title) report_other(RowClass::not_data, "title or header");
    else if (row_.kind == total) read_total();
    else if (row_.kind == malformed || row_.kind == remark) read_malformed();
    else read_data();
  }

  Caveats finish() {
    report_closing_balance(balances_.explain_lines());
    Caveats caveats;
    if (!tabular::is_statement(file_.info.format)) finish_table(caveats);
    file_.has_unstated_currency = unstated_row_ > 0 || (rules_.balance && statement().closing && !has_any_currency_ &&
                                                        statement().currency.empty());
    if (file_.has_unstated_currency)
      caveats.doubts.push_back(fmt::format(
          "the currency of {} is unknown. Set [amount] file_currency to its column, or file_default_currency to a code "
          "if the file states none.",
          unstated_row_ > 0 ? fmt::format("row {}", unstated_row_) : "the balance"));
    if (possible_total_row_ > 0)
      caveats.notes.push_back(
          fmt::format("Row {} is the sum of the rows above it. If it is a total, add its label to [file] total_labels.",
                      possible_total_row_));
    if (has_foreign_row_)
      caveats.doubts.emplace_back(
          "rows are compared whose account [balance] does not add. Select the same accounts and currency in "
          "[file.only].");
    if (unplaced_row_ > 0)
      caveats.doubts.push_back(fmt::format(
          "row {} is dated after the period, but may have been booked in it, so the period's closing balance is "
          "unknown. Use the booking date in [time] file, or end the period with the statement.",
          unplaced_row_));
    for (const auto& [path, count] : unknown_value_counts_)
      caveats.notes.push_back(fmt::format("Values that the lookup table {} lacks: {}.", path, count));
    return caveats;
  }

 private:
  // A total may add the amounts as they are written, or with the signs from file_negative_if.
  struct RunningSum {
    Amount written;
    Amount with_signs;
    Amount credits, debits;  // of the two columns, if the file has them
  };

  Statement& statement() { return file_.statements[statement_index_]; }

  void reset_draft() {
    draft_.reset(row_.number);
    draft_.index = options_.source_index;
    draft_.origin = options_.source_name;
  }

  void read_classified() {
    if (row_.kind == SavedRow::Kind::unreadable) {
      draft_.note = row_.text;
      options_.visit_data(draft_.finish(), "");
      return;
    }
    const bool is_wrong = row_.kind == SavedRow::Kind::wrong_total;
    options_.visit_other(is_wrong ? RowClass::wrong_total : RowClass::not_data, draft_.finish(), row_.text);
  }

  void finish_table(Caveats& caveats) {
    const bool is_alone = !rules_.balance && rules_.state_path.empty() && options_.source_name.empty();
    const auto closing = balances_.finish(rules_, is_alone, caveats);
    if (!closing) return;
    if (rules_.file.opening_labels.empty()) {
      statement().closing = closing;
      statement().is_closing_stated = true;
    }
    if (total_balance_.value_or(*closing) != *closing ||
        std::ranges::count(file_.statements, closing, &Statement::closing) == 0) {
      caveats.doubts.push_back(
          fmt::format("the balance column ends with {}, but the total or closing line does not.", closing->to_text()));
    }
  }

  // Each pair of an opening and a closing line is a statement.
  void add_balance(bool is_closing, const Amount& balance) {
    const auto time = rules_.time.parse(row_.cells[SavedRow::kTime], file_.date_format);
    const std::size_t index =
        balances_.add_line(is_closing, balance, time ? std::optional(time->local_ms / kDayMs) : std::nullopt);
    if (index == file_.statements.size()) {
      const std::string name = fmt::format("the part from row {}{}{}", row_.number,
                                           options_.source_name.empty() ? "" : " of ", excerpt(options_.source_name));
      // Without dates, equal rows are no sign of a copy.
      file_.statements.push_back(
          {.name = name, .digest = rules_.time.file_column.empty() ? index : 0, .last_row = UINT64_MAX});
      statement_index_ = index;
    }
    Statement& pair = file_.statements[index];
    (is_closing ? pair.closing : pair.opening) = balance;
    (is_closing ? pair.is_closing_stated : pair.is_opening_stated) = true;
  }

  // The closing balance may precede the movements, so the last one is reported at the end of the file.
  void read_balance_line() {
    const bool is_closing = row_.kind == SavedRow::Kind::closing_balance;
    auto balance = row_.cells[SavedRow::kBalance].text.empty() ? read_amount() : read_money(SavedRow::kBalance, "");
    if (balance) check_currencies();
    if (balance && !has_currency_) check_currency(rules_.amount.file_default_currency);
    if (!balance || row_.marks.is_unbooked) {
      report_other(RowClass::wrong_total,
                   balance ? "the balance is in another currency" : "the balance is not a number");
      return;
    }
    if (row_.marks.is_negative && row_.cells[SavedRow::kBalance].text.empty()) balance = -balance->abs();
    add_balance(is_closing, *balance);
    if (!is_closing) {
      report_other(RowClass::not_data, "opening balance");
      return;
    }
    report_closing_balance("");
    reset_draft();
    closing_record_ = draft_.finish().bytes();
    closing_text_ = row_.text;
  }

  void report_closing_balance(const std::string& fault) {
    if (closing_record_.empty()) return;
    options_.visit_other(fault.empty() ? RowClass::not_data : RowClass::wrong_total, Record(closing_record_),
                         fmt::format("{}: {}", fault.empty() ? "closing balance" : fault, closing_text_));
  }

  void report_other(RowClass row_class, std::string_view what) {
    reset_draft();
    const std::string detail = row_.text.empty() ? std::string(what) : fmt::format("{}: {}", what, row_.text);
    options_.visit_other(row_class, draft_.finish(), detail);
  }

  std::optional<Amount> read_number(std::size_t index, std::string_view column) {
    const tabular::Cell& cell = row_.cells[index];
    std::optional<Amount> number;
    if (cell.type != tabular::CellType::number) number = parse_local_number(cell.text, file_.separators[index]);
    else if (tabular::is_workbook(file_.info.format)) number = parse_workbook_number(cell.text);
    else number = Amount::parse(cell.text);
    if (!number) draft_.reject(column, cell.text, "a number");
    return number;
  }

  std::optional<Amount> read_money(std::size_t index, std::string_view column) {
    const auto number = read_number(index, column);
    if (!number || rules_.amount.file_decimals == 0 || tabular::is_statement(file_.info.format)) return number;
    const std::string text = number->to_text();
    if (!text.contains('.')) return Amount::parse(text, rules_.amount.file_decimals);
    draft_.reject(column, text, "a whole number, as file_decimals requires");
    return std::nullopt;
  }

  void check_currency(std::string_view currency) {
    has_currency_ |= !currency.empty();
    has_any_currency_ |= has_currency_;
    if (may_be_same_currency(currency, rules_.amount.currency)) return;
    draft_.reject("currency", currency, rules_.amount.currency);
    // A table's balances are those of one account in the expected currency.
    row_.marks.is_unbooked |= !tabular::is_statement(file_.info.format);
  }

  // A filter cannot exclude a row that contradicts itself.
  void reject_contradiction(std::string_view text, std::string_view expected) {
    draft_.reject(rules_.amount.file_column, text, expected);
    row_.exclusion = {};
  }

  void check_amount_currency(std::string_view currency) {
    if (currency.empty()) return;
    if (!may_be_same_currency(currency, cell_currency_)) reject_contradiction(currency, "the row's currency");
    check_currency(currency);
  }

  // Each word of the unit means what it would mean after a number in a text cell.
  void check_unit(const Amount& amount, std::string_view unit) {
    for (const auto word : std::views::split(unit, ' ')) {
      const std::string text = "1.0 " + std::string(word.begin(), word.end());
      check_amount_currency(currencies_in_amount(text));
      const bool is_debit = parse_local_number(text, DecimalSeparator::point).value_or(Amount()).is_negative();
      const bool is_credit = text == "1.0 +" || fold_text(text) == "1.0 cr";
      if (((is_debit && amount > Amount()) || (is_credit && amount.is_negative())) &&
          rules_.amount.sign != AmountRule::Sign::ignore)
        reject_contradiction(
            amount.to_text(),
            fmt::format("a {}, as the row's type or the cell's format says; set [amount] file_negative_if",
                        is_debit ? "debit" : "credit"));
    }
  }

  void check_currencies() {
    const std::string_view cell = row_.cells[SavedRow::kCurrency].text;
    if (cell != currency_cell_) {
      currency_cell_ = cell;
      cell_currency_ = currencies_in_cell(cell);
    }
    has_currency_ = false;
    for (std::size_t i = 0; i <= SavedRow::kBalance; ++i)
      if (row_.cells[i].type == tabular::CellType::text)
        check_amount_currency(currencies_in_amount(row_.cells[i].text));
    for (const std::string& currency : file_.currencies) check_amount_currency(currency);
    check_currency(cell_currency_);
  }

  // Returns a fee as a positive number, and a refunded fee as a negative one.
  Amount read_fee() {
    const AmountRule& rule = rules_.amount;
    if (row_.cells[SavedRow::kFee].text.empty()) return {};
    const Amount fee = read_money(SavedRow::kFee, rule.fee_column).value_or(Amount());
    if (fee.is_negative() && !rule.are_fees_negative.has_value())
      draft_.reject(rule.fee_column, fee.to_text(), "positive; set [amount] fee_sign");
    return rule.are_fees_negative.value_or(false) ? -fee : fee;
  }

  std::optional<Amount> read_amount() {
    const AmountRule& rule = rules_.amount;
    debit_ = {};
    if (rule.file_column.empty()) return std::nullopt;
    if (row_.cells[SavedRow::kDebit].text.empty()) return read_money(SavedRow::kAmount, rule.file_column);
    const auto credit =
        row_.cells[SavedRow::kAmount].text.empty() ? Amount() : read_money(SavedRow::kAmount, rule.file_column);
    const auto debit = read_money(SavedRow::kDebit, rule.debit_column);
    if (!credit || !debit) return std::nullopt;
    debit_ = file_.are_debits_negative ? -*debit : *debit;
    // Parsing checks that the result is still within the limit of digits.
    const std::string net = (*credit - debit_).to_text();
    const auto amount = Amount::parse(net);
    if (!amount) draft_.reject(rule.file_column, net, "within the digit limit");
    return amount;
  }

  // A spreadsheet sums in floating point, so a total can have noise far below the rows' last digit.
  bool is_near(const Amount& total, const Amount& sum) const {
    return (total - sum).abs() <= Amount::parse("0.5", std::max(fraction_digits_, 2)).value_or(Amount());
  }

  // `net` is the result of read_amount(). A row with two totals must be right in both columns. A row with one has
  // either the total of its column or the net total.
  bool equals_a_sum(const Amount& net) const {
    Amount credit = net;
    credit += debit_;
    const bool has_credit = credit != Amount(), has_debit = debit_ != Amount();
    return std::ranges::any_of(std::array{all_, section_}, [&](const RunningSum& sum) {
      if (has_credit && has_debit) return is_near(credit, sum.credits) && is_near(debit_, sum.debits);
      if (is_near(net, sum.written) || is_near(net, sum.with_signs)) return true;
      if (rules_.amount.debit_column.empty()) return false;
      const bool is_of_debits = has_debit || row_.cells[SavedRow::kAmount].text.empty();
      return is_of_debits ? is_near(debit_, sum.debits) : is_near(credit, sum.credits);
    });
  }

  std::string describe_sums() const {
    if (rules_.amount.debit_column.empty()) return all_.written.to_text();
    return fmt::format("{} (credits {}, debits {})", all_.written.to_text(), all_.credits.to_text(),
                       all_.debits.to_text());
  }

  void read_total() {
    const auto total = read_amount();
    const auto is_filled = [](const tabular::Cell& cell) {  // Spreadsheets write errors as #REF! or #N/A.
      return cell.text.starts_with('#') || std::ranges::any_of(cell.text, is_digit);
    };
    const bool has_amount = is_filled(row_.cells[SavedRow::kAmount]) || is_filled(row_.cells[SavedRow::kDebit]);
    if (!has_amount) report_other(RowClass::not_data, "total row not checked because it has no amount");
    else if (total && equals_a_sum(*total)) report_other(RowClass::not_data, "correct total");
    else report_other(RowClass::wrong_total, "the readable rows above this total add up to " + describe_sums());
    has_section_ended_ |= has_amount;
    if (row_.number > file_.last_data_row && is_filled(row_.cells[SavedRow::kBalance]))
      total_balance_ = read_money(SavedRow::kBalance, "");
  }

  void read_malformed() {
    const bool is_remark = row_.kind == SavedRow::Kind::remark;
    const char* reason = "more cells than the header has";
    if (file_.info.format == tabular::Format::json_lines) reason = "not a JSON object";
    if (file_.info.format == tabular::Format::fixed_width) reason = "longer than the widths";
    if (is_remark) reason = "one cell without an amount; for a footer, set [file] footer_rows or ignore";
    draft_.note = fmt::format("{}: {}", reason, row_.text);
    // The cells of a malformed row cannot be trusted to exclude it.
    options_.visit_data(draft_.finish(), is_remark ? row_.exclusion : "");
  }

  void read_field(std::size_t index) {
    const Field& field = rules_.fields[index];
    const tabular::Cell& cell = row_.cells[SavedRow::kFirstField + index];
    if (cell.text.empty()) return;
    std::string& value = draft_.values[index];
    value = cell.text;
    if (cell.type == tabular::CellType::error && !field.chain_column.empty())
      draft_.reject(field.file_column, cell.text, "a value");
    const bool is_workbook_number = cell.type == tabular::CellType::number && tabular::is_workbook(file_.info.format);
    if (const auto& lookup = options_.lookups[index]) {
      if (const std::string* found = lookup->find(value)) value = *found;
      else if (row_.exclusion.empty()) ++unknown_value_counts_[field.lookup_path];
      normalize(value, field.normalization);
    } else if (field.checks_damage &&
               (is_damaged_id(value, is_workbook_number) || (options_.truncated_ids[index] && is_long_id(value)))) {
      draft_.damaged_fields |= static_cast<std::uint16_t>(1u << index);
      normalize(value, {});
    } else if (field.normalization.is_number) {
      const auto number = read_number(SavedRow::kFirstField + index, field.file_column);
      value = number ? number->to_text() : "";
    } else {
      normalize(value, field.normalization);
    }
  }

  void set_amount(const Amount& written) {
    Amount amount = written;
    // A debit with the opposite of the usual sign is a reversal.
    if (row_.marks.is_negative && !rules_.amount.debit_column.empty()) amount = -written.abs();
    else if (row_.marks.is_negative && !file_.are_debits_negative) amount = -written;
    if (std::exchange(has_section_ended_, false)) section_ = {};
    for (RunningSum* sum : {&all_, &section_}) {
      if (!rules_.amount.debit_column.empty()) {
        (sum->credits += written) += debit_;
        sum->debits += debit_;
      }
      sum->written += written;
      sum->with_signs += amount;
    }
    check_unit(amount, row_.unit);
    if (!has_currency_) check_currency(rules_.amount.file_default_currency);
    if (!rules_.amount.fee_column.empty()) amount = amount - read_fee();
    const bool has_balance = !row_.cells[SavedRow::kBalance].text.empty();
    if (!row_.marks.is_unbooked) {
      const auto balance = has_balance ? read_money(SavedRow::kBalance, rules_.amount.balance_column) : std::nullopt;
      if (balance) check_unit(*balance, row_.balance_unit);
      balances_.add_movement(row_.number, amount, balance);
      statement().movement += amount;
    }
    if (rules_.amount.sign == AmountRule::Sign::reverse) amount = -amount;
    const bool drops_sign = rules_.amount.sign == AmountRule::Sign::ignore && amount.is_negative();
    if (drops_sign) draft_.flags |= kSignDropped;
    draft_.amount = drops_sign ? -amount : amount;
  }

  // An entry was booked within its statement. If its own date does not fit, or may be a value date in the statement
  // before, it can have been booked on any of the statement's days.
  TimeSpan booking_time(std::int64_t day, TimeSpan own) {
    if (!statement().has_stated_days) return own;
    const DaySpan& days = statement().days;
    const bool may_precede = !row_.marks.has_booking_date && day < days.first + kIdleDayCountMax;
    if (day > days.first && day < days.last && !may_precede) return own;
    const TimeSpan all = days.in_zone(rules_.zone);
    if (day < days.first || day > days.last || (day == days.first && may_precede)) return all;
    if (may_precede) own.last_ms = std::max(own.last_ms, all.first_ms + ((kIdleDayCountMax + 1) * kDayMs) - 1);
    return {std::clamp(own.first_ms, all.first_ms, all.last_ms), std::clamp(own.last_ms, all.first_ms, all.last_ms)};
  }

  // Returns false if the row is outside the period.
  bool read_time() {
    const tabular::Cell& cell = row_.cells[SavedRow::kTime];
    const auto time = tabular::is_statement(file_.info.format) ? parse_unambiguous_time(cell.text)
                                                               : rules_.time.parse(cell, file_.date_format);
    if (!time) {
      draft_.reject(rules_.time.file_column, cell.text, "a date");
      return true;
    }
    const std::int64_t day = time->local_ms / kDayMs;
    const TimeSpan booked = booked_ = booking_time(day, draft_.time.emplace(time->in_zone(rules_.zone)));
    const std::int64_t end_ms = options_.period_end_ms.value_or(INT64_MAX);
    if (booked.first_ms >= end_ms && backs_chain(statement(), rules_)) draft_.flags |= kAfterPeriod;
    const int place = static_cast<int>(booked.first_ms >= options_.compared.to_ms.value_or(INT64_MAX)) -
                      static_cast<int>(booked.last_ms < options_.compared.from_ms.value_or(INT64_MIN));
    if (row_.marks.is_unbooked) return place == 0;
    balances_.add_time(time->local_ms, place);
    Statement& own = statement();
    own.earliest_place = std::min(own.earliest_place, place);
    own.latest_place = std::max(own.latest_place, place);
    if (!own.has_stated_days) own.days.add(day);
    if (!own.has_stated_days || row_.marks.has_booking_date) own.booking_days.add(day);
    else if ((draft_.flags & kAfterPeriod) != 0 && place > 0 && own.days.in_zone(rules_.zone).first_ms < end_ms)
      unplaced_row_ = row_.number;
    return place == 0;
  }

  void read_data() {
    ++data_rows_;
    check_currencies();
    const auto written = read_amount();
    if (written && row_.number == file_.last_data_row && data_rows_ > 2 && equals_a_sum(*written) &&
        rules_.file.total_labels.empty())
      possible_total_row_ = row_.number;
    if (written) set_amount(*written);
    if (row_.marks.is_unbooked) draft_.flags |= kUnbooked;
    booked_ = {0, INT64_MAX};
    const bool is_in_period = rules_.time.file_column.empty() || read_time();
    for (std::size_t field = 0; field < rules_.fields.size(); ++field) read_field(field);
    const Record record = draft_.finish();
    if (const std::string_view amount = record.amount_text(); amount.contains('.'))
      fraction_digits_ = std::max(fraction_digits_, static_cast<int>(amount.size() - amount.find('.') - 1));
    if (written && !has_currency_ && is_in_period && row_.exclusion.empty() && unstated_row_ == 0)
      unstated_row_ = row_.number;
    has_foreign_row_ |= rules_.balance && is_in_period && row_.exclusion.empty() && !backs_chain(statement(), rules_);
    if (!row_.marks.is_unbooked) ++statement().entry_count;
    statement().digest += record.fingerprint();
    if (!row_.marks.is_reversal && !row_.marks.is_unbooked)
      returns_.add_payment(record, booked_, !row_.exclusion.empty(), is_in_period);
    if (row_.marks.is_reversal && is_in_period && row_.exclusion.empty())
      returns_.add_return(record, booked_, row_.marks.is_excluded_alone);
    else options_.visit_data(record, is_in_period ? row_.exclusion : kOutsidePeriod);
  }

  SurveyedFile& file_;
  std::size_t statement_index_ = 0;
  const Rules& rules_;
  const FileRecordOptions& options_;
  Returns& returns_;
  std::string currency_cell_, cell_currency_;  // the latest cell of the currency column, and what it means
  BalanceCheck balances_;
  std::string closing_record_, closing_text_;
  std::map<std::string, std::uint64_t> unknown_value_counts_;  // by lookup table
  SavedRow row_;
  RecordDraft draft_;
  RunningSum all_;
  RunningSum section_;  // since the last total that a data row follows
  bool has_section_ended_ = false;
  bool has_foreign_row_ = false;
  bool has_currency_ = false;  // True if the current row states its currency.
  bool has_any_currency_ = false;
  std::uint64_t unstated_row_ = 0;  // the first compared row that states no currency
  std::uint64_t possible_total_row_ = 0;
  std::optional<Amount> total_balance_;  // in a total row below the entries
  Amount debit_;                         // of the row that read_amount() read last; positive unless it is a reversal
  TimeSpan booked_;                      // when the current row can have been booked
  std::uint64_t unplaced_row_ = 0;       // a row that may belong to the balance at the end of the period, or not
  std::uint64_t data_rows_ = 0;
  int fraction_digits_ = 0;
};

}  // namespace

Result<Caveats> read_file_records(SurveyedFile& file, const Rules& rules, const FileRecordOptions& options,
                                  Returns& returns) {
  FileRecordReader reader(file, rules, options, returns);
  TRY(file.rows.for_each([&](std::string_view item) {
    reader.read(item);
    return Result<void>();
  }));
  return reader.finish();
}

}  // namespace hanse::reconcile
