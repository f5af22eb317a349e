// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/file_records.hpp"

namespace hanse::reconcile {
namespace {

class FileRecordReader {
 public:
  FileRecordReader(const SurveyedFile& file, const Rules& rules, const FileRecordOptions& options)
      : file_(file), rules_(rules), options_(options), draft_(kFile, rules.fields.size(), options.period_end_ms) {}

  void read(std::string_view item) {
    using enum SavedRow::Kind;
    row_.load(item);
    draft_.reset(row_.number);
    if (row_.number >= file_.footer_start || (row_.kind == remark && row_.number > file_.last_data_row))
      report_other(RowClass::not_data, "footer");
    else if (row_.kind == title) report_other(RowClass::not_data, "title or header");
    else if (row_.kind == total || (row_.kind == amount_only && is_unlabelled_total())) read_total();
    else if (row_.kind == malformed || row_.kind == joined || row_.kind == remark) read_malformed();
    else read_data();
  }

 private:
  // A total may add the amounts as they are written, or with the signs from file_negative_if.
  struct RunningSum {
    Amount written;
    Amount with_signs;
    Amount credits, debits;  // of the two columns, if the file has them
  };

  void report_other(RowClass row_class, std::string_view what) {
    draft_.reset(row_.number);
    const std::string detail = row_.text.empty() ? std::string(what) : fmt::format("{}: {}", what, row_.text);
    options_.visit_other(row_class, draft_.finish(), detail);
  }

  std::optional<Amount> read_number(std::size_t index, std::string_view column) {
    const tabular::Cell& cell = row_.cells[index];
    std::optional<Amount> number;
    if (cell.type != tabular::CellType::number) number = parse_local_number(cell.text, file_.separators[index]);
    else if (file_.info.format == tabular::Format::xlsx) number = parse_workbook_number(cell.text);
    else number = Amount::parse(cell.text);
    if (!number) draft_.reject(column, cell.text, "a number");
    return number;
  }

  std::optional<Amount> read_amount() {
    const AmountRule& rule = rules_.amount;
    debit_ = {};
    if (rule.file_column.empty()) return std::nullopt;
    if (row_.cells[SavedRow::kDebit].text.empty()) return read_number(SavedRow::kAmount, rule.file_column);
    const auto credit =
        row_.cells[SavedRow::kAmount].text.empty() ? Amount() : read_number(SavedRow::kAmount, rule.file_column);
    const auto debit = read_number(SavedRow::kDebit, rule.debit_column);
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

  bool is_unlabelled_total() {
    const auto amount = read_amount();
    return amount && row_.number == file_.last_data_row && data_rows_ > 1 && equals_a_sum(*amount);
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
  }

  void read_malformed() {
    const char* reason = row_.kind == SavedRow::Kind::remark ? "no amount" : "more cells than the header has";
    if (row_.kind == SavedRow::Kind::malformed && file_.info.format == tabular::Format::json_lines)
      reason = "not a JSON object";
    if (row_.kind == SavedRow::Kind::joined) reason = "the whole row is in one cell";
    draft_.note = fmt::format("{}: {}", reason, row_.text);
    // The cells of a malformed row cannot be trusted to exclude it.
    options_.visit_data(draft_.finish(), row_.kind == SavedRow::Kind::remark ? row_.filter.exclusion : "");
  }

  void read_field(std::size_t index) {
    const Field& field = rules_.fields[index];
    const tabular::Cell& cell = row_.cells[SavedRow::kFirstField + index];
    if (cell.text.empty()) return;
    std::string& value = draft_.values[index];
    value = cell.text;
    if (cell.type == tabular::CellType::error && !field.chain_column.empty())
      draft_.reject(field.file_column, cell.text, "a value");
    const bool is_workbook_number =
        cell.type == tabular::CellType::number && file_.info.format == tabular::Format::xlsx;
    if (field.checks_damage &&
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
    if (row_.filter.is_negative && !rules_.amount.debit_column.empty()) amount = -written.abs();
    else if (row_.filter.is_negative && !file_.are_debits_negative) amount = -written;
    if (std::exchange(has_section_ended_, false)) section_ = {};
    for (RunningSum* sum : {&all_, &section_}) {
      if (!rules_.amount.debit_column.empty()) {
        (sum->credits += written) += debit_;
        sum->debits += debit_;
      }
      sum->written += written;
      sum->with_signs += amount;
    }
    if (rules_.amount.sign == AmountRule::Sign::reverse) amount = -amount;
    if (rules_.amount.sign == AmountRule::Sign::ignore) amount = amount.abs();
    draft_.amount = amount;
  }

  void read_data() {
    ++data_rows_;
    if (const auto amount = read_amount()) set_amount(*amount);
    if (!rules_.time.file_column.empty()) {
      const std::string_view text = row_.cells[SavedRow::kTime].text;
      if (const auto time = parse_time(text, file_.date_format)) draft_.time = time->in_zone(rules_.zone);
      else draft_.reject(rules_.time.file_column, text, "a date");
    }
    for (std::size_t field = 0; field < rules_.fields.size(); ++field) read_field(field);
    const Record record = draft_.finish();
    if (const std::string_view amount = record.amount_text(); amount.contains('.'))
      fraction_digits_ = std::max(fraction_digits_, static_cast<int>(amount.size() - amount.find('.') - 1));
    options_.visit_data(record, row_.filter.exclusion);
  }

  const SurveyedFile& file_;
  const Rules& rules_;
  const FileRecordOptions& options_;
  SavedRow row_;
  RecordDraft draft_;
  RunningSum all_;
  RunningSum section_;  // since the last total that a data row follows
  bool has_section_ended_ = false;
  Amount debit_;  // of the row that read_amount() read last; positive unless it is a reversal
  std::uint64_t data_rows_ = 0;
  int fraction_digits_ = 0;
};

}  // namespace

Result<void> read_file_records(const SurveyedFile& file, const Rules& rules, const FileRecordOptions& options) {
  FileRecordReader reader(file, rules, options);
  return file.rows.for_each([&](std::string_view item) {
    reader.read(item);
    return Result<void>();
  });
}

}  // namespace hanse::reconcile
