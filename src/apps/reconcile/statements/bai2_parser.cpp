// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// BAI2. A file (records 01 to 99) has groups (02 to 98), which have accounts (03 to 49) with details (16). Record 88
// continues the record before it. Each trailer states the sum of all amounts that it encloses.
#include "apps/reconcile/statements/parsers.hpp"
#include "apps/reconcile/values/text.hpp"
#include "base/parse_int.hpp"

namespace hanse::reconcile {
namespace {

// The number of open levels that each record needs, and how it changes that number.
struct BaiRecordKind {
  std::string_view code;
  int depth = 0;
  int change = 0;
};
constexpr BaiRecordKind kBaiRecordKinds[] = {{"01,", 0, 1},  {"02,", 1, 1},  {"03,", 2, 1},  {"16,", 3, 0},
                                             {"49,", 3, -1}, {"98,", 2, -1}, {"99,", 1, -1}, {"88,"}};

// Reversals, corrections, refunded fees and returned items.
constexpr int kBaiReturnTypes[] = {168, 252, 254, 255, 257, 258, 266, 268, 398, 468, 552, 554, 555, 557, 558, 566, 568};

const BaiRecordKind* find_bai_kind(std::string_view text) {
  for (const BaiRecordKind& kind : kBaiRecordKinds)
    if (text.starts_with(kind.code)) return &kind;
  return nullptr;
}

// Amounts have no decimal point, so they depend on the currency's minor unit (ISO 4217).
int minor_digits(std::string_view currency) {
  if (currency.size() != 3) return 2;
  if (std::string_view("BHD IQD JOD KWD LYD OMR TND").contains(currency)) return 3;
  return std::string_view("BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX VND VUV XAF XOF XPF").contains(currency) ? 0 : 2;
}

// A line break stands for the start of a continuation record.
std::string_view consume_bai_field(std::string_view& record) {
  const std::string_view field = record.substr(0, record.find_first_of(",\n"));
  record.remove_prefix(std::min(field.size() + 1, record.size()));
  return trimmed(field);
}

// Consumes the funds type and its further fields. Returns the value date, if there is one.
std::string_view consume_funds(std::string_view& record) {
  const std::string_view type = consume_bai_field(record);
  const std::string_view first = type == "V" || type == "S" || type == "D" ? consume_bai_field(record) : "";
  int count = type == "V" ? 1 : 0;
  if (type == "S") count = 2;
  if (type == "D") count = 2 * parse_int<std::uint16_t>(first).value_or(0);
  for (; count > 0 && !record.empty(); --count) consume_bai_field(record);
  return type == "V" ? first : "";
}

class Bai2Parser final : public StatementParser {
 public:
  Bai2Parser(tabular::TextInput& input, StatementRows& rows) : input_(input), rows_(rows) {}

  Result<bool> parse_more() override {
    const std::uint64_t number = input_.line();
    const auto line = TRY(input_.read_line());
    if (!line) {
      TRY(end_record());
      if (depth_ > 0) return incomplete_statement(input_, "the file trailer (record 99)");
      return false;
    }
    for (std::string_view rest = trimmed(*line); !rest.empty();) {
      const std::size_t size = first_record_size(rest);
      TRY(add_physical_record(rest.substr(0, size), number));
      rest = trimmed(rest.substr(size));
    }
    return true;
  }

 private:
  // A line may have several records. In a detail's text, a slash ends the record only before a space.
  static std::size_t first_record_size(std::string_view line) {
    const bool has_text = line.starts_with("16,") || line.starts_with("88,");
    for (std::size_t at = line.find('/'); at != line.npos; at = line.find('/', at + 1)) {
      const std::size_t next = line.find_first_not_of(' ', at + 1);
      if (next == line.npos || find_bai_kind(line.substr(next)) == nullptr) continue;
      if (!has_text || next > at + 1 || line[at - 1] == ',') return at + 1;
    }
    return line.size();
  }

  Result<void> add_physical_record(std::string_view text, std::uint64_t line) {
    consume_suffix(text, "/");
    const BaiRecordKind* kind = find_bai_kind(text);
    const bool is_in_detail = kind_ != nullptr && kind_->code == "16,";
    if (kind == nullptr ? !is_in_detail : kind->code == "88," && kind_ == nullptr)
      return damaged_statement(input_, line, fmt::format("\"{}\" is not a BAI2 record", excerpt(text)));
    if (kind != nullptr) text.remove_prefix(3);
    if (kind == nullptr || kind->code == "88,") {
      record_.append("\n").append(text);
      return input_.check_row_size(record_.size());
    }
    TRY(end_record());
    if (kind->depth != depth_)
      return damaged_statement(input_, line,
                               fmt::format("a header or trailer before record {} is missing", kind->code.substr(0, 2)));
    depth_ += kind->change;
    kind_ = kind;
    record_ = text;
    return {};
  }

  Result<void> end_record() {
    if (kind_ == nullptr) return {};
    std::string_view record = record_;
    if (kind_->code == "02,") read_group(record);
    if (kind_->code == "03,") read_account(record);
    if (kind_->code == "16,") read_detail(record);
    if (kind_->change >= 0) return {};
    // A trailer covers the totals that the trailers within it state, so one wrong amount is reported once.
    const std::string_view text = consume_bai_field(record);
    const auto stated = parse_statement_amount(text.empty() ? "0" : text);
    const auto level = static_cast<std::size_t>(kind_->depth);
    rows_.check_total(fmt::format("the control total of record {}", kind_->code.substr(0, 2)), stated,
                      std::exchange(control_totals_[level], {}));
    if (level > 1) control_totals_[level - 1] += stated.value_or(Amount());
    if (kind_->code != "49,") return {};
    if (stated_credits_) rows_.check_total("the total of credits", stated_credits_, rows_.totals().credits);
    if (stated_debits_) rows_.check_total("the total of debits", stated_debits_, rows_.totals().debits);
    for (const auto& [summary, sum] : {std::pair(largest_summaries_[0], rows_.totals().credits),
                                       std::pair(largest_summaries_[1], rows_.totals().debits)})
      if (summary > sum) rows_.check_total("a summary", summary, sum);
    return rows_.end_statement(false);
  }

  void read_group(std::string_view record) {
    std::array<std::string_view, 6> fields;  // receiver, originator, status, date, time, currency
    for (std::string_view& field : fields) field = consume_bai_field(record);
    date_ = to_iso_date(fields[3]);
    group_currency_ = fields[5].empty() ? "USD" : fields[5];
    if (fields[2] != "1" && !fields[2].empty())
      rows_.add_remark(kUnreadableStatus,
                       fmt::format("a group has the status {}: it deletes or corrects an earlier one, or is a test",
                                   excerpt(fields[2])));
  }

  std::optional<Amount> consume_amount(std::string_view& record) {
    const std::string_view text = consume_bai_field(record);
    if (text.contains('.')) return std::nullopt;
    control_totals_.back() += parse_statement_amount(text).value_or(Amount());
    return parse_statement_amount(text, minor_digits(rows_.statement().currency));
  }

  void read_account(std::string_view record) {
    Statement& statement = rows_.statement();
    statement.name = date_;
    rows_.add_day(date_);
    statement.account = consume_bai_field(record);
    statement.currency = consume_bai_field(record);
    if (statement.currency.empty()) statement.currency = group_currency_;
    stated_credits_.reset();
    stated_debits_.reset();
    largest_summaries_ = {};
    while (!record.empty()) {
      const std::string_view type = consume_bai_field(record);
      if (type.empty()) continue;  // Some banks end a record with one comma too many.
      const auto amount = consume_amount(record);
      consume_bai_field(record);  // the number of items
      consume_funds(record);
      if (type == "010") statement.opening = amount;
      if (type == "015") statement.closing = amount;
      if (type == "100") stated_credits_ = amount;
      if (type == "400") stated_debits_ = amount;
      if (const int code = parse_int<int>(type).value_or(0); amount && code > 100 && code < 700 && code != 400)
        largest_summaries_[code > 400 ? 1 : 0] = std::max(largest_summaries_[code > 400 ? 1 : 0], *amount);
    }
  }

  void read_detail(std::string_view record) {
    StatementEntry entry{.date = date_, .type = consume_bai_field(record)};
    const int type = parse_int<int>(entry.type).value_or(0);
    const auto amount = consume_amount(record);
    const bool is_credit = (type >= 100 && type < 400) || (type >= 920 && type < 960);
    const bool is_debit = (type >= 400 && type < 700) || (type >= 960 && type < 1000);
    if (type == 890 && amount.value_or(Amount()) == Amount()) {
      rows_.add_remark(kNoteStatus, fmt::format("information: {}", excerpt(record_)));
      return;
    }
    if (!amount || amount->is_negative() || is_credit == is_debit) {
      rows_.add_remark(kUnreadableStatus,
                       fmt::format("\"16,{}\" is not a credit or a debit with an amount", excerpt(record_)));
      return;
    }
    entry.amount = is_credit ? *amount : -*amount;
    const std::string value_date = to_iso_date(consume_funds(record));
    entry.value_date = value_date;
    entry.bank_reference = consume_bai_field(record);
    entry.reference = consume_bai_field(record);
    entry.is_reversal = std::ranges::count(kBaiReturnTypes, type) > 0;
    std::string text(trimmed(record));
    std::ranges::replace(text, '\n', ' ');
    entry.description = text;
    rows_.add_entry(entry);
  }

  tabular::TextInput& input_;
  StatementRows& rows_;
  int depth_ = 0;
  const BaiRecordKind* kind_ = nullptr;  // of record_
  std::string record_;                   // without its code
  std::string date_, group_currency_;
  std::array<Amount, 4> control_totals_;  // by depth, in minor units
  std::optional<Amount> stated_credits_, stated_debits_;
  std::array<Amount, 2> largest_summaries_;  // of one category of credits, and of debits
};

}  // namespace

std::unique_ptr<StatementParser> make_bai2_parser(tabular::TextInput& input, StatementRows& rows) {
  return std::make_unique<Bai2Parser>(input, rows);
}

}  // namespace hanse::reconcile
