// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/file_survey.hpp"

#include <re2/re2.h>

#include <deque>
#include <ranges>

#include "apps/reconcile/sides/filter_survey.hpp"
#include "apps/reconcile/statements/statement_reader.hpp"
#include "apps/reconcile/values/format_survey.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

using tabular::CellType;

bool has_text(const tabular::Cell& cell) { return !trimmed(cell.text).empty(); }

// An error cell may stand for a number too.
bool has_digit(const tabular::Cell& cell) {
  std::string buffer;
  return cell.type == CellType::error || std::ranges::any_of(clean_cell(cell.text, buffer), is_digit);
}

// Returns true if two stray quotes have joined several rows of a CSV file into this one. Such a cell has the rest of
// one row and the start of another, and so a row's separators for each line break.
bool has_swallowed_rows(const tabular::Row& row, std::string_view separator, std::size_t column_count,
                        std::size_t amount_column) {
  for (std::size_t i = 0; i < row.cells.size() && column_count > 1; ++i) {
    const std::string_view text = row.cells[i].text;
    if (!text.contains('\n')) continue;
    std::vector<std::string_view> values;
    for (const auto line : std::views::split(text, '\n'))
      for (const auto value : std::views::split(line, separator)) values.emplace_back(value.begin(), value.end());
    const auto line_breaks = static_cast<std::size_t>(std::ranges::count(text, '\n'));
    if (values.size() != (line_breaks * column_count) + 1) continue;
    const std::string_view amount = trimmed(values[(amount_column + column_count - (i % column_count)) % column_count]);
    if (amount.empty() || FormatSurvey().add_number(amount, 0)) return true;
  }
  return false;
}

std::string row_text(const tabular::Row& row) {
  std::string text;
  for (const tabular::Cell& cell : row.cells) {
    if (!has_text(cell)) continue;
    if (!text.empty()) text += " | ";
    text += trimmed(cell.text);
  }
  return text;
}

std::string_view extract(const RE2& pattern, std::string_view text) {
  re2::StringPiece groups[2];
  const int count = pattern.NumberOfCapturingGroups() > 0 ? 2 : 1;
  if (!pattern.Match({text.data(), text.size()}, 0, text.size(), RE2::UNANCHORED, groups, count)) return {};
  return {groups[count - 1].data(), groups[count - 1].size()};
}

// Some banks write every OFX amount without a sign. These types have only one direction.
std::string_view sign_of_ofx_type(std::string_view type) {
  if (type == "DEBIT" || type == "DIRECTDEBIT" || type == "CHECK" || type == "CASH") return "DR";
  return type == "CREDIT" || type == "DEP" || type == "DIRECTDEP" ? "CR" : "";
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
  }

  Result<SurveyedFile> run(tabular::Reader& reader) {
    file_.info = reader.info();
    is_statement_ = tabular::is_statement(file_.info.format);
    if (is_statement_) TRY(prepare_statement());
    header_ = TRY(find_header(reader, rules_.file, references_));
    for (const std::string& reference : references_)
      columns_.push_back(reference.empty() ? SIZE_MAX : TRY(header_.find(reference)));
    if (!is_statement_) find_currencies();
    filters_.emplace(rules_, file_.info, std::span(columns_).subspan(saved_.cells.size() + 1));
    std::deque<std::string> footer;
    for (;;) {
      const tabular::Row* row = TRY(reader.next());
      if (row == nullptr) break;
      if (row->number == header_.row && has_amount(*row)) has_amount_in_header_ = true;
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
    file_.statements = take_statements(reader);
    note_unread_data();
    filters_->report(file_.footer_start, file_.caveats);
    TRY(decide_formats());
    TRY(decide_debit_sign());
    return std::move(file_);
  }

 private:
  Result<void> prepare_statement() {
    if (rules_.amount.file_column.empty())
      return fail(Code::bad_config, "the rules ignore the statement's amounts; set chain and decimals in [amount]");
    if (references_[SavedRow::kCurrency].empty()) references_[SavedRow::kCurrency] = "currency";
    return {};
  }

  void find_currencies() {
    std::size_t& column = columns_[SavedRow::kCurrency];
    for (const std::string_view name : kCurrencyColumns)
      if (rules_.amount.detects_currency_column && column == SIZE_MAX) column = header_.find(name).value_or(SIZE_MAX);
    for (const std::size_t i : {SavedRow::kAmount, SavedRow::kDebit})
      if (columns_[i] < header_.names.size()) read_currencies(header_.names[columns_[i]], false);
  }

  // Reads a header such as "Amount (USD)", or a title such as "Currency: USD", in which a label must come first.
  void read_currencies(std::string_view original, bool needs_label) {
    std::string buffer, text(clean_cell(original, buffer));
    std::ranges::replace_if(text, [](char c) { return std::string_view("()[]/_,:|\n").contains(c); }, ' ');
    bool is_expected = !needs_label;
    for (const auto word : std::views::split(text, ' ')) {
      if (word.empty()) continue;
      const std::string_view codes = currencies_in_word(std::string_view(word));
      if (is_expected && !codes.empty()) file_.currencies.emplace(codes);
      is_expected = !needs_label || std::ranges::count(kCurrencyColumns, column_key(std::string_view(word))) > 0;
    }
  }

  // file_default_currency is for a file that states no currency, and must not overrule a column that does.
  void check_default_currency(const tabular::Row& row) {
    const AmountRule& rule = rules_.amount;
    if (!rule.detects_currency_column || columns_[SavedRow::kCurrency] != SIZE_MAX) return;
    for (std::size_t i = 0; i < row.cells.size() && !rule.file_default_currency.empty() && !has_other_currency_; ++i) {
      const std::string_view text = trimmed(row.cells[i].text);
      if (may_be_same_currency(currencies_in_word(text), rule.file_default_currency)) continue;
      has_other_currency_ = true;
      file_.caveats.doubts.push_back(fmt::format(
          "row {} has {} in column ${}. Set [amount] file_currency to that column, or to none if it is not the "
          "amount's currency.",
          row.number, text, i + 1));
    }
  }

  bool has_amount(const tabular::Row& row) const {
    const auto is_amount = [&](std::size_t cell) {
      const tabular::Cell value = row.at(columns_[cell]);
      std::string buffer;
      return has_digit(value) &&
             (row.number != header_.row || FormatSurvey().add_number(clean_cell(value.text, buffer), 0));
    };
    return is_amount(SavedRow::kAmount) || is_amount(SavedRow::kDebit);
  }

  bool is_ignored(const tabular::Row& row) const {
    return rules_.file.ignored_rows && RE2::PartialMatch(row_text(row), *rules_.file.ignored_rows);
  }

  // Only a rule can set a row with a digit aside. header_row is such a rule. So is footer_rows, unless the row is a
  // complete payment, which suggests that the footer is missing.
  void check_unreconciled_row(const tabular::Row& row) {
    using enum SavedRow::Kind;
    const bool is_above = saved_.kind == title && row.number < header_.row;
    if (is_above) read_currencies(row_text(row), true);
    if (saved_.kind == data && saved_.exclusion.empty()) check_default_currency(row);
    const bool is_stray = (is_above && !rules_.file.header_row) || (saved_.kind == total && !has_amount(row));
    if (is_stray && stray_row_ == 0 && std::ranges::any_of(row.cells, has_digit) && !is_ignored(row))
      stray_row_ = row.number;
    if (rules_.file.footer_rows > 0 && saved_.kind == data && saved_.exclusion.empty() && has_amount(row) &&
        (rules_.time.file_column.empty() || is_date(saved_.cells[SavedRow::kTime])) && !is_ignored(row))
      last_payment_row_ = row.number;
  }

  void check_quotes(const tabular::Row& row) {
    const std::size_t amount_column = std::min(columns_[SavedRow::kAmount], columns_[SavedRow::kDebit]);
    if (file_.info.format != tabular::Format::csv || has_swallowed_rows_ || amount_column == SIZE_MAX) return;
    has_swallowed_rows_ = has_swallowed_rows(row, file_.info.separator, header_.names.size(), amount_column);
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
      const std::string_view status = row.at(statement_column("status")).text;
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
    if (std::ranges::any_of(cells.first(SavedRow::kFee), has_text)) {
      const bool has_only_amounts = std::ranges::none_of(cells.subspan(SavedRow::kTime), has_text);
      return has_only_amounts && std::ranges::count(rules_.file.total_labels, "") > 0 ? total : data;
    }
    if (rules_.amount.file_column.empty() || std::ranges::count_if(row.cells, has_text) > 1) return data;
    return is_ignored(row) ? title : remark;
  }

  void note_unread_data() {
    std::vector<std::string>& doubts = file_.caveats.doubts;
    if (has_amount_in_header_)
      doubts.emplace_back(
          "the header has a number in the amount's column. Correct [file] header_row, or set it to none.");
    if (stray_row_ > 0 && stray_row_ < file_.footer_start)
      doubts.push_back(fmt::format(
          "row {} has a number, but is not a row of the table. If it is no payment, set [file] {}, or ignore = a "
          "pattern that matches it.",
          stray_row_,
          stray_row_ < header_.row ? fmt::format("header_row = {}", header_.row.value_or(0)) : "footer_rows"));
    if (last_payment_row_ >= file_.footer_start)
      doubts.push_back(
          fmt::format("row {} is in the footer, but has all that a payment has. Lower [file] footer_rows, or set "
                      "ignore = a pattern "
                      "that matches the row.",
                      last_payment_row_));
  }

  void read_unit(const tabular::Row& row) {
    unit_.clear();
    if (file_.info.format == tabular::Format::ofx) unit_ = sign_of_ofx_type(row.at(statement_column("type")).text);
    for (const std::size_t i : {SavedRow::kAmount, SavedRow::kDebit})
      if (const tabular::Cell& cell = saved_.cells[i]; !cell.unit.empty() && cell.text != "0")
        unit_.append(" ").append(cell.unit);
    saved_.unit = unit_;
    saved_.balance_unit = saved_.cells[SavedRow::kBalance].unit;
  }

  bool is_balance_line() const {
    return saved_.kind == SavedRow::Kind::opening_balance || saved_.kind == SavedRow::Kind::closing_balance;
  }

  void save_row(const tabular::Row& row) {
    select_cells(row);
    saved_.number = row.number;
    saved_.kind = classify(row);
    if (is_balance_line()) find_balance(row);
    filters_->apply(row, saved_);
    read_unit(row);
    if (!is_statement_) check_unreconciled_row(row);
    excerpt_ = saved_.kind == SavedRow::Kind::data ? "" : excerpt(row_text(row), 200);
    saved_.text =
        saved_.kind >= SavedRow::Kind::note ? row.at(statement_column("description")).text : std::string_view(excerpt_);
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
    if (saved_.kind != SavedRow::Kind::data && !is_balance_line()) return;
    const auto& cells = saved_.cells;
    for (std::size_t i = 0; i <= SavedRow::kBalance; ++i) survey_number(cells[i], surveys_[SavedRow::kAmount]);
    if (is_balance_line()) return;
    file_.last_data_row = saved_.number;
    const bool is_marked_debit = saved_.marks.is_negative && rules_.amount.debit_column.empty();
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
  std::optional<FilterSurvey> filters_;
  bool has_swallowed_rows_ = false;
  bool has_amount_in_header_ = false;
  bool has_other_currency_ = false;
  std::uint64_t stray_row_ = 0;         // the first such row, or 0
  std::uint64_t last_payment_row_ = 0;  // These three are the last such row, or 0.
  std::uint64_t positive_debit_row_ = 0;
  std::uint64_t negative_debit_row_ = 0;
  bool is_statement_ = false;
  bool has_readable_dates_ = false;
  std::string first_date_;
  SavedRow saved_;
  std::string date_and_clock_;
  std::string excerpt_;
  std::string unit_;
  std::string item_;
};

}  // namespace

void SavedRow::save(std::string& item) const {
  item.clear();
  pack(item, number);
  item += static_cast<char>(kind);
  item.append(reinterpret_cast<const char*>(&marks), sizeof marks);
  for (const std::string_view one : {exclusion, unit, balance_unit, text}) pack_text(item, one);
  for (const tabular::Cell& cell : cells) {
    item += static_cast<char>(cell.type);
    pack_text(item, cell.text);
  }
}

void SavedRow::load(std::string_view item) {
  number = unpack<std::uint64_t>(item);
  kind = static_cast<Kind>(unpack<std::uint8_t>(item));
  item.remove_prefix(item.copy(reinterpret_cast<char*>(&marks), sizeof marks));
  for (std::string_view* one : {&exclusion, &unit, &balance_unit, &text}) *one = unpack_text(item);
  cells.clear();
  while (!item.empty()) cells.push_back({static_cast<CellType>(unpack<std::uint8_t>(item)), unpack_text(item)});
}

Result<SurveyedFile> survey_file(tabular::Reader& reader, const Rules& rules) {
  return FileSurveyor(rules).run(reader);
}

}  // namespace hanse::reconcile
