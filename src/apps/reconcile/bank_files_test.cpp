// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/preview.hpp"
#include "apps/reconcile/test_ledger.hpp"
#include "apps/reconcile/test_statements.hpp"
#include "apps/tabular/test_workbook.hpp"

namespace hanse::reconcile {
namespace {

class BankFiles : public ReconcileFixture {
 protected:
  BankFiles() { ledger.payments = {{"A", "100"}, {"B", "-250"}}; }

  std::string save(const std::string& name, const std::string& content) const {
    std::ofstream(path(name)) << content;
    return path(name);
  }
  // Returns the first row without its empty cells, or the error.
  std::string first_row(const std::string& content) const {
    auto preview = preview_file(save("preview", content), {});
    if (!preview) return preview.error().text;
    std::erase(preview->rows.at(0), "");
    return fmt::format("{}", fmt::join(preview->rows[0], "|"));
  }
  static std::string replaced(std::string text, std::string_view from, std::string_view to) {
    return text.replace(text.find(from), from.size(), to);
  }

  TestStatement statement{{{"A", 100}, {"B", -250}}};
};

class Statements : public BankFiles {
 protected:
  Statements() { columns = kStatementRules; }
};

TEST_F(Statements, NeedNoColumnMapping) {
  columns = "[field.reference]\nchain=reference\n[amount]\nchain=cents\ndecimals=2\n";
  match = "[match.all]\nkeys=reference,date\n";
  for (const std::string& text : {statement.camt(), statement.mt940(), statement.bai2(), statement.ofx()}) {
    expect_text(run(text), "matched 2:2");
    EXPECT_TRUE(summary.verdict().has_passed()) << text;
  }
}

TEST_F(Statements, AreNeverCleanWhenCutAnywhere) {
  statement.closing_error = 1;
  statement.opening += 6;  // The last digit of the closing balance matters.
  for (const std::string& text : {statement.camt(), statement.mt940(), statement.bai2()})
    expect_text(run(text), "wrong_total 1:0");
  statement.closing_error = 0;
  for (const std::string& text : {statement.camt(), statement.mt940(), statement.bai2(), statement.ofx()}) {
    for (std::size_t cut = 1; cut < 40; ++cut) {
      if (text.starts_with("01,") && cut < 7) continue;  // BAI2 ends with counts.
      EXPECT_FALSE(run(text.substr(0, text.size() - cut)).contains("matched") && summary.verdict().has_passed())
          << cut << text;
    }
  }
}

TEST_F(Statements, ReadCamtWithPrefixesReversalsAndDeclaredEncodings) {
  EXPECT_EQ(
      first_row("<?xml version='1.0' encoding='ISO-8859-2'?><c:Document xmlns:c='u'><c:BkToCstmrDbtCdtNtfctn><c:Ntfctn>"
                "<c:Ntry><c:Amt Ccy='PLN'>1.50</c:Amt><c:CdtDbtInd>CRDT</c:CdtDbtInd><c:RvslInd>true</c:RvslInd>"
                "<c:Sts><c:Cd>BOOK</c:Cd></c:Sts><c:BookgDt><c:Dt>2026-01-02+01:00</c:Dt></c:BookgDt><c:NtryDtls>"
                "<c:TxDtls><c:RltdPties><c:Cdtr><c:Pty><c:Nm>Pawe\xB3 &amp; <![CDATA[<Co>]]></c:Nm></c:Pty></c:Cdtr>"
                "</c:RltdPties></c:TxDtls></c:NtryDtls></c:Ntry></c:Ntfctn></c:BkToCstmrDbtCdtNtfctn></c:Document>"),
      "2026-01-02|1.5|PLN|Paweł & <Co>|booked|true|2026-01-02");
}

TEST_F(Statements, ExcludePendingEntriesUnlessTheRulesFilterTheStatus) {
  const std::string text = statement.camt("<Ntry>" + TestStatement::camt_amount(7) +
                                          "<Sts>PDNG</Sts><ValDt><Dt>2026-01-01</Dt></ValDt></Ntry>");
  EXPECT_EQ(run(text), "matched 2:2, excluded 1:0, not_data 1:0");
  EXPECT_EQ(run(text, "[file.only]\nstatus=booked,pending"), "only_in_file 1:0, matched 2:2, not_data 1:0");
  EXPECT_EQ(run(text, "[file.except]\nstatus=information"), "matched 2:2, excluded 1:0, not_data 1:0");
}

TEST_F(Statements, DoNotTakeAnUnknownStatusForBooked) {
  for (const char* status : {">RJCT<", "><Prtry>HELD</Prtry><"})
    expect_text(run(replaced(statement.camt(), ">BOOK<", status)), "unreadable 1:0");
}

TEST_F(Statements, KeepAReversalThatARangeOfAmountsWouldExclude) {
  ledger.payments.pop_back();
  EXPECT_EQ(run(statement.mt940(), "[file.only]\namount >= 0"), "matched 1:1, excluded 1:0, not_data 1:0");
  EXPECT_EQ(run(replaced(statement.mt940(), "D2,50", "RC2,50"), "[file.only]\namount >= 0"),
            "only_in_file 1:0, matched 1:1, not_data 1:0");
}

TEST_F(Statements, HideNoEntryInTextOrInAnUnknownElement) {
  for (const char* text : {"&entry;", "<![CDATA[<Ntry/>]]>"}) expect_text(run(statement.camt(text)), "text precedes");
  expect_text(run(replaced(statement.ofx(), "</OFX>", "<LOANSTMTTRN><TRNAMT>5</LOANSTMTTRN></OFX>")),
              "<TRNAMT> is outside");
}

TEST_F(Statements, AreComparedWithThePeriod) {
  statement.entries.clear();
  ledger.payments.clear();
  for (const std::string& text :
       {replaced(statement.camt(), "</Bal>", "<Dt><Dt>2026-01-01</Dt></Dt></Bal>"), statement.mt940(), statement.bai2(),
        replaced(statement.ofx(), "</BANKTRANLIST>", "<DTEND>20260101</BANKTRANLIST>")}) {
    request.from = request.to = "2026-01-01";
    run(text);
    EXPECT_FALSE(has_note("statements cover")) << text;
    request.to = "2026-01-02";
    run(text);
    EXPECT_TRUE(has_note("The statements cover only 2026-01-01 to 2026-01-01")) << text;
    request.from = "2026-01-02";
    run(text);
    EXPECT_FALSE(summary.verdict().has_passed()) << text;
  }
}

TEST_F(Statements, SplitABatchOnlyIfItsDetailsAddUp) {
  statement.is_other_dialect = true;
  EXPECT_EQ(run(statement.camt()), "matched 2:2, not_data 1:0");
  // Credits and debits must not hide each other, so only the remainder stays a batch.
  EXPECT_EQ(run(replaced(statement.camt(), ">2.50<", ">2.51<")),
            "different 1:1, only_in_file 1:0, matched 1:1, not_data 1:0");
  statement.entries[1].cents = 250;
  EXPECT_EQ(run(replaced(statement.camt(), ">2.50<", ">2.51<")), "only_in_file 1:0, only_on_chain 0:2, not_data 1:0");
  expect_text(first_row(replaced(statement.camt(), ">2.50<", ">2.51<")), "|2026-01-01|true");
}

TEST_F(Statements, AttributeAnEntryToItsOnlyDetailUnlessThatIsPartOfABatch) {
  const auto has_reference = [&](std::string_view batch, std::string_view detail) {
    const std::string text = replaced(TestStatement{{{"INV", 100}}}.camt(), "<TxDtls>", "<Other>");
    const auto details =
        fmt::format("</Other>{}<TxDtls><Refs><EndToEndId>INV</EndToEndId></Refs>{}</TxDtls>", batch, detail);
    return first_row(replaced(text, "</TxDtls>", details)).contains("|INV|");
  };
  const std::string half = "<Amt Ccy='EUR'>0.50</Amt>";
  EXPECT_TRUE(has_reference("", ""));
  EXPECT_TRUE(has_reference("", half + "<Chrgs></Chrgs>"));
  EXPECT_TRUE(has_reference("", half));
  EXPECT_FALSE(has_reference("<Btch><NbOfTxs>3</NbOfTxs></Btch>", ""));
}

TEST_F(Statements, AreInDoubtIfATransferBypassesTheAccountThatSetsTheSign) {
  const std::string own = "0x" + std::string(40, 'a'), rules = "[amount]\nchain_negative_if = from_address = " + own;
  ledger.payments = {{.reference = "A", .cents = "100", .from = "0xbb", .to = own},
                     {.reference = "B", .cents = "250", .from = own, .to = "0xbb"}};
  expect_text(run(statement.camt(), rules), "matched 2:2");
  EXPECT_TRUE(summary.verdict().has_passed());
  ledger.payments[0].to = "0xcc";
  expect_text(run(statement.camt(), rules), "matched 2:2");
  EXPECT_FALSE(summary.verdict().has_passed());
}

TEST_F(Statements, OmitAPaymentToOneselfUnlessOnlyOneDirectionIsCompared) {
  const std::string own = "0x" + std::string(40, 'a'), rules = "[amount]\nchain_negative_if = from_address = " + own;
  ledger.payments = {{.reference = "A", .cents = "100", .from = "0xbb", .to = own},
                     {.reference = "B", .cents = "250", .from = own, .to = "0xbb"},
                     {.reference = "C", .cents = "700", .from = own, .to = own}};
  expect_text(run(statement.camt(), rules), "matched 2:2");
  EXPECT_TRUE(summary.verdict().has_passed());
  const TestStatement debits{{{"B", -250}, {"C", -700}}};
  expect_text(run(debits.camt(), rules + "\n[chain.only]\nfrom_address = " + own), "matched 2:2");
  EXPECT_TRUE(summary.verdict().has_passed());
}

TEST_F(Statements, ReadTheDialectsOfMt940AndBai2) {
  const auto mt940 = [&](std::string_view entry) {
    return first_row(fmt::format(":20:1\n:25:K\n:60F:C260101EUR1,\n:61:{}\n:62F:C260101EUR0,\n-", entry));
  };
  EXPECT_EQ(mt940("2601011231RCR1,NTRFNONREF//B\n:86:166?20EREF+E?21SVWZ+Re  \n?22nt?31DE1?32Ann"),
            "2025-12-31|2026-01-01|-1|EUR|E|B|Ann|DE1|Rent|NTRF|booked|true|K|1|2025-12-31");
  expect_text(mt940("260101D1,NTRFEREF\n:86:/EREF/E//CNTP/NL1/INGBNL2A/A\nnn//"), "|-1|EUR|E|Ann|NL1|");
  expect_text(mt940("260101X1,NTRF"), "is not an entry|unreadable");
  expect_text(first_row(replaced(statement.bai2(), "EUR", "JPY")), "|100|JPY|A|B1|Rent, May|");
  expect_text(run(replaced(statement.bai2(), "\n99,", "\n99,1")), "wrong_total 1:0");
}

TEST_F(Statements, MustFollowEachOther) {
  const TestStatement first{{{"A", 100}}}, second{{{"B", -250}}, first.closing()}, later{{{"B", -250}}, 5};
  request.more_files = {save("first.xml", first.camt())};
  EXPECT_EQ(run(second.camt()), "matched 2:2, not_data 2:0");
  EXPECT_TRUE(summary.verdict().has_passed());
  EXPECT_EQ(run(later.camt()), "matched 2:2, not_data 2:0");
  EXPECT_TRUE(has_note("In doubt: the balances"));
  run(later.camt(), "[file]\noverlap=skip");
  EXPECT_FALSE(summary.verdict().has_passed());
  run(statement.camt(), "[file]\noverlap=skip");
  EXPECT_TRUE(summary.verdict().has_passed());
  request.more_files.clear();
  run(replaced(statement.mt940(), ":62F:", ":62M:"));
  EXPECT_TRUE(has_note("In doubt: a page"));
  run(replaced(statement.camt(), "<Acct>", "<StmtPgntn><PgNb>1</PgNb><LastPgInd>false</LastPgInd></StmtPgntn><Acct>"));
  EXPECT_TRUE(has_note("In doubt: a page"));
}

TEST_F(Statements, StayWithinTheLimitsOfXml) {
  std::string nested;
  for (int i = 0; i < 70; ++i) nested += "<a>";
  expect_text(run(statement.camt(nested)), "limit of 64 levels");
  expect_text(run(statement.camt("<a>" + std::string(std::size_t{3} << 20, 'x') + "</a>")), "longer than 1 MiB");
}

TEST_F(BankFiles, CountARowOfSeveralFilesOnce) {
  request.more_files = {save("second.csv", "Amount;Ref\n1;A\n-2,50;B\n")};
  EXPECT_EQ(run("Ref,Amount\nA,1\n"), "matched 2:2, excluded 1:0");
  EXPECT_FALSE(summary.verdict().has_passed());
  EXPECT_EQ(run("Ref,Amount\nA,1\n", "[file]\noverlap=skip"), "matched 2:2, excluded 1:0");
  EXPECT_TRUE(summary.verdict().has_passed());
  EXPECT_EQ(run("Ref,Amount\nA,1\n", "[file]\noverlap=keep"), "duplicate 1:0, matched 2:2");
  EXPECT_EQ(run("Ref,Amount\nA,1\nA,1\n"), "duplicate 1:0, matched 2:2, excluded 1:0");
}

TEST_F(BankFiles, MayBeZippedOrHaveSeveralSheets) {
  auto writer = tabular::XlsxWriter::create(path("book.xlsx")).value();
  for (const TextRow& row : {TextRow{"A", "1"}, TextRow{"X", "9"}}) {
    ASSERT_TRUE(writer.add_sheet(row[0], std::vector<tabular::XlsxColumn>{{"Ref"}, {"Amount"}}));
    ASSERT_TRUE(writer.add_row(row));
  }
  ASSERT_TRUE(writer.finish());
  tabular::save_zip(path("all.zip"),
                    {{"../b.csv", "Ref,Amount\nB,-2.5\n"}, {"a.xlsx", read("book.xlsx")}, {"z.pdf", "%PDF-1"}});
  expect_text(run(read("all.zip")), "z.pdf: it is a PDF");
  EXPECT_EQ(run(read("all.zip"), "[file]\nmembers=*.[cx]*\nsheets=*"), "only_in_file 1:0, matched 2:2");
  EXPECT_EQ(first_difference("file_name"), "file.csv/a.xlsx [X]");
  EXPECT_TRUE(has_note("leaves out: z.pdf"));
  EXPECT_EQ(run(read("book.xlsx"), "[file]\nsheets=X,A"), "only_in_file 1:0, only_on_chain 0:1, matched 1:1");
}

TEST_F(BankFiles, AreInDoubtIfASheetWasNotRead) {
  const auto run_with = [&](const std::vector<TextRow>& second, const std::string& rules = "") {
    auto writer = tabular::XlsxWriter::create(path("book.xlsx")).value();
    for (const auto& rows : {std::vector<TextRow>{{"Ref", "Amount"}, {"A", "1"}, {"B", "-2.5"}}, second}) {
      EXPECT_TRUE(writer.add_sheet("Data", std::vector<tabular::XlsxColumn>{{"Acme Bank"}}));
      for (const TextRow& row : rows) EXPECT_TRUE(writer.add_row(row));
    }
    EXPECT_TRUE(writer.finish());
    EXPECT_EQ(run(read("book.xlsx"), rules), "matched 2:2, not_data 1:0");
    return summary.verdict().has_passed();
  };
  EXPECT_FALSE(run_with({{"X", "9"}}));
  EXPECT_FALSE(run_with({{"Amount", "Ref"}, {"9", "X"}}));
  EXPECT_FALSE(run_with({{"2026-01-02", "Rent", "9.50"}}));
  EXPECT_TRUE(run_with({{"X", "9"}}, "[file]\nsheet=Data"));
  EXPECT_FALSE(run_with({{"Closing balance", "8.50"}}));
  EXPECT_FALSE(run_with({{"Customer", "Acme"}, {"Created", "2026-02-01"}}));
}

TEST_F(BankFiles, MayHaveOverpunchedSigns) {
  columns = "[field.ref]\nfile=$1\nchain=reference\n[amount]\nfile=$2\nchain=cents\ndecimals=2\n";
  EXPECT_EQ(run("A0010{\nB0025}\n", "[file]\nwidths=1,5\nheader_row=none\n[amount]\noverpunch=true\nfile_decimals=2"),
            "matched 2:2");
}

// Each way of stating the currency @, with the rules that it needs.
constexpr std::pair<std::string_view, const char*> kCurrencyForms[] = {
    {"Ref,Amount,Währung\nA,1,@\n", ""},
    {"Ref,Amount,Cur\nA,1,@\n", "file_currency=Cur"},
    {"Ref,Amount\nA,1.00 @\n", ""},
    {"Ref,Amount (@)\nA,1\n", ""},
    {"Ref,金额（@）\nA,1\n", ""},
    {"Currency: @\nRef,Amount\nA,1\n", ""},
    {"Account currency,@\nRef,Amount\nA,1\n", ""},
    {"Ref,Amount\nA,1\n", "file_default_currency=@"},
};

TEST_F(BankFiles, AreCleanOnlyIfBothSidesStateTheSameCurrency) {
  ledger.payments.pop_back();
  file_currency.clear();
  columns = "[field.ref]\nfile=Ref\nchain=reference\n[amount]\nfile=$2\nchain=cents\ndecimals=2\n";
  const auto is_clean = [&](std::string csv, std::string rules, const char* currency) {
    std::string& text = csv.contains('@') ? csv : rules;
    text = replaced(text, "@", currency);
    summary.doubts.fail();
    run(csv, "[amount]\n" + rules);
    return summary.verdict().has_passed();
  };
  for (const auto& [csv, rules] : kCurrencyForms) {
    for (const auto& [symbol, rule, is_stated] : {std::tuple("EUR", "", true),
                                                  {"EURC", "\ncurrency=eur", true},
                                                  {"CASH", "\ncurrency=EUR", true},
                                                  {"EURC", "", false},
                                                  {"", "", false}}) {
      ledger.symbol = symbol;
      for (const char* currency : {"EUR", "€", "USD", "$"})
        EXPECT_EQ(is_clean(std::string(csv), std::string(rules) + rule, currency),
                  is_stated && (currency[0] == 'E' || currency == std::string("€")))
            << csv << currency << " " << symbol << rule;
    }
  }
}

TEST_F(BankFiles, AreInDoubtIfARowStatesNoCurrency) {
  file_currency.clear();
  for (const char* csv : {"Ref,Amount\nA,1\nB,-2.5\n", "Ref,Amount,Ccy\nA,1,EUR\nB,-2.5,\n",
                          "Ref,Amount,Original currency\nA,1,EUR\nB,-2.5,EUR\n", "EUR\nRef,Amount\nA,1\nB,-2.5\n"}) {
    EXPECT_EQ(run(csv, "[amount]\ncurrency=EUR").substr(0, 11), "matched 2:2");
    EXPECT_EQ(summary.verdict().name(), "incomplete") << csv;
    EXPECT_FALSE(summary.is_currency_checked) << csv;
  }
  run("Ref,Amount,Ccy\nA,1,EUR\nB,-2.5,EUR\n", "[amount]\nfile_currency=none");
  EXPECT_EQ(summary.verdict().name(), "incomplete");
  ledger.symbol = "BOND";
  run("Ref,Amount\nA,1\nB,-2.5\n", "[amount]\ncurrency=none");
  EXPECT_EQ(summary.verdict().name(), "passed");
}

TEST_F(BankFiles, DoNotLetTheDefaultCurrencyOverruleAColumn) {
  const std::string csv = "Ref,Amount,Transaction Currency\nA,1,USD\nB,-2.5,USD\n";
  run(csv);
  EXPECT_TRUE(has_note("In doubt: row 2 has USD in column $3"));
  run(csv, "[amount]\nfile_currency=none");
  EXPECT_TRUE(summary.verdict().has_passed());
}

TEST_F(BankFiles, NeedRulesThatAgreeWithTheTokensSymbol) {
  for (const char* symbol : {"EUR", "€", "EURC", "eEUR"}) {
    ledger.symbol = symbol;
    for (const std::string currency : {"USD", "none"})
      expect_text(run("Ref,Amount\nA,1\n", "[amount]\ncurrency=" + currency), "has the symbol");
  }
}

TEST_F(BankFiles, MayHaveSeveralCurrenciesIfEachHasItsToken) {
  ledger.payments[1].token = "0x02";
  ledger.symbol = "CASH";
  save("tokens.csv", "EUR,0x01\nUSD,0x02\n");
  const std::string rules =
      "compare=token\n[amount]\nfile_currency=Ccy\n[field.token]\nfile=Ccy\nchain=token_address\nlookup=tokens.csv";
  EXPECT_EQ(run("Ref,Amount,Ccy\nA,1,EUR\nB,-2.5,USD\n", rules), "matched 2:2");
  EXPECT_TRUE(summary.verdict().has_passed());
}

TEST_F(BankFiles, ExplainTheirBalances) {
  for (const auto& [rows, is_clean] :
       std::initializer_list<std::pair<std::string, bool>>{{"A,1,11\nB,-2.5,8.5\n", true},
                                                           {"B,-2.5,8.5\nA,1,11\n", true},
                                                           {"A,1,11\nB,-2.5,8\n", false},
                                                           {"A,1,\nB,-2.5,\n", false}}) {
    EXPECT_EQ(run("Ref,Amount,Saldo\n" + rows, "[amount]\nbalance=Saldo"), "matched 2:2");
    EXPECT_EQ(summary.verdict().has_passed(), is_clean) << rows;
  }
  const std::string rules = "[file]\nopening_labels=Old balance\nclosing_labels=New balance",
                    rows = "Ref,Amount\nA,1\nB,-2.5\n";
  EXPECT_EQ(run("New balance: 8.50\n" + rows + "Old balance,10\n", rules), "matched 2:2, not_data 2:0");
  EXPECT_TRUE(summary.verdict().has_passed());
  EXPECT_EQ(run("Old balance,10\n" + rows + "New balance,9\n", rules), "wrong_total 1:0, matched 2:2, not_data 1:0");
}

TEST_F(BankFiles, MayHaveFeesAndAccountsThatATableTranslates) {
  save("accounts.csv", "IBAN;Address\nDE02 1234;A\nde03;B\n");
  const std::string rules = "[field.ref]\nlookup=accounts.csv\n[amount]\nfee=Fee\n";
  EXPECT_EQ(run("Ref,Amount,Fee\nde021234,1.25,0.25\nDE03,-2.5,\nDE04,1,\n", rules), "only_in_file 1:0, matched 2:2");
  EXPECT_TRUE(has_note("lacks: 1"));
  const std::string negative = "Ref,Amount,Fee\nDE021234,1.25,-0.25\nDE03,-2,-0.5\n";
  EXPECT_EQ(run(negative, rules), "only_on_chain 0:2, unreadable 2:0");
  EXPECT_EQ(run(negative, rules + "fee_sign=negative"), "matched 2:2");
  save("accounts.csv", "DE03,A\nDE03,B\n");
  expect_text(run(negative, rules), "row 2: \"DE03\" already has another value");
}

TEST_F(BankFiles, AreFilteredByRangesPatternsAndQuotedValues) {
  const std::string csv = "Ref,Amount,Day,Memo\nA,1,31.01.2026,\"Doe, J\"\nB,-2.50,01.02.2026,Fee 7\n";
  const std::string only_a = "only_on_chain 0:1, matched 1:1, excluded 1:0";
  for (const char* rules : {"[file.only]\nAmount >= 0", "[file.only]\nDay <= 2026-01-31",
                            "[file.except]\nMemo ~= ^fee \\d", "[file.only]\nMemo = \"Doe, J\""})
    EXPECT_EQ(run(csv, rules), only_a) << rules;
  EXPECT_EQ(run(csv, "[file.only]\nMemo >= 5"), "matched 2:2");
  EXPECT_EQ(run(csv, "[chain.except]\ncents >= 1.01\ncents <= -2.5"), "only_in_file 1:0, matched 1:1, excluded 0:1");
  EXPECT_EQ(
      bridge(kChain),
      "only_in_file 0, matched 1, excluded: by the filter on cents -2.5, Less excluded chain rows 2.5, Net movement 1");
}

TEST_F(BankFiles, KeepAnAcceptedRowWhenItMoves) {
  const std::string header = "Ref,Amount\n", rows = "A,1\nB,-2.5\n", fee = "FEE,-1\n";
  run(header + fee + rows);
  const std::string id = first_difference("file_row_id"), accepted = fmt::format("[accepted]\n{}=fee\n", id);
  EXPECT_EQ(run(header + rows + fee, accepted), "matched 2:2, accepted 1:0");
  EXPECT_EQ(run(header + rows + fee + fee, accepted), "only_in_file 1:0, matched 2:2, accepted 1:0");
  EXPECT_EQ(run(header + fee + fee + rows, accepted + first_difference("file_row_id") + "=again"),
            "matched 2:2, accepted 2:0");
  EXPECT_EQ(run(header + fee + rows, "[accepted]\nff94706bc0cae1e=an id without a dash"), "matched 2:2, accepted 1:0");
}

}  // namespace
}  // namespace hanse::reconcile
