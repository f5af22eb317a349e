// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes the same payments as a statement in each format.
#pragma once

#include <array>

#include "apps/tabular/reader.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {

struct TestEntry {
  std::string reference;
  std::int64_t cents = 0;
  std::string currency = "EUR";
};

// All entries are booked on 2026-01-01.
struct TestStatement {
  std::vector<TestEntry> entries;
  std::int64_t opening = 100'000;
  std::int64_t closing_error = 0;
  bool is_other_dialect = false;

  std::int64_t movements() const {
    std::int64_t sum = 0;
    for (const TestEntry& entry : entries) sum += entry.cents;
    return sum;
  }
  std::int64_t closing() const { return opening + movements() + closing_error; }
  static std::string decimal(std::int64_t cents, char point = '.') {
    return fmt::format("{}{}{:02}", std::abs(cents) / 100, point, std::abs(cents) % 100);
  }
  static std::string camt_amount(std::int64_t cents, std::string_view currency = "EUR") {
    return fmt::format(R"(<Amt Ccy="{}">{}</Amt><CdtDbtInd>{}</CdtDbtInd>)", currency, decimal(cents),
                       cents < 0 ? "DBIT" : "CRDT");
  }

  // The other dialect books all entries as one batch.
  std::string camt(std::string_view more_entries = "") const {
    const auto balance = [](std::string_view type, std::int64_t cents) {
      return fmt::format("<Bal><Tp><CdOrPrtry><Cd>{}</Cd></CdOrPrtry></Tp>{}</Bal>\n", type, camt_amount(cents));
    };
    const auto booking = [](const std::string& amount, const std::string& details) {
      return fmt::format(
          "<Ntry>{}<Sts>BOOK</Sts><BookgDt><Dt>2026-01-01</Dt></BookgDt><NtryDtls>{}</NtryDtls></Ntry>\n", amount,
          details);
    };
    std::string body;
    for (const TestEntry& entry : entries) {
      const std::string amount = camt_amount(entry.cents, entry.currency);
      const std::string detail =
          fmt::format("<TxDtls><Refs><EndToEndId>{}</EndToEndId></Refs>{}</TxDtls>", entry.reference, amount);
      body += is_other_dialect && entries.size() > 1 ? detail : booking(amount, detail);
    }
    if (is_other_dialect && entries.size() > 1) body = booking(camt_amount(movements()), body);
    return fmt::format(
        "<?xml "
        "version=\"1.0\"?>\n<Document><BkToCstmrStmt><Stmt><Id>7</Id><Acct><Id><IBAN>DE02</IBAN></Id></"
        "Acct>\n{}{}{}{}</Stmt></BkToCstmrStmt></Document>",
        balance("OPBD", opening), balance("CLBD", closing()), body, more_entries);
  }

  std::string mt940() const {
    const auto amount = [](std::int64_t cents, std::string_view middle) {
      return fmt::format("{}{}{}", cents < 0 ? 'D' : 'C', middle, decimal(cents, ','));
    };
    std::string text = fmt::format("{}:20:7\r\n:25:DE02\r\n:28C:1\r\n:60F:{}\r\n",
                                   is_other_dialect ? "{1:F01}{2:O940}{4:\r\n" : "", amount(opening, "260101EUR"));
    for (const TestEntry& entry : entries) {
      text += fmt::format(":61:2601010101{}NTRF", amount(entry.cents, ""));
      text += is_other_dialect ? fmt::format("NONREF\r\n:86:166?00SEPA?20ER\r\nEF+{}?21SVWZ+Rent\r\n", entry.reference)
                               : entry.reference + "\r\n";
    }
    return text + ":62F:" + amount(closing(), "260101EUR");
  }

  std::string bai2() const {
    std::string text =
        fmt::format("01,BANK,US,260101,0800,1,,,2/\n02,US,BANK,1,260101,,EUR,2/\n03,DE02,,010,{},,,/\n88,015,{},,/\n",
                    opening, closing());
    std::int64_t total = opening + closing();
    for (const TestEntry& entry : entries) {
      text += fmt::format("16,{},{},{},B1,{},Rent, May\n", entry.cents < 0 ? 495 : 195, std::abs(entry.cents),
                          is_other_dialect ? "V,260102," : "Z", entry.reference);
      total += std::abs(entry.cents);
    }
    return text + fmt::format("49,{0},{1}/\n98,{0},1,{2}/\n99,{0},1,{3}/", total, entries.size() + 3,
                              entries.size() + 5, entries.size() + 7);
  }

  // The other dialect is XML.
  std::string ofx() const {
    const auto value = [&](std::string_view tag, std::string_view text) {
      return fmt::format("<{}>{}{}\n", tag, text, is_other_dialect ? fmt::format("</{}>", tag) : "");
    };
    std::string text = is_other_dialect ? "<?xml version=\"1.0\"?><?OFX VERSION=\"211\"?>" : "OFXHEADER:100\n\n";
    text += "<OFX><STMTRS>" + value("CURDEF", "EUR") + "<BANKTRANLIST>";
    for (const TestEntry& entry : entries) {
      text += "<STMTTRN>" + value("DTPOSTED", "20260101120000[-5:EST]") + value("REFNUM", entry.reference);
      text += value("TRNAMT", (entry.cents < 0 ? "-" : "") + decimal(entry.cents));
      text += "<CURRENCY>" + value("CURSYM", entry.currency) + "</CURRENCY></STMTTRN>";
    }
    return text + "</BANKTRANLIST></STMTRS></OFX>";
  }

  // Needs kFixedWidthRules.
  std::string fixed_width() const {
    const auto line = [](std::string_view label, std::int64_t cents, std::string_view currency) {
      return fmt::format("{:12}{:+012}{}\n", label, cents, currency);
    };
    std::string text = fmt::format("{:12}{:12}Ccy\n{}", "Reference", "Amount", line("Opening", opening, ""));
    for (const TestEntry& entry : entries) text += line(entry.reference, entry.cents, entry.currency);
    return text + std::string(trimmed(line("Closing", closing(), "")));
  }
  static constexpr const char* kFixedWidthRules =
      "[file]\nwidths=12,12,3\nopening_labels=Opening\nclosing_labels=Closing\n[amount]\nfile_decimals=2\nfile_"
      "currency=Ccy\n";

  std::string write(tabular::Format format) const {
    if (format == tabular::Format::camt) return camt();
    if (format == tabular::Format::mt940) return mt940();
    if (format == tabular::Format::bai2) return bai2();
    return format == tabular::Format::ofx ? ofx() : fixed_width();
  }
};

constexpr std::array kTestStatementFormats{tabular::Format::camt, tabular::Format::mt940, tabular::Format::bai2,
                                           tabular::Format::ofx, tabular::Format::fixed_width};
constexpr const char* kStatementRules =
    "[field.ref]\nfile=reference\nchain=reference\n[amount]\nchain=cents\ndecimals=2\n";

}  // namespace hanse::reconcile
