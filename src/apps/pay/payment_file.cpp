// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/pay/payment_file.hpp"

#include <re2/re2.h>

#include <ctime>

#include "apps/pay/amount_column.hpp"
#include "apps/pay/columns.hpp"
#include "apps/reconcile/sides/lookup_table.hpp"
#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "base/utc_time.hpp"
#include "protocol/checksum_address.hpp"

namespace hanse::pay {
namespace {

constexpr std::size_t kReferenceBytesMax = 140, kRowCountMax = 2'000'000;

std::string cleaned(std::string_view text) {
  std::string buffer;
  return std::string(reconcile::clean_cell(text, buffer));
}

// A spreadsheet rewrites such text, for example 2027-01 as Jan-27, and the row would then get a new ID.
bool looks_like_date(std::string_view reference) {
  constexpr std::string_view kMonth = "(jan|feb|mar|mrz|apr|may|mai|jun|jul|aug|sep|oct|okt|nov|dec|dez)";
  static const RE2 kDate(
      std::string(R"((?i)\d{1,2}[-/]\d{1,2}|(19|20)\d\d[-/](0?[1-9]|1[0-2])|(0?[1-9]|1[0-2])[-/](19|20)\d\d|)"
                  R"(\d{1,2}[-/.]\d{1,2}[-/.](\d\d){1,2}|(19|20)\d\d[-/.]\d{1,2}[-/.]\d{1,2}|(\d+[年月日]){2,3}|)") +
      fmt::format(R"(\d+[-/. ]+{0}([-/. ]+\d+)?|{0}[-/. ]+\d+)", kMonth));
  return RE2::FullMatch(std::string(reference), kDate);
}

// A row's line, and the hash of something that it may share with other rows.
using Fingerprint = std::pair<FixedBytes<16>, std::uint64_t>;

Fingerprint fingerprint_of(std::string_view text, std::uint64_t line) {
  const Hash hash = sha256(as_bytes(text));
  return {FixedBytes<16>::of(BytesView(hash).first(16)), line};
}

// Returns each line that repeats an earlier one, with that line, in the order of the file.
std::vector<std::pair<std::uint64_t, std::uint64_t>> find_repeats(std::vector<Fingerprint> rows) {
  std::vector<std::pair<std::uint64_t, std::uint64_t>> repeats;
  std::ranges::sort(rows);
  for (std::size_t i = 1; i < rows.size(); ++i)
    if (rows[i].first == rows[i - 1].first) repeats.emplace_back(rows[i].second, rows[i - 1].second);
  std::ranges::sort(repeats);
  return repeats;
}

// A day begins in this machine's time zone.
Result<void> check_due(const std::string& date, std::int64_t now_ms) {
  const std::time_t now_s = now_ms / 1000;
  std::tm local{};
  ::localtime_r(&now_s, &local);
  const auto exact = parse_rfc3339(date);
  const auto due = parse_rfc3339(date.contains('T') ? date + "Z" : date.substr(0, 10) + "T00:00:00Z");
  if (exact ? *exact <= now_ms : due && *due <= now_ms + local.tm_gmtoff * 1000) return {};
  return fail(Code::bad_request, "the execution date \"{:.40}\" is in the future, or invalid", printable(date));
}

// The count and the sum that a pain.001 message states, for itself or for a group of payments.
struct ControlTotal {
  std::string count, sum;
  Tally found = {};

  Result<void> check(const shell::Currency& token) const {
    const std::string total = shell::format_amount(found.total, token.decimals);
    if (!count.empty() && reconcile::Amount::parse(count) != reconcile::Amount::parse(std::to_string(found.count)))
      return fail(Code::bad_request, "NbOfTxs is {:.40}, but there are {} payments", printable(count), found.count);
    if (!sum.empty() && reconcile::Amount::parse(sum) != reconcile::Amount::parse(total))
      return fail(Code::bad_request, "CtrlSum is {:.40}, but the payments add up to {}", printable(sum), total);
    return {};
  }
};

class PaymentFileReader {
 public:
  PaymentFileReader(tabular::Reader& reader, Columns columns, const FileOptions& options, const Terms& terms)
      : reader_(reader),
        columns_(std::move(columns)),
        options_(options),
        terms_(terms),
        amounts_(terms.currency, is_workbook(reader.info().format)) {
    file_.batch = cleaned(options.batch);
    file_.description = describe(reader.info());
  }

  Result<PaymentFile> read() && {
    if (!options_.payees_file.empty()) payees_ = TRY(reconcile::LookupTable::load(options_.payees_file));
    if (!is_message()) {
      if (file_.batch.empty())
        return fail(Code::bad_request, "name this run of payments with --batch, such as --batch payroll-2027-01");
      while (const tabular::Row* row = TRY(reader_.next()))
        if (row->number > columns_.header.row) amounts_.survey(row->at(columns_.amount), row->number);
      TRY(amounts_.choose_separator(options_.decimal_separator));
      TRY(reader_.rewind());
    }
    while (const tabular::Row* row = TRY(reader_.next()))
      if (const auto read = read_row(*row); !read) return at_line(row->number, read.error().text);
    TRY(group_total_.check(terms_.currency));
    TRY(message_total_.check(terms_.currency));
    if (rounded_id_line_ != 0 && !has_intact_long_id_)
      return at_line(rounded_id_line_,
                     "a spreadsheet seems to have rounded the reference to 15 digits; format the column as text");
    if (file_.all.count == 0) return fail(Code::bad_request, "{} has no payments", options_.path);
    if (const auto repeats = find_repeats(std::move(references_)); !repeats.empty())
      return at_line(
          repeats[0].first,
          fmt::format("line {} has the same reference or number; each payment needs its own", repeats[0].second));
    for (const auto& [line, earlier] : find_repeats(std::move(contents_))) file_.repeated_lines.push_back(line);
    return std::move(file_);
  }

 private:
  bool is_message() const { return reader_.info().format == tabular::Format::pain; }

  std::unexpected<Error> at_line(std::uint64_t line, std::string_view problem) const {
    return fail(Code::bad_request, "{}, line {}: {}", options_.path, line, problem);
  }

  Result<Address> find_address(const std::string& account) const {
    const std::string* listed = payees_.find(account);
    const std::string& text = listed != nullptr ? *listed : account;
    if (const std::string wrong = wrong_checksum(text); !wrong.empty()) return fail(Code::bad_request, "{}", wrong);
    if (const auto address = fixed_from_hex<Address::kSize>(text)) return address;
    return fail(
        Code::bad_request, "the account \"{:.100}\" is not an address{}", printable(text),
        options_.payees_file.empty() ? "; for other accounts, add --payees" : ", and --payees does not list it");
  }

  Result<void> read_title(const tabular::Row& row) const {
    const auto has = [&](auto test) { return std::ranges::any_of(row.cells, test, &tabular::Cell::text); };
    if (find_address(cleaned(row.at(columns_.payee).text)) && amounts_.read(row.at(columns_.amount)))
      return fail(Code::bad_request, "this payment is above the header");
    if (has(mentions_currency))
      for (const tabular::Cell& cell : row.cells) TRY(amounts_.check_currencies_in(cell.text));
    return {};
  }

  // A header such as "Amount (cents)" changes what the numbers mean.
  Result<void> read_amount_header(std::string_view name) const {
    TRY(amounts_.check_currencies_in(name));
    const std::size_t start = name.find_first_of("([");
    if (start == std::string_view::npos || !options_.amount_column.empty()) return {};
    const std::string_view unit = name.substr(start + 1, name.find_first_of(")]") - start - 1);
    if (amounts_.check_currency(reconcile::currencies_in_cell(trimmed(unit)))) return {};
    return fail(Code::bad_request,
                "the header has the unit \"{:.40}\"; if the amounts are whole tokens, add --amount-column",
                printable(unit));
  }

  // A total covers the rows since the previous one, or all rows.
  Result<void> read_total(const tabular::Row& row) {
    const U256 stated = TRY(amounts_.read(row.at(columns_.amount)));
    if (stated == std::exchange(section_, {}).total || stated == file_.all.total) return {};
    return fail(Code::bad_request, "the total is {}, but the rows above it add up to {}",
                shell::format_tokens(stated, terms_.currency), shell::format_tokens(file_.all.total, terms_.currency));
  }

  Result<void> read_row(const tabular::Row& row) {
    if (row.number < columns_.header.row) return read_title(row);
    if (row.number == columns_.header.row) return read_amount_header(cleaned(row.at(columns_.amount).text));
    const auto is_blank = [](const tabular::Cell& cell) { return trimmed(cell.text).empty(); };
    if (std::ranges::all_of(row.cells, is_blank) || columns_.header.is_repeated_by(row)) return {};
    const std::size_t width = std::min(columns_.header.names.size(), row.cells.size());
    if (!std::ranges::all_of(std::span(row.cells).subspan(width), is_blank))
      return fail(Code::bad_request, "the row has more cells than the header");
    const auto payee = find_address(is_message() ? account_in(row, "Payee") : cleaned(row.at(columns_.payee).text));
    const bool has_total_label = find_total_label(row, total_labels_) == reconcile::TotalLabel::exact;
    if (!payee && has_total_label) return read_total(row);
    Row payment{.line = row.number, .payee = TRY(payee)};
    if (payment.payee == Address() || payment.payee == terms_.token)
      return fail(Code::bad_request, "the payee is the zero address or the token, so the payment would be lost");
    payment.amount = TRY(amounts_.read(row.at(columns_.amount)));
    if (has_total_label && (payment.amount == section_.total || payment.amount == file_.all.total))
      return fail(Code::bad_request, "this total has a payee; remove the payee or the label");
    for (const std::size_t column : columns_.currencies)
      TRY(amounts_.check_currency(reconcile::currencies_in_cell(cleaned(row.at(column).text))));
    payment.reference = TRY(read_reference(row.at(columns_.reference)));
    if (is_message()) TRY(read_instructions(row, payment));
    return add(payment);
  }

  Result<std::string> read_reference(const tabular::Cell& cell) const {
    std::string text = cleaned(cell.text);
    if (text.empty() || text == "NOTPROVIDED") return fail(Code::bad_request, "the payment has no reference");
    if (text.size() > kReferenceBytesMax)
      return fail(Code::bad_request, "the reference has more than {} bytes", kReferenceBytesMax);
    const bool is_number = cell.type == tabular::CellType::number;
    if ((!is_number && cell.type != tabular::CellType::text) ||
        reconcile::is_damaged_id(text, is_number && is_workbook(reader_.info().format)))
      return fail(Code::bad_request, "a spreadsheet has converted the reference to {}; format the column as text",
                  printable(text));
    if (!is_message() && looks_like_date(text))
      return fail(Code::bad_request, "the reference {} looks like a date, which spreadsheets rewrite; add a prefix",
                  printable(text));
    if (text.ends_with(".0") && reconcile::is_all_digits(std::string_view(text).substr(0, text.size() - 2)))
      text.resize(text.size() - 2);  // Tools such as pandas write 123 as 123.0.
    return text;
  }

  std::string value_in(const tabular::Row& row, std::string_view column) const {
    const std::vector<std::string>& names = columns_.header.names;
    return std::string(row.at(static_cast<std::size_t>(std::ranges::find(names, column) - names.begin())).text);
  }

  std::string account_in(const tabular::Row& row, const std::string& party) const {
    const std::string proxy = value_in(row, party + " proxy"), account = value_in(row, party);
    return proxy.starts_with("0x") || account.empty() ? proxy : account;
  }

  Result<void> read_instructions(const tabular::Row& row, Row& payment) {
    const std::string method = value_in(row, "Method"), payer = account_in(row, "Payer");
    if (method != "TRF" && method != "TRA") return fail(Code::bad_request, "this is not a credit transfer");
    if (value_in(row, "Currency").empty()) return fail(Code::bad_request, "the amount has no currency");
    payment.group = value_in(row, "Group");
    if (file_.all.count == 0) {
      if (!file_.batch.empty() && file_.batch != value_in(row, "Batch"))
        return fail(Code::bad_request, "the batch of a pain.001 message is its MsgId, so leave out --batch");
      file_.batch = value_in(row, "Batch");
      file_.message = value_in(row, "Message");
      if (file_.batch.empty() || !file_.message.starts_with("pain.001"))
        return fail(Code::bad_request, "the message lacks its MsgId or its namespace");
      message_total_ = {value_in(row, "Count"), value_in(row, "Sum")};
      file_.currency = value_in(row, "Currency");
    }
    if (std::exchange(group_, payment.group) != payment.group) {
      TRY(group_total_.check(terms_.currency));
      group_total_ = {value_in(row, "Group count"), value_in(row, "Group sum")};
    }
    TRY(check_due(value_in(row, "Date"), terms_.now_ms));
    if (TRY(find_address(payer)) != terms_.payer)
      return fail(Code::bad_request, "the debtor's account {:.100} is not the account of --from", printable(payer));
    return {};
  }

  Result<void> add(const Row& payment) {
    if (file_.all.count == kRowCountMax) return fail(Code::too_large, "a file can have {} payments", kRowCountMax);
    for (Tally* tally : {&file_.all, &section_, &message_total_.found, &group_total_.found})
      if (!tally->add(payment)) return fail(Code::bad_request, "the total does not fit in 256 bits");
    references_.push_back(fingerprint_of(id_part(payment.reference), payment.line));
    contents_.push_back(fingerprint_of(to_hex(payment.payee) + payment.amount.to_quantity(), payment.line));
    has_intact_long_id_ |= reconcile::is_intact_long_id(payment.reference);
    if (rounded_id_line_ == 0 && reconcile::is_long_id(payment.reference) && !is_message())
      rounded_id_line_ = payment.line;
    add_row(file_.rows, payment);
    return {};
  }

  tabular::Reader& reader_;
  const Columns columns_;
  const FileOptions& options_;
  const Terms& terms_;
  const reconcile::FileOptions total_labels_{
      .total_labels = {"total", "subtotal", "grand total", "sum", "summe", "gesamt", "合计", "总计", "小计"}};
  AmountColumn amounts_;
  reconcile::LookupTable payees_;
  PaymentFile file_;
  Tally section_;
  ControlTotal message_total_, group_total_;
  std::string group_;
  std::vector<Fingerprint> references_, contents_;
  std::uint64_t rounded_id_line_ = 0;  // The first long number is suspect, unless another one has all its digits.
  bool has_intact_long_id_ = false;
};

}  // namespace

Result<PaymentFile> read_payment_file(const FileOptions& options, const Terms& terms) {
  const auto reader = TRY(tabular::open_reader(options.path, {.sheet = options.sheet}));
  if (const auto& sheets = reader->info().sheets; sheets.size() > 1 && options.sheet.empty())
    return fail(Code::bad_request, "{} has several sheets; choose one with --sheet: {:.400}", options.path,
                printable(fmt::format("{}", fmt::join(sheets, ", "))));
  auto columns = TRY(find_columns(*reader, options));
  return PaymentFileReader(*reader, std::move(columns), options, terms).read();
}

}  // namespace hanse::pay
