// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/file_survey.hpp"

#include <re2/re2.h>

#include <deque>
#include <ranges>

#include "apps/reconcile/sides/stray_payments.hpp"
#include "apps/reconcile/statements/statement_rows.hpp"
#include "apps/reconcile/values/format_survey.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

using tabular::CellType;

bool has_text(const tabular::Cell& cell) { return !trimmed(cell.text).empty(); }

std::string row_excerpt(const tabular::Row& row) {
  std::string text;
  for (const tabular::Cell& cell : row.cells) {
    if (!has_text(cell)) continue;
    if (!text.empty()) text += " | ";
    text += trimmed(cell.text);
  }
  return excerpt(text, 200);
}

std::string_view extract(const RE2& pattern, std::string_view text) {
  re2::StringPiece groups[2];
  const int count = pattern.NumberOfCapturingGroups() > 0 ? 2 : 1;
  if (!pattern.Match({text.data(), text.size()}, 0, text.size(), RE2::UNANCHORED, groups, count)) return {};
  return {groups[count - 1].data(), groups[count - 1].size()};
}

// Recognises a row that was quoted as a whole, or appended with another separator.
bool has_joined_cells(std::string_view text, std::size_t column_count) {
  return std::ranges::any_of(std::string_view(",;|\t"), [&](char separator) {
    std::size_t count = 0;
    bool has_number = false;
    for (const auto part : std::views::split(text, separator)) {
      ++count;
      has_number = has_number || FormatSurvey().add_number(trimmed({part.begin(), part.end()}), 0);
    }
    return has_number && count >= std::min<std::size_t>(column_count, 3);
  });
}

bool is_ascii_text(std::string_view text) {
  return std::ranges::all_of(text, [](unsigned char c) { return c < 0x80; });
}

// In COBOL's signed numbers, the last character stands for a digit and the sign.
std::string_view decode_overpunch(std::string_view text, std::string& buffer) {
  const std::size_t code = text.empty() ? text.npos : std::string_view("{ABCDEFGHI}JKLMNOPQR").find(text.back());
  if (code == text.npos) return text;
  buffer = fmt::format("{}{}{}", code < 10 ? "" : "-", text.substr(0, text.size() - 1), code % 10);
  return buffer;
}

class FileSurveyor {
 public:
  explicit FileSurveyor(const Rules& rules) : rules_(rules), file_{Spool(rules.spool_bytes())} {
    references_ = {rules.amount.file_column,    rules.amount.debit_column,    rules.amount.fee_column,
                   rules.amount.balance_column, rules.amount.currency_column, rules.time.file_column};
    for (const Field& field : rules.fields) references_.push_back(field.file_column);
    saved_.cells.resize(references_.size());
    surveys_.resize(references_.size());
    references_.push_back(rules.time.clock_column);
    std::ranges::copy(filter_columns(rules.file_conditions), std::back_inserter(references_));
    buffers_.resize(references_.size());
    for (const Condition& condition : rules.file_conditions)
      if (condition.effect == Condition::Effect::require)
        unseen_values_.insert(condition.values.begin(), condition.values.end());
  }

  Result<SurveyedFile> run(tabular::Reader& reader) {
    file_.info = reader.info();
    is_statement_ = tabular::is_statement(file_.info.format);
    if (is_statement_) TRY(prepare_statement());
    header_ = TRY(find_header(reader, rules_.file, references_));
    for (const std::string& reference : references_)
      columns_.push_back(reference.empty() ? SIZE_MAX : TRY(header_.find(reference)));
    if (!is_statement_) find_currency_column();
    detector_.emplace(header_, rules_);
    std::deque<std::string> footer;
    for (;;) {
      const tabular::Row* row = TRY(reader.next());
      if (row == nullptr) break;
      if (row->number <= header_.row && !is_statement_) check_title(*row);
      if (row->number == header_.row || row->number == 0 || std::ranges::none_of(row->cells, has_text)) continue;
      ++file_.row_count;
      check_quotes(*row);
      save_row(*row);
      if (rules_.file.footer_rows > 0 && !is_statement_) survey_before_footer(footer);
      else survey_row();
    }
    if (!footer.empty()) {
      saved_.load(footer.front());
      file_.footer_start = saved_.number;
    }
    file_.header = header_;
    note_unread_data();
    note_unseen_values();
    TRY(decide_formats());
    TRY(decide_debit_sign());
    return std::move(file_);
  }

 private:
  Result<void> prepare_statement() {
    if (rules_.amount.file_column.empty())
      return fail(Code::bad_config, "the rules ignore the statement's amounts; set chain and decimals in [amount]");
    if (references_[SavedRow::kCurrency].empty()) references_[SavedRow::kCurrency] = "currency";
    for (const Condition& condition : rules_.file_conditions)
      for (const std::string& column : condition.columns)
        selects_status_ |= condition.effect == Condition::Effect::require && column_key(column) == "status";
    return {};
  }

  void find_currency_column() {
    std::size_t& column = columns_[SavedRow::kCurrency];
    for (const std::string_view name : kCurrencyColumns)
      if (rules_.amount.detects_currency_column && column == SIZE_MAX) column = header_.find(name).value_or(SIZE_MAX);
  }

  // header_row confirms that the rows above it are not payments, unless the header itself is one.
  void check_title(const tabular::Row& row) {
    const bool is_header = row.number == header_.row;
    if ((is_header || !rules_.file.header_row) && !has_label(row, rules_.file.opening_labels) &&
        !has_label(row, rules_.file.closing_labels) && detector_->check(row) != PaymentLikeness::none)
      payment_in_title_row_ = row.number;
    detector_->set_previous_row(is_header ? tabular::Row() : row);
  }

  void check_quotes(const tabular::Row& row) {
    if (file_.info.format != tabular::Format::csv || has_swallowed_rows_) return;
    has_swallowed_rows_ = detector_->has_swallowed_rows(row, file_.info.separator);
    if (has_swallowed_rows_)
      file_.caveats.doubts.push_back(
          fmt::format("a quoted cell in row {} appears to contain other rows. Remove its stray quotes.", row.number));
  }

  bool is_date(const tabular::Cell& cell) const {
    if (!rules_.time.pattern.empty()) return rules_.time.parse(cell, DateFormat::ymd).has_value();
    return FormatSurvey().add_date(cell.text, 0);
  }

  // A balance line need not follow the columns. Its value is then the last number in the row.
  void find_balance(const tabular::Row& row) {
    auto& cells = saved_.cells;
    const auto is_number = [](const tabular::Cell& cell) { return FormatSurvey().add_number(cell.text, 0); };
    if (row.number > header_.row && (is_number(cells[SavedRow::kBalance]) || is_number(cells[SavedRow::kAmount]) ||
                                     is_number(cells[SavedRow::kDebit])))
      return;
    for (tabular::Cell cell : std::views::reverse(row.cells)) {
      cell.text = clean_cell(cell.text, buffers_[SavedRow::kBalance]);
      cell.text = trimmed(cell.text.substr(cell.text.rfind(':') + 1));
      cells[SavedRow::kBalance] = cell;
      if (is_number(cell)) return;
    }
  }

  void select_cells(const tabular::Row& row) {
    auto& cells = saved_.cells;
    for (std::size_t i = 0; i < cells.size(); ++i) {
      cells[i] = row.at(columns_[i]);
      cells[i].text = clean_cell(cells[i].text, buffers_[i]);
      if (i <= SavedRow::kBalance && rules_.amount.has_overpunch)
        cells[i].text = decode_overpunch(cells[i].text, buffers_[i]);
      if (i <= SavedRow::kFee && cells[i].is_merged) cells[i] = {CellType::number, "0"};
      if (i < SavedRow::kFirstField) continue;
      const auto& pattern = rules_.fields[i - SavedRow::kFirstField].file_pattern;
      if (pattern && !is_damaged_id(cells[i].text, false)) cells[i].text = extract(*pattern, cells[i].text);
    }
    const std::string_view clock = clean_cell(row.at(columns_[cells.size()]).text, buffers_[cells.size()]);
    if (clock.empty()) return;
    std::string_view date = cells[SavedRow::kTime].text;
    // Databases export a date as a timestamp at midnight.
    const std::size_t midnight = std::min(date.find(" 00:00"), date.find("T00:00"));
    if (midnight != date.npos && date.find_first_not_of("0:.", midnight + 1) == date.npos)
      date = date.substr(0, midnight);
    date_and_clock_.assign(date).append(" ").append(clock);
    cells[SavedRow::kTime].text = date_and_clock_;
  }

  // A payment to a company called Total has a date, or the other values that a total row lacks.
  bool is_total(const tabular::Row& row) const {
    const TotalLabel label = find_total_label(row, rules_.file);
    if (label == TotalLabel::none) return false;
    if (!rules_.time.file_column.empty()) return !is_date(saved_.cells[SavedRow::kTime]);
    const auto fields = std::span(saved_.cells).subspan(SavedRow::kFirstField);
    const auto value_count = std::ranges::count_if(row.cells, has_text);
    if (label == TotalLabel::exact && value_count <= 2) return true;
    const std::string label_text = fold_text(std::ranges::find_if(row.cells, has_text)->text);
    const auto is_label_or_empty = [&](const auto& cell) {
      return cell.text.empty() || fold_text(cell.text) == label_text;
    };
    const bool has_gaps = value_count < std::ssize(header_.names);
    return std::ranges::all_of(fields, is_label_or_empty) && (label == TotalLabel::exact || has_gaps);
  }

  SavedRow::Kind classify(const tabular::Row& row) const {
    using enum SavedRow::Kind;
    if (is_statement_) {
      const std::string_view status = row.at(kStatementStatusColumn).text;
      if (status == kWrongTotalStatus) return wrong_total;
      if (status == kUnreadableStatus) return unreadable;
      return status == kNoteStatus ? note : data;
    }
    if (has_label(row, rules_.file.opening_labels)) return opening_balance;
    if (has_label(row, rules_.file.closing_labels)) return closing_balance;
    if (row.number < header_.row || header_.is_repeated_by(row)) return title;
    if (file_.info.format == tabular::Format::json_lines && row.at(0).type == CellType::error) return malformed;
    if (is_total(row)) return total;
    // An unquoted separator in a value shifts the cells after it.
    if (file_.info.format == tabular::Format::csv && header_.row && row.cells.size() > header_.names.size() &&
        std::ranges::any_of(std::span(row.cells).subspan(header_.names.size()), has_text))
      return malformed;
    if (file_.info.format == tabular::Format::fixed_width && row.cells.size() > rules_.file.read.widths.size())
      return malformed;
    const std::span cells(saved_.cells);
    if (header_.names.size() == 1) return data;
    if (std::ranges::any_of(cells.first(SavedRow::kFee), has_text))
      return cells.size() > SavedRow::kFirstField && std::ranges::none_of(cells.subspan(SavedRow::kTime), has_text)
                 ? amount_only
                 : data;
    const std::string_view first = trimmed(row.at(0).text);
    const bool is_prose =
        !first.empty() && !is_digit(first[0]) && (first.find_first_of(" :#*") != first.npos || (first[0] & 0x80) != 0);
    if (rules_.amount.file_column.empty() || first.empty() || std::ranges::count_if(row.cells, has_text) > 1)
      return data;
    if (has_joined_cells(first, header_.names.size())) return joined;
    return is_prose ? remark : data;
  }

  void note_unread_data() {
    std::vector<std::string>& doubts = file_.caveats.doubts;
    if (payment_in_title_row_ > 0 && payment_in_title_row_ == header_.row)
      doubts.push_back(
          fmt::format("the header in row {} looks like a payment. Correct [file] header_row, or set it to none.",
                      payment_in_title_row_));
    else if (payment_in_title_row_ > 0)
      doubts.push_back(
          fmt::format("row {} looks like a payment, but is above the header. Move it below the header, or "
                      "set [file] header_row = {} if it is not a payment.",
                      payment_in_title_row_, *header_.row));
    if (last_payment_row_ >= file_.footer_start)
      doubts.push_back(
          fmt::format("row {} looks like a payment, but is in the footer. Lower [file] footer_rows, or add "
                      "the row's label to total_labels.",
                      last_payment_row_));
    if (filter_error_row_ > 0)
      doubts.push_back(
          fmt::format("a filter excludes row {} because of an error cell. Correct the cell.", filter_error_row_));
    if (cut_row_ > 0 && cut_row_ == file_.last_data_row && short_row_count_ == 1)
      doubts.push_back(
          fmt::format("a filter excludes row {} because the row ends before the filter's column, so the "
                      "file may be cut short. Get a complete file.",
                      cut_row_));
    if (unbooked_count_ > 0)
      file_.caveats.notes.push_back(fmt::format("Entries excluded because they are not booked: {}.", unbooked_count_));
    if (file_.info.sheets.size() > 1 && rules_.file.sheets.empty() && rules_.file.read.sheet != "*")
      file_.caveats.notes.push_back(
          fmt::format("The workbook has {} sheets, and only \"{}\" was read. [file] sheet selects another.",
                      file_.info.sheets.size(), printable(file_.info.sheet)));
  }

  // A mistyped or garbled value of [file.only] would silently exclude rows.
  void note_unseen_values() {
    if (unseen_values_.empty() || !has_excluded_rows_) return;
    const std::string values = printable(excerpt(fmt::format("\"{}\"", fmt::join(unseen_values_, "\", \"")), 200));
    const bool is_guessed = !rules_.file.read.encoding && !tabular::is_workbook(file_.info.format) &&
                            file_.info.encoding >= tabular::Encoding::gb18030;
    if (is_guessed && !has_seen_non_ascii_value_ && !std::ranges::all_of(unseen_values_, is_ascii_text))
      file_.caveats.doubts.push_back(
          fmt::format("no row has {} from [file.only], and the encoding {} is a guess. Set [file] encoding.", values,
                      name_of(file_.info.encoding)));
    else file_.caveats.notes.push_back(fmt::format("Rows were excluded, and no row has {} from [file.only].", values));
  }

  // A filter cannot tell whether a payment belongs to the run if the cell that excludes the payment is damaged.
  void check_exclusion(const tabular::Row& row) {
    for (std::size_t i = saved_.cells.size() + 1; i < columns_.size(); ++i) {
      if (references_[i] != saved_.filter.exclusion) continue;
      const tabular::Cell cell = row.at(columns_[i]);
      const auto names_cell = [&](const Condition& condition) {
        return condition.values.contains(fold_text(cell.text));
      };
      const bool is_error = cell.type == CellType::error || cell.text == "#N/A" || cell.text == "#REF!";
      if (is_error && std::ranges::none_of(rules_.file_conditions, names_cell)) filter_error_row_ = row.number;
      if (columns_[i] >= row.cells.size() && file_.info.format == tabular::Format::csv && short_row_count_ == 1 &&
          detector_->check(row) != PaymentLikeness::none)
        cut_row_ = row.number;
    }
  }

  void filter_row(const tabular::Row& row) {
    const std::size_t first = saved_.cells.size() + 1;
    // A reversal has the opposite sign of its payment, so a range of amounts would keep only one of the two.
    const bool is_reversal = is_statement_ && row.at(kStatementReversalColumn).text == "true";
    saved_.filter = apply_filters(rules_.file_conditions, rules_, [&](std::size_t i) {
      const std::size_t column = columns_[first + i];
      return is_reversal && column == kStatementAmountColumn ? tabular::Cell() : row.at(column);
    });
    if (saved_.kind != SavedRow::Kind::data) return;
    if (row.cells.size() < header_.names.size()) ++short_row_count_;
    if (!saved_.filter.exclusion.empty()) check_exclusion(row);
    else if (rules_.file.footer_rows > 0 && detector_->check(row) == PaymentLikeness::dated)
      last_payment_row_ = row.number;
    if (is_statement_ && !selects_status_ && row.at(kStatementStatusColumn).text != "booked") {
      saved_.filter.exclusion = "status";
      ++unbooked_count_;
    }
    has_excluded_rows_ |= !saved_.filter.exclusion.empty();
    for (std::size_t i = first; i < columns_.size() && !unseen_values_.empty(); ++i) {
      const std::string value = fold_text(row.at(columns_[i]).text);
      if (unseen_values_.erase(value) > 0 && !is_ascii_text(value)) has_seen_non_ascii_value_ = true;
    }
  }

  bool is_balance_line() const {
    return saved_.kind == SavedRow::Kind::opening_balance || saved_.kind == SavedRow::Kind::closing_balance;
  }

  void save_row(const tabular::Row& row) {
    select_cells(row);
    saved_.number = row.number;
    saved_.kind = classify(row);
    if (is_balance_line()) find_balance(row);
    filter_row(row);
    excerpt_ = saved_.kind == SavedRow::Kind::data ? "" : row_excerpt(row);
    saved_.text =
        saved_.kind >= SavedRow::Kind::note ? row.at(kStatementDescriptionColumn).text : std::string_view(excerpt_);
    saved_.save(item_);
    file_.rows.add(item_);
  }

  // Delays each row until it is clear that the row is not one of the footer_rows.
  void survey_before_footer(std::deque<std::string>& footer) {
    footer.push_back(item_);
    if (footer.size() <= rules_.file.footer_rows) return;
    saved_.load(footer.front());
    survey_row();
    footer.pop_front();
  }

  void survey_number(const tabular::Cell& cell, FormatSurvey& survey) const {
    if (cell.type == CellType::text) survey.add_number(cell.text, saved_.number);
  }

  void survey_row() {
    if (saved_.kind != SavedRow::Kind::data && saved_.kind != SavedRow::Kind::amount_only && !is_balance_line()) return;
    const auto& cells = saved_.cells;
    for (std::size_t i = 0; i <= SavedRow::kBalance; ++i) survey_number(cells[i], surveys_[SavedRow::kAmount]);
    if (is_balance_line()) return;
    file_.last_data_row = saved_.number;
    const bool is_marked_debit = saved_.filter.is_negative && rules_.amount.debit_column.empty();
    for (const auto separator : {DecimalSeparator::point, DecimalSeparator::comma}) {
      const auto debit =
          parse_local_number(cells[is_marked_debit ? SavedRow::kAmount : SavedRow::kDebit].text, separator);
      if (debit && *debit > Amount()) positive_debit_row_ = saved_.number;
      if (debit && *debit < Amount()) negative_debit_row_ = saved_.number;
    }
    if (const std::string_view time = cells[SavedRow::kTime].text;
        !time.empty() && !rules_.time.format && rules_.time.pattern.empty() && !is_statement_) {
      has_readable_dates_ |= surveys_[SavedRow::kTime].add_date(time, saved_.number);
      if (first_date_.empty()) first_date_ = excerpt(time);
    }
    for (std::size_t field = 0; field < rules_.fields.size(); ++field) {
      const tabular::Cell& cell = cells[SavedRow::kFirstField + field];
      if (rules_.fields[field].normalization.is_number) survey_number(cell, surveys_[SavedRow::kFirstField + field]);
      if (is_intact_long_id(cell.text)) file_.has_intact_long_ids.set(field);
    }
  }

  template <class Format>
  Result<Format> decide(std::size_t cell, std::optional<Format> configured, std::string_view option) {
    if (configured) return *configured;
    const FormatDecision decision = surveys_[cell].decide();
    if (!decision.problem.empty())
      return fail(Code::bad_config, "the column \"{}\" {}; set {} = {} in the rules", printable(references_[cell]),
                  decision.problem, option, fmt::join(decision.choices, " or "));
    if (decision.matters) file_.caveats.notes.push_back(fmt::format("Detected {} = {}.", option, decision.choices[0]));
    return static_cast<Format>(decision.format);
  }

  Result<void> decide_debit_sign() {
    const std::optional<bool> configured = rules_.amount.are_debits_negative;
    file_.are_debits_negative = configured.value_or(negative_debit_row_ > 0);
    if (configured.has_value() || negative_debit_row_ == 0) return {};
    const AmountRule& rule = rules_.amount;
    if (positive_debit_row_ > 0)
      return fail(Code::bad_config,
                  "the debit in column \"{}\" is positive in row {} and negative in row {}; set [amount] debit_sign = "
                  "positive or negative, to match the sign of an ordinary debit",
                  printable(rule.debit_column.empty() ? rule.file_column : rule.debit_column), positive_debit_row_,
                  negative_debit_row_);
    file_.caveats.notes.emplace_back("Detected [amount] debit_sign = negative.");
    return {};
  }

  Result<void> decide_formats() {
    const auto separator = TRY(decide(SavedRow::kAmount, rules_.amount.number.separator, "[amount] decimal_separator"));
    file_.separators.assign(SavedRow::kFirstField, separator);
    for (const Field& field : rules_.fields) {
      const std::string option = fmt::format("[field.{}] decimal_separator", field.name);
      file_.separators.push_back(TRY(decide(file_.separators.size(), field.number.separator, option)));
    }
    if (!has_readable_dates_ && !first_date_.empty())
      return fail(Code::bad_config,
                  "the column \"{}\" has no readable date; its first value is \"{}\". Set [time] date_pattern, or, "
                  "for a spreadsheet's day numbers, set [time] date_format = excel or excel1904",
                  printable(rules_.time.file_column), printable(first_date_));
    file_.date_format = TRY(decide(SavedRow::kTime, rules_.time.format, "[time] date_format"));
    return {};
  }

  const Rules& rules_;
  SurveyedFile file_;
  Header header_;
  // These three list the saved cells, then the time of day, then the filters' columns.
  std::vector<std::string> references_;
  std::vector<std::size_t> columns_;
  std::vector<std::string> buffers_;
  std::vector<FormatSurvey> surveys_;  // by saved cell
  std::optional<PaymentDetector> detector_;
  bool has_swallowed_rows_ = false;
  std::uint64_t payment_in_title_row_ = 0;  // These four are the last such row, or 0.
  std::uint64_t last_payment_row_ = 0;
  std::uint64_t filter_error_row_ = 0;
  std::uint64_t cut_row_ = 0;
  std::uint64_t short_row_count_ = 0;  // Some programs omit empty cells at the end of each row.
  std::uint64_t positive_debit_row_ = 0;
  std::uint64_t negative_debit_row_ = 0;
  std::set<std::string> unseen_values_;  // of [file.only]
  bool is_statement_ = false;
  bool selects_status_ = false;
  std::uint64_t unbooked_count_ = 0;
  bool has_seen_non_ascii_value_ = false;
  bool has_excluded_rows_ = false;
  bool has_readable_dates_ = false;
  std::string first_date_;
  SavedRow saved_;
  std::string date_and_clock_;
  std::string excerpt_;
  std::string item_;
};

}  // namespace

void SavedRow::save(std::string& item) const {
  item.clear();
  pack(item, number);
  item += static_cast<char>(kind);
  item += static_cast<char>(filter.is_negative);
  pack_text(item, filter.exclusion);
  pack_text(item, text);
  for (const tabular::Cell& cell : cells) {
    item += static_cast<char>(cell.type);
    pack_text(item, cell.text);
  }
}

void SavedRow::load(std::string_view item) {
  number = unpack<std::uint64_t>(item);
  kind = static_cast<Kind>(unpack<std::uint8_t>(item));
  filter.is_negative = unpack<std::uint8_t>(item) != 0;
  filter.exclusion = unpack_text(item);
  text = unpack_text(item);
  cells.clear();
  while (!item.empty()) cells.push_back({static_cast<CellType>(unpack<std::uint8_t>(item)), unpack_text(item)});
}

Result<SurveyedFile> survey_file(tabular::Reader& reader, const Rules& rules) {
  return FileSurveyor(rules).run(reader);
}

}  // namespace hanse::reconcile
