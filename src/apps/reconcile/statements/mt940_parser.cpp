// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// SWIFT MT940, with or without its envelope, and with the German and Dutch structures of field 86.
#include <span>

#include "apps/reconcile/statements/parsers.hpp"
#include "apps/reconcile/values/text.hpp"
#include "base/parse_int.hpp"

namespace hanse::reconcile {
namespace {

// Any other line continues a field, because a wrapped time such as :26:37 looks like a tag.
constexpr std::string_view kSwiftTags[] = {":20:",  ":21:", ":25:",  ":25P:", ":28:", ":28C:", ":34F:", ":60F:",
                                           ":60M:", ":61:", ":62F:", ":62M:", ":64:", ":65:",  ":86:",  ":NS:"};

std::string_view consume_bytes(std::string_view& text, std::size_t count) {
  while (count < text.size() && (text[count] & 0xC0) == 0x80) ++count;
  const std::string_view start = text.substr(0, count);
  text.remove_prefix(start.size());
  return start;
}

std::optional<Amount> consume_swift_amount(std::string_view& text) {
  text = trimmed(text);
  return parse_statement_amount(consume_bytes(text, std::min(text.find_first_not_of("0123456789,."), text.size())));
}

// A space at the end of a line is part of the text only if the line is full, with or without its tag.
std::string_view without_padding(std::string_view text, std::size_t tag_size) {
  constexpr std::size_t kLineSize = 65;
  if (text.size() == kLineSize || text.size() + tag_size == kLineSize) return text;
  return text.substr(0, text.find_last_not_of(" \t") + 1);
}

// The booking date has no year. It is the one nearest to the value date.
std::string booking_date(const std::string& value_date, std::string_view month_and_day) {
  const int months =
      parse_int<int>(month_and_day.substr(0, 2)).value_or(0) - parse_int<int>(value_date.substr(5, 2)).value_or(0);
  const int year = parse_int<int>(value_date.substr(0, 4)).value_or(0) + (months < -6 ? 1 : 0) - (months > 6 ? 1 : 0);
  return to_iso_date(fmt::format("{}{}", year, month_and_day));
}

// Returns the text between `key` and the nearest of `ends`.
std::string_view find_keyed(std::string_view text, std::string_view key, std::span<const std::string_view> ends) {
  const std::size_t start = text.find(key);
  if (start == text.npos) return {};
  text.remove_prefix(start + key.size());
  for (const std::string_view end : ends) text = text.substr(0, text.find(end));
  return trimmed(text);
}

struct SwiftDetails {
  std::string reference, name, account, description;
  bool is_return = false;
};

// Parses 166?00GUTSCHRIFT?20EREF+…?31IBAN?32NAME. Some banks use another character for the question mark.
SwiftDetails parse_numbered_details(std::string_view text) {
  static constexpr std::string_view kKeys[] = {"EREF+", "KREF+", "MREF+", "CRED+", "DEBT+", "SVWZ+",
                                               "ABWA+", "ABWE+", "IBAN+", "BIC+",  "COAM+", "OAMT+"};
  SwiftDetails details;
  // The German transaction codes for returned transfers and direct debits.
  details.is_return = std::string_view("108 109 159 181 184").contains(text.substr(0, 3));
  const char mark = text[3];
  for (text.remove_prefix(4); !text.empty(); consume_bytes(text, 1)) {
    std::string_view value = consume_bytes(text, std::min(text.find(mark), text.size()));
    const int number = parse_int<int>(value.substr(0, 2)).value_or(-1);
    if (number >= 0) consume_bytes(value, 2);
    if (number == 31 || number == 38) details.account = trimmed(value);
    else if (number == 32 || number == 33) details.name += value;
    else if (number < 0 || number / 10 == 2 || number / 10 == 6) details.description += value;
  }
  details.reference = find_keyed(details.description, "EREF+", kKeys);
  if (const std::string purpose(find_keyed(details.description, "SVWZ+", kKeys)); !purpose.empty())
    details.description = purpose;
  return details;
}

// Parses /EREF/…/CNTP/IBAN/BIC/NAME//REMI/….
SwiftDetails parse_keyed_details(std::string_view text) {
  static constexpr std::string_view kKeys[] = {"/EREF/", "/PREF/", "/MARF/", "/CSID/", "/CNTP/", "/REMI/", "/PURP/",
                                               "/ULTC/", "/ULTD/", "/ORDP/", "/BENM/", "/NAME/", "/ADDR/", "/ISDT/",
                                               "/IBAN/", "/BIC/",  "/RTRN/", "/TRTP/", "/ID/",   "/TRCD/"};
  const auto value_of = [&](std::string_view key) {
    std::string_view value = find_keyed(text, key, kKeys);
    while (consume_suffix(value, "/")) continue;
    return std::string(value);
  };
  // The payer writes the remittance text. After its start, only a reason code such as AC04 marks a return.
  const std::string reason = value_of("/RTRN/");
  const bool is_return =
      text.find("/RTRN/") < text.find("/REMI/") || (reason.size() == 4 && is_letter(reason[0]) && is_letter(reason[1]));
  SwiftDetails details{value_of("/EREF/"), value_of("/NAME/"), value_of("/IBAN/"), std::string(text), is_return};
  if (const std::string party = value_of("/CNTP/"); !party.empty()) {
    details.account = party.substr(0, party.find('/'));
    const std::size_t name = party.find('/', details.account.size() + 1);
    if (name != party.npos) details.name = party.substr(name + 1, party.find('/', name + 1) - name - 1);
  }
  return details;
}

SwiftDetails parse_swift_details(std::string text) {
  const bool is_numbered = text.size() > 5 && is_all_digits(text.substr(0, 3)) &&
                           std::string_view("?~<>^").contains(text[3]) && is_all_digits(text.substr(4, 2));
  if (!is_numbered && !text.starts_with('/')) {
    std::ranges::replace(text, '\n', ' ');
    return {.description = std::string(trimmed(text))};
  }
  std::erase(text, '\n');  // Structured text is wrapped anywhere, even within a word.
  return is_numbered ? parse_numbered_details(text) : parse_keyed_details(text);
}

class Mt940Parser final : public StatementParser {
 public:
  Mt940Parser(tabular::TextInput& input, StatementRows& rows) : input_(input), rows_(rows) {}

  Result<bool> parse_more() override {
    line_ = input_.line();
    const auto line = TRY(input_.read_line());
    if (line) {
      TRY(read_line(*line));
      return true;
    }
    if (is_open_ || has_started_another_) return incomplete_statement(input_, "the closing balance (:62F:)");
    return false;
  }

 private:
  Result<void> read_line(std::string_view line) {
    std::string_view text = line;
    while (!text.empty() && static_cast<unsigned char>(text[0]) <= ' ') text.remove_prefix(1);
    consume(text, "\uFEFF");
    if (const std::size_t block = text.find("{4:"); !is_open_ && block != text.npos) {
      text.remove_prefix(block + 3);
      has_started_another_ = true;
    }
    // Within an entry's text, :25: is the rest of a time such as 12:25:37.
    const bool is_wrapped_time = has_opening_ && tag_ == ":86:" && text.starts_with(":2");
    for (const std::string_view tag : kSwiftTags)
      if (!is_wrapped_time && consume(text, tag)) return read_field(tag, text);
    if (!is_open_) read_envelope(trimmed(text));
    else if (!entry_.empty() && tag_ != ":61:") details_.append("\n").append(without_padding(line, 0));
    else if (!entry_.empty()) supplement_ = trimmed(line);
    return input_.check_row_size(details_.size());
  }

  // Outside a statement, banks put their own headers and trailers. None of those has an amount.
  void read_envelope(std::string_view text) {
    if (text.starts_with('-')) tag_ = {};
    if (text.empty() || tag_ == ":86:" || tag_ == ":NS:") return;
    has_started_another_ |= text.starts_with(':') || text.starts_with("{1") || text.contains("{1:");
    for (std::size_t i = 1; i + 1 < text.size(); ++i) {
      if ((text[i] != ',' && text[i] != '.') || !is_digit(text[i - 1]) || !is_digit(text[i + 1])) continue;
      rows_.add_remark(kUnreadableStatus, fmt::format("line {} is outside a statement: {}", line_, excerpt(text)));
      return;
    }
  }

  Result<void> read_field(std::string_view tag, std::string_view text) {
    Statement& statement = rows_.statement();
    tag_ = tag;
    if (tag == ":86:" || tag == ":NS:") {
      if (!entry_.empty()) details_.append(details_.empty() ? "" : "\n").append(without_padding(text, tag.size()));
      return input_.check_row_size(details_.size());
    }
    end_entry();
    text = trimmed(text);
    if (tag == ":34F:")
      return fail(Code::not_supported, "cannot read {}: it is an MT942 interim report; use the MT940 statement",
                  input_.name());
    if (tag == ":64:" || tag == ":65:") return {};
    const bool needs_opening = tag == ":61:" || tag.starts_with(":62");
    if (needs_opening != has_opening_)
      return damaged_statement(
          input_, line_,
          fmt::format("the {} balance before {} is missing", needs_opening ? "opening" : "closing", tag));
    is_open_ = true;
    has_started_another_ = false;
    if (tag == ":20:") statement.name = text;
    else if (tag.starts_with(":25")) account_ = text;
    else if (tag.starts_with(":28")) read_number(text);
    else if (tag == ":61:") entry_ = text.empty() ? "?" : text;
    else if (tag.starts_with(":6")) return read_balance(tag, text);
    return input_.check_row_size(statement.name.size());
  }

  // The format is NUMBER[/PAGE].
  void read_number(std::string_view text) {
    Statement& statement = rows_.statement();
    statement.name.append(" ").append(excerpt(text));
    statement.series = "mt940";
    statement.number = parse_int<std::uint32_t>(consume_digits(text));
    if (consume(text, "/")) statement.page = parse_int<std::uint32_t>(consume_digits(text)).value_or(0);
  }

  // The format is C260131EUR1234,56. Old files omit the currency of the closing balance.
  Result<void> read_balance(std::string_view tag, std::string_view field) {
    Statement& statement = rows_.statement();
    std::string_view text = field;
    const std::string_view sign = consume_bytes(text, 1);
    const std::string_view date = consume_bytes(text, 6);
    const std::string_view currency = consume_bytes(text, !text.empty() && is_letter(text[0]) ? 3 : 0);
    const auto amount = consume_swift_amount(text);
    if ((sign != "C" && sign != "D") || !is_all_digits(date) || !amount || !(text.empty() || text.starts_with('-')))
      return damaged_statement(input_, line_, fmt::format("\"{}\" is not a balance", excerpt(field)));
    rows_.add_day(to_iso_date(date));
    has_opening_ = tag.starts_with(":60");
    (has_opening_ ? statement.opening : statement.closing) = sign == "C" ? *amount : -*amount;
    if (tag.ends_with("M:")) statement.open_pages += has_opening_ ? -1 : 1;
    if (has_opening_) {
      statement.account = account_;
      statement.currency = currency;
      return {};
    }
    if (!currency.empty() && currency != statement.currency)
      return damaged_statement(input_, line_, "the opening and the closing balance are in different currencies");
    is_open_ = false;
    return rows_.end_statement(true);
  }

  // The format is YYMMDD[MMDD][R]{C,D}[funds code]AMOUNT TYPE REFERENCE[//BANK REFERENCE], without spaces.
  bool add_entry(std::string_view text) {
    const std::string_view dates = consume_digits(text);
    text = trimmed(text);
    StatementEntry entry{.is_reversal = consume(text, "R")};
    const bool is_credit = consume(text, "C");
    if ((dates.size() != 6 && dates.size() != 10) || !(is_credit || consume(text, "D"))) return false;
    if (!text.empty() && is_letter(text[0])) text.remove_prefix(1);
    const auto amount = consume_swift_amount(text);
    if (!amount) return false;
    entry.amount = is_credit != entry.is_reversal ? *amount : -*amount;  // RC reverses a credit, so it is a debit.
    const std::string value_date = to_iso_date(dates.substr(0, 6));
    const std::string date = dates.size() == 10 ? booking_date(value_date, dates.substr(6)) : "";
    entry.value_date = value_date;
    entry.date = date;
    entry.type = trimmed(consume_bytes(text, 4));
    if (entry.type.contains('/')) entry.type = {};  // The line lacks its type.
    // Some banks pad the reference to its 16 characters and add a name.
    const bool is_padded = text.size() > 16 && text[15] == ' ' && !text.contains("//");
    entry.reference = trimmed(consume_bytes(text, is_padded ? 16 : std::min(text.find("//"), text.size())));
    if (consume(text, "//")) entry.bank_reference = trimmed(text);
    else entry.counterparty = trimmed(text);
    const SwiftDetails details = parse_swift_details(details_);
    entry.is_reversal |= entry.type.ends_with("RTI") || details.is_return;
    if (!details.reference.empty() && details.reference != "NOTPROVIDED") entry.reference = details.reference;
    for (const std::string_view placeholder : {"NONREF", "EREF", "KREF+", "MARF", "PREF"})
      if (entry.reference == placeholder) entry.reference = {};
    if (!details.name.empty()) entry.counterparty = details.name;
    entry.counterparty_account = details.account;
    // Rabobank puts the account on the second line of the field.
    if (details.account.empty() && details_.starts_with('/')) entry.counterparty_account = supplement_;
    entry.description = details.description.empty() ? supplement_ : details.description;
    rows_.add_entry(entry);
    return true;
  }

  void end_entry() {
    if (!entry_.empty() && !add_entry(entry_))
      rows_.add_remark(kUnreadableStatus, fmt::format("\":61:{}\" is not an entry", excerpt(entry_)));
    entry_.clear();
    supplement_.clear();
    details_.clear();
  }

  tabular::TextInput& input_;
  StatementRows& rows_;
  std::uint64_t line_ = 0;
  std::string_view tag_;  // of the latest field
  bool is_open_ = false, has_opening_ = false;
  bool has_started_another_ = false;  // True if the envelope of a further statement has begun.
  std::string account_;
  std::string entry_, supplement_, details_;  // the two lines of field 61, and field 86
};

}  // namespace

std::unique_ptr<StatementParser> make_mt940_parser(tabular::TextInput& input, StatementRows& rows) {
  return std::make_unique<Mt940Parser>(input, rows);
}

}  // namespace hanse::reconcile
