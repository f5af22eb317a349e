// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes an account's daily statements in every format. The balances are written as given, even if they are wrong.
#pragma once

#include <fmt/ranges.h>

#include <chrono>
#include <ranges>

#include "apps/reconcile/test_statements.hpp"

namespace hanse::reconcile::history_test {

// The last three are tables: CSV with a balance column, and CSV or fixed width with opening and closing labels.
enum class Layout : std::uint8_t { camt, mt940, bai2, ofx, running_csv, labelled_csv, fixed_width };
constexpr std::array kLayoutNames{"camt", "mt940", "bai2", "ofx", "running_csv", "labelled_csv", "fixed_width"};

struct Entry {
  enum class Undo : std::uint8_t { none, returned, reversed };
  enum class Blank : std::uint8_t { none, type, amount, known_type };

  std::string reference;
  std::int64_t cents = 0;
  bool is_fee = false;
  Undo undo = Undo::none;  // OFX and the tables cannot say this.
  int id = 0;              // the bank's reference
  int day = 0;             // of booking
  int value_day = 0;
  bool has_booking_date = true;
  std::int64_t balance = 0;  // after the entry
  Blank blank = Blank::none;
};

// One day's statement, or a page of it.
struct Statement {
  int day = 0, opening_day = 0, number = 0, page = 1;
  int first_day = 0;  // the day after the previous statement; only OFX states it
  bool is_last_page = true, has_pending_entry = false;
  std::int64_t opening = 0, closing = 0;
  std::vector<Entry> entries;
  int run = 0;  // that receives it
};

// Histories cross the turn of the year, because MT940's booking dates have no year.
inline std::string iso_date(int day) {
  constexpr std::chrono::sys_days kFirst(std::chrono::year(2025) / 12 / 29);
  const std::chrono::year_month_day date(kFirst + std::chrono::days(day));
  return fmt::format("{}-{:02}-{:02}", int{date.year()}, unsigned{date.month()}, unsigned{date.day()});
}

// Returns the last digits of YYYYMMDD.
inline std::string short_date(int day, std::size_t size) {
  std::string text = iso_date(day);
  std::erase(text, '-');
  return text.substr(text.size() - size);
}

inline std::string decimal(std::int64_t cents) { return (cents < 0 ? "-" : "") + TestStatement::decimal(cents); }
inline std::string amount_of(const Entry& entry, std::string text) {
  return entry.blank == Entry::Blank::amount ? "" : std::move(text);
}
// Returns a valid type of the same format and direction that no filter lists.
inline std::string unknown_type(std::string_view payment) {
  if (payment == "NTRF") return "NMSC";
  if (payment == "195" || payment == "495") return payment == "195" ? "399" : "699";
  return "OTHER";
}
inline std::string type_of(const Entry& entry, const char* payment, const char* fee, const char* returned = nullptr) {
  if (entry.blank == Entry::Blank::type) return "";
  if (entry.blank == Entry::Blank::known_type) return unknown_type(payment);
  if (entry.undo == Entry::Undo::returned && returned != nullptr) return returned;
  return entry.is_fee ? fee : payment;
}

inline std::string camt(const Statement& statement) {
  const auto date = [](std::string_view tag, int day) {
    return fmt::format("<{0}><Dt>{1}</Dt></{0}>", tag, iso_date(day));
  };
  const auto balance = [&](std::string_view type, std::int64_t cents, int day) {
    return fmt::format("<Bal><Tp><CdOrPrtry><Cd>{}</Cd></CdOrPrtry></Tp>{}{}</Bal>\n", type,
                       TestStatement::camt_amount(cents), date("Dt", day));
  };
  std::string text = fmt::format("<Stmt><Id>S{}</Id>", statement.number);
  if (statement.page > 1 || !statement.is_last_page)
    text += fmt::format("<StmtPgntn><PgNb>{}</PgNb><LastPgInd>{}</LastPgInd></StmtPgntn>", statement.page,
                        statement.is_last_page);
  text += fmt::format("<ElctrncSeqNb>{}</ElctrncSeqNb><Acct><Id><IBAN>DE02</IBAN></Id></Acct>\n", statement.number);
  text += balance(statement.page == 1 ? "OPBD" : "ITBD", statement.opening, statement.opening_day);
  text += balance(statement.is_last_page ? "CLBD" : "ITBD", statement.closing, statement.day);
  for (const Entry& entry : statement.entries)
    text += fmt::format(
        "<Ntry>{}<RvslInd>{}</RvslInd><Sts>BOOK</Sts>{}{}<AcctSvcrRef>B{}</AcctSvcrRef><BkTxCd><Prtry><Cd>{}</Cd>"
        "</Prtry></BkTxCd><NtryDtls><TxDtls><Refs><EndToEndId>{}</EndToEndId></Refs>{}</TxDtls></NtryDtls></Ntry>\n",
        amount_of(entry, TestStatement::camt_amount(entry.cents)), entry.undo == Entry::Undo::reversed,
        entry.has_booking_date ? date("BookgDt", entry.day) : "", date("ValDt", entry.value_day), entry.id,
        type_of(entry, "NTRF", "NCHG", "NRTI"), entry.reference,
        entry.undo == Entry::Undo::returned ? "<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>" : "");
  if (statement.has_pending_entry)
    text += fmt::format("<Ntry>{}<Sts>PDNG</Sts>{}</Ntry>\n", TestStatement::camt_amount(5000),
                        date("ValDt", statement.day + 1));
  return text + "</Stmt>\n";
}

inline std::string mt940(const Statement& statement) {
  const auto balance = [](std::string_view tag, std::int64_t cents, int day) {
    return fmt::format(":{}:{}{}EUR{}\n", tag, cents < 0 ? 'D' : 'C', short_date(day, 6),
                       TestStatement::decimal(cents, ','));
  };
  std::string text = fmt::format(":20:STARTUMS\n:25:DE02\n:28C:{}/{}\n", statement.number, statement.page);
  text += balance(statement.page == 1 ? "60F" : "60M", statement.opening, statement.opening_day);
  for (const Entry& entry : statement.entries) {
    const bool is_reversal = entry.undo == Entry::Undo::reversed;
    text += fmt::format(":61:{}{}{}{}{}{}{}//B{}\n", short_date(entry.value_day, 6),
                        entry.has_booking_date ? short_date(entry.day, 4) : "", is_reversal ? "R" : "",
                        (entry.cents < 0) != is_reversal ? 'D' : 'C',
                        amount_of(entry, TestStatement::decimal(entry.cents, ',')),
                        type_of(entry, "NTRF", "NCHG", "NRTI"), entry.reference, entry.id);
  }
  return text + balance(statement.is_last_page ? "62F" : "62M", statement.closing, statement.day) + "-\n";
}

// The control totals agree with what is written, so only the balances can show a change.
inline std::string bai2(std::span<const Statement> statements) {
  std::string text = fmt::format("01,BANK,US,{},2300,1,,,2/\n", short_date(statements.back().day, 6));
  std::int64_t file_total = 0;
  for (const Statement& statement : statements) {
    text += fmt::format("02,US,BANK,1,{},,EUR,2/\n03,DE02,,010,{},,,015,{},,/\n", short_date(statement.day, 6),
                        statement.opening, statement.closing);
    std::int64_t total = statement.opening + statement.closing;
    for (const Entry& entry : statement.entries) {
      std::string type = entry.cents < 0 ? type_of(entry, "495", "698", "555") : type_of(entry, "195", "398", "266");
      if (entry.undo == Entry::Undo::reversed && !entry.is_fee && !type.empty()) type = entry.cents < 0 ? "552" : "252";
      text += fmt::format("16,{},{},V,{},,B{},{},/\n", type, amount_of(entry, std::to_string(std::abs(entry.cents))),
                          short_date(entry.value_day, 6), entry.id, entry.reference);
      total += entry.blank == Entry::Blank::amount ? 0 : std::abs(entry.cents);
    }
    text +=
        fmt::format("49,{0},{1}/\n98,{0},1,{2}/\n", total, statement.entries.size() + 2, statement.entries.size() + 4);
    file_total += total;
  }
  return text + fmt::format("99,{},{},{}/\n", file_total, statements.size(), std::ranges::count(text, '\n') + 1);
}

inline std::string ofx(const Statement& statement) {
  const std::string day = short_date(statement.day, 8);
  std::string text = fmt::format(
      "<STMTTRNRS><STMTRS><CURDEF>EUR<BANKACCTFROM><ACCTID>DE02</"
      "BANKACCTFROM>\n<BANKTRANLIST><DTSTART>{}<DTEND>{}235959\n",
      short_date(statement.first_day, 8), day);
  for (const Entry& entry : statement.entries)
    text += fmt::format("<STMTTRN><TRNTYPE>{}<DTPOSTED>{}<DTAVAIL>{}<TRNAMT>{}<FITID>B{}<REFNUM>{}</STMTTRN>\n",
                        type_of(entry, "XFER", "FEE"), short_date(entry.day, 8), short_date(entry.value_day, 8),
                        amount_of(entry, decimal(entry.cents)), entry.id, entry.reference);
  return text + fmt::format("</BANKTRANLIST><LEDGERBAL><BALAMT>{}<DTASOF>{}235959</LEDGERBAL></STMTRS></STMTTRNRS>\n",
                            decimal(statement.closing), day);
}

inline std::string table(Layout layout, std::span<const Statement> statements, bool is_newest_first) {
  std::vector<std::string> lines;
  const auto add = [&](const std::string& date, std::string_view reference, std::string_view status,
                       const std::string& amount, const std::string& balance = "") {
    if (layout == Layout::fixed_width)
      lines.push_back(fmt::format("{:12}{:12}{:12}{:>12}\n", date, reference, status, amount));
    else
      lines.push_back(fmt::format("{},{},{},{}{}\n", date, reference, status, amount,
                                  layout == Layout::running_csv ? "," + balance : ""));
  };
  add("Date", "Reference", "Status", "Amount", "Balance");
  for (const Statement& statement : statements) {
    if (layout != Layout::running_csv) add(iso_date(statement.opening_day), "Opening", "", decimal(statement.opening));
    for (const Entry& entry : statement.entries)
      add(iso_date(entry.day), entry.reference, type_of(entry, "settled", "internal"),
          amount_of(entry, decimal(entry.cents)), decimal(entry.balance));
    if (layout != Layout::running_csv) add(iso_date(statement.day), "Closing", "", decimal(statement.closing));
  }
  if (layout == Layout::running_csv && is_newest_first) std::reverse(lines.begin() + 1, lines.end());
  return fmt::format("Currency:EUR\n{}", fmt::join(lines, ""));
}

inline std::string write_file(Layout layout, std::span<const Statement> statements, bool is_newest_first) {
  const auto each = [&](auto write) {
    return fmt::to_string(fmt::join(statements | std::views::transform(write), ""));
  };
  if (layout == Layout::camt)
    return "<?xml version=\"1.0\"?>\n<Document><BkToCstmrStmt>\n" + each(camt) + "</BkToCstmrStmt></Document>\n";
  if (layout == Layout::mt940) return each(mt940);
  if (layout == Layout::bai2) return bai2(statements);
  if (layout == Layout::ofx) return "OFXHEADER:100\n\n<OFX><BANKMSGSRSV1>\n" + each(ofx) + "</BANKMSGSRSV1></OFX>\n";
  return table(layout, statements, is_newest_first);
}

// Returns the rules that describe the layout.
inline std::string layout_rules(Layout layout) {
  if (layout < Layout::running_csv) return "";
  const std::string rules = "[time]\nfile=Date\n";
  if (layout == Layout::running_csv) return rules + "[amount]\nbalance=Balance\n";
  return rules + "[file]\nopening_labels=Opening\nclosing_labels=Closing\n" +
         (layout == Layout::fixed_width ? "widths=12,12,12,12\n" : "");
}

}  // namespace hanse::reconcile::history_test
