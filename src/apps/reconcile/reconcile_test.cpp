// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/preview.hpp"
#include "apps/reconcile/test_ledger.hpp"
#include "base/prng.hpp"

namespace hanse::reconcile {
namespace {

using Reconcile = ReconcileFixture;

TEST_F(Reconcile, GivesEveryRowOneClass) {
  ledger.payments = {{"A", "100"}, {"B", "200"}, {"C", "300"}, {"D", "400"}, {"E", "1"}, {"E", "2"}};
  EXPECT_EQ(
      run("Statement\n\nRef,Amount\nA,1\nA,1.00\nB,2.01\nC,3.02\nE,9\nX,5\nY,n/a\nZ,1,000\nTotal,21.03\nPage 1 of 1\n",
          "amount_tolerance=0.01\n[file]\ntotal_labels=Total\nfooter_rows=1"),
      "different 1:1, only_in_file 1:0, only_on_chain 0:1, duplicate 1:0, ambiguous 1:2, unreadable 2:0, "
      "within_tolerance 1:1, matched 1:1, not_data 3:0");
  EXPECT_EQ(summary.total()[kFile].sum.to_text(), "21.03");
  EXPECT_EQ(first_difference("difference"), "0.02");
  EXPECT_EQ(first_difference("file_row"), "7");
}

TEST_F(Reconcile, ChecksTotalsAndSubtotals) {
  ledger.payments = {{"A", "100"}, {"B", "200"}};
  const std::string rules = "[file]\ntotal_labels=Total,小计,合计,\"\"";
  EXPECT_EQ(run("Ref,Amount\nA,1\n小计,1\nRef,Amount\nB,2\n小计,2\n合计：,3\n", rules), "matched 2:2, not_data 4:0");
  EXPECT_EQ(run("Ref,Amount\nA,1\nB,2\n,3\n", rules), "matched 2:2, not_data 1:0");
  for (const std::string total : {",4", "Total,3.01", "Total,#REF!"})
    EXPECT_EQ(run("Ref,Amount\nA,1\nB,2\n" + total, rules), "wrong_total 1:0, matched 2:2") << total;
  EXPECT_EQ(run("Payee,Ref,Amount\nTotal,A,1\nTotal SA,B,2\n", rules), "matched 2:2");
  EXPECT_EQ(run("Ref,Amount\nA,1\nB,2\nBalance,1.234\n", "[file]\nfooter_rows=1"), "matched 2:2, not_data 1:0");
}

TEST_F(Reconcile, SetsNoRowBelowTheHeaderAsideWithoutARule) {
  ledger.payments = {{"A", "100"}, {"B", "200"}};
  const std::string csv = "Ref,Amount\nA,1\nB,2\n";
  for (const char* total : {"Total,3", ",3"}) {
    EXPECT_EQ(run(csv + total), "only_in_file 1:0, matched 2:2");
    EXPECT_TRUE(has_note("total_labels"));
  }
  EXPECT_EQ(run(csv + "Invoice C"), "unreadable 1:0, matched 2:2");
  EXPECT_EQ(run(csv + "End of list", "[file]\nignore=^end"), "matched 2:2, not_data 1:0");
}

TEST_F(Reconcile, DoubtsARowThatStrayQuotesHaveSwallowed) {
  ledger.payments = {{"A", "100"}};
  for (const char* csv :
       {"Ref,Text,Amount\nA,\"pipe,9.00\nB,12\",1.00\n", "Ref,Amount,Text\r\nA,1.00,\"pipe\r\nB,9.00,12\"\r\n"}) {
    EXPECT_EQ(run(csv), "matched 1:1");
    EXPECT_TRUE(has_note("In doubt: a quoted cell in row 2 ")) << csv;
  }
  EXPECT_EQ(run("Ref,Text,Amount\nA,\"Acme, Main St\n8000, Zurich\",1.00\n"), "matched 1:1");
  EXPECT_TRUE(summary.verdict().has_passed());
}

TEST_F(Reconcile, DoubtsANumberAboveTheHeader) {
  ledger.payments = {{"A", "100"}};
  const std::string table = "\nRef,Day,Amount\nA,2026-01-01,1\n";
  for (const std::string rules : {"", "[time]\nfile=Day\n"}) {
    for (const char* row :
         {"B,2026-01-02,2", "B,,2.50", "Account fee,,2.50", "Account fee,,50", "B,,2", ",,2",
          "02.01.2026,Rent,Acme,2.50", "Total,,1.00", "Rent of 2.50 paid", "Rent of 50 paid", "B;2;x"}) {
      EXPECT_EQ(run(row + table, rules), "matched 1:1, not_data 1:0");
      EXPECT_TRUE(has_note("In doubt: row 1 ")) << row;
      run(row + table, rules + "[file]\nheader_row=2");
      EXPECT_TRUE(summary.verdict().has_passed()) << row;
    }
    for (const char* title : {"Acme Bank", "Customer,Acme"}) {
      expect_text(run(title + table, rules), "matched 1:1");
      EXPECT_TRUE(summary.verdict().has_passed()) << title;
    }
  }
  columns = "[field.ref]\nfile=$1\nchain=reference\n[amount]\nfile=$2\nchain=cents\ndecimals=2\n";
  EXPECT_EQ(run("B,2\nA,1\n", "[file]\nheader_row=1"), "matched 1:1");
  EXPECT_TRUE(has_note("In doubt: the header"));
}

TEST_F(Reconcile, DoubtsAPaymentInTheFooter) {
  ledger.payments = {{"A", "100"}};
  const std::string csv = "Ref,Day,Amount\nA,2026-01-01,1\nEND,2026-01-02,2\n";
  const std::string rules = "[time]\nfile=Day\n[file]\nfooter_rows=1\n";
  EXPECT_EQ(run(csv, rules), "matched 1:1, not_data 1:0");
  EXPECT_FALSE(summary.verdict().has_passed());
  run(csv, rules + "ignore=^end");
  EXPECT_TRUE(summary.verdict().has_passed());
}

TEST_F(Reconcile, DoubtsAnExclusionByAValueThatTheRulesDoNotList) {
  ledger.payments = {{"A", "100"}};
  const auto is_clean = [&](const std::string& row, const std::string& rules) {
    expect_text(run("Ref,Amount,State\nA,1,ok\n" + row, rules), "matched 1:1, excluded");
    return summary.verdict().has_passed();
  };
  for (const std::string only : {"[file.only]\nState=ok\n", "[file.only]\nState~=^ok\n"}) {
    for (const char* row : {"B,2,#N/A\n", "B,2", "B,2,\n", "B,2,=D1\n", "B,2,000,\n", "B,2,void\n"}) {
      EXPECT_FALSE(is_clean(row, only)) << row;
      EXPECT_EQ(is_clean(row, only + "[file.except]\nState=void"), row == std::string("B,2,void\n")) << row;
      EXPECT_EQ(is_clean(row, only + "[file.others]\nState~=^[a-z]+$"), row == std::string("B,2,void\n")) << row;
      EXPECT_FALSE(is_clean(row, only + "[file.others]\nRef~=.")) << row;
    }
    EXPECT_TRUE(is_clean("B,2,\n", only + "[file.except]\nState=\"\""));
  }
  EXPECT_FALSE(is_clean("B,2,void\nC,3,late\n", "[file.only]\nState=ok"));
  EXPECT_TRUE(has_note(R"(add State = "late", "void" to [file.except])"));
}

TEST_F(Reconcile, ComparesEveryColumnThatTheRulesName) {
  ledger.payments = {{.reference = "A", .cents = "100", .to = "0x0b"}};
  const std::string csv = "Ref,Amount,Day,To\nA,1,2025-06-30,0x0c\n";
  EXPECT_EQ(run(csv), "matched 1:1");
  EXPECT_EQ(run(csv, "[time]\nfile=Day"), "different 1:1");
  EXPECT_EQ(run(csv, "time_tolerance=any\n[time]\nfile=Day"), "matched 1:1");
  EXPECT_EQ(run(csv, "[field.to]\nfile=To\nchain=to_address"), "different 1:1");
  EXPECT_EQ(run(csv, "[field.to]\nfile=To\n[field.payee]\nchain=to_address"), "matched 1:1");
}

TEST_F(Reconcile, GivesOneVerdictInEveryForm) {
  ledger.payments = {{"A", "100"}};
  request.reports = {path("r.json"), path("r.html")};
  const auto expect_verdict = [&](const std::string& row, const std::string& name) {
    run("Ref,Amount\n" + row);
    EXPECT_EQ(summary.verdict().name(), name);
    expect_text(read("r.json"), R"("verdict":")" + name);
    expect_text(read("r.html"), R"(class="outcome )" + name);
  };
  expect_verdict("A,1", "passed");
  ledger.head_doubt = "the node may lack blocks.";
  expect_verdict("A,1", "incomplete");
  expect_verdict("A,2", "failed");
  request.to = "2026-01-01";
  expect_verdict("A,1", "incomplete");
  request.to.clear();
  request.to_block = 0;
  expect_verdict("A,1", "passed");
}

TEST_F(Reconcile, DoubtsDecimalsThatTheTokenDoesNotHave) {
  ledger.payments = {{"A", "100"}};
  const std::string csv = "Ref,Amount\nA,1\n";
  ledger.decimals = 6;
  request.reports = {path("r.csv")};
  EXPECT_EQ(run(csv), "matched 1:1");
  EXPECT_TRUE(has_note("In doubt: the token 0x01 has 6 decimals"));
  expect_text(read("r.csv"), describe_outcome(summary));
  run(csv, "[amount]\ncheck_decimals=false");
  EXPECT_TRUE(summary.verdict().has_passed());
  ledger.decimals = 2;
  run(csv);
  EXPECT_TRUE(summary.verdict().has_passed());
}

TEST_F(Reconcile, GivesAnUndatedRowTheSameIdInEveryPeriod) {
  request.to = "2026-01-05";
  run("Ref,Amount\nFEE,1\n");
  request.to = "2026-01-06";
  EXPECT_EQ(run("Ref,Amount\nFEE,1\n", "[accepted]\n" + first_difference("file_row_id") + "=fee"), "accepted 1:0");
}

TEST_F(Reconcile, DecidesFormatsFromTheWholeColumn) {
  ledger.payments = {{"A", "123400"}, {"B", "250"}};
  EXPECT_EQ(run("Ref;Amount\nA;1.234\nB;2,50\n"), "matched 2:2");
  expect_text(run("Ref;Amount\nA;1.234\n"), R"("Amount" is ambiguous: "1.234" in row 2)");
  expect_text(run("Ref;Amount\nA;1.5\nB;2,5\n"), "set [amount] decimal_separator = point or comma");
  EXPECT_EQ(run("Ref;Amount\nA;1.234\n", "[amount]\ndecimal_separator=comma"), "only_on_chain 0:1, matched 1:1");
  expect_text(run("Ref,Amount,Day\nA,1,03/04/2026\n", "[time]\nfile=Day"), "set [time] date_format = dmy or mdy");
  EXPECT_EQ(run("Ref,Amount,Day\nA,1,03/04/2026\nB,2.5,03/14/2026\n", "time_tolerance=any\n[time]\nfile=Day"),
            "different 1:1, matched 1:1");
  EXPECT_EQ(first_difference("file_time"), "2026-03-04");
}

TEST_F(Reconcile, IgnoresHowAKeyWasSaved) {
  ledger.payments = {{"Müller", "100"}, {"123", "100"}, {"0xab", "100"}, {"A-1", "100"}};
  EXPECT_EQ(run("Ref,Amount\nMu\u0308ller,1\n123.0,1\n\u00A00XAB,1\n'Ａ－１,1\n"), "matched 4:4");
}

TEST_F(Reconcile, DoesNotGuessTheHeaderFromPositions) {
  ledger.payments = {{"C", "3"}};
  columns = "[field.ref]\nfile=$1\nchain=reference\n[amount]\nfile=$2\nchain=cents\n";
  const std::string csv = "A,1\nB,2,note\nC,3\n";
  expect_text(run(csv), "set [file] header_row");
  EXPECT_EQ(run(csv, "[file]\nheader_row=none"), "only_in_file 2:0, matched 1:1");
}

TEST_F(Reconcile, DoesNotGuessWhichDebitsAreReversals) {
  ledger.payments = {{"A", "-1"}, {"B", "2"}};
  columns = "[field.ref]\nfile=Ref\nchain=reference\n[amount]\ncredit=In\ndebit=Out\nchain=cents\n";
  expect_text(run("Ref,In,Out\nA,,-1\nB,,2\n"), "set [amount] debit_sign");
  EXPECT_EQ(run("Ref,In,Out\nA,,-1\nB,,2\n", "[amount]\ndebit_sign=negative"), "matched 2:2");
  EXPECT_EQ(run("Ref,In,Out\nA,,1\nB,,-2\n", "[amount]\ndebit_sign=positive"), "matched 2:2");
  EXPECT_EQ(run("Ref,In,Out\nA,,-1\nB,2,\n"), "matched 2:2");
}

TEST_F(Reconcile, SumsGroups) {
  ledger.payments = {{"A", "100"}, {"A", "200"}, {"B", "500"}, {"B", "500"}, {"C", "100"}, {"C", "100"}};
  const std::string csv = "Ref,Amount\nA,3\nB,4\nB,6\nC,1\n";
  EXPECT_EQ(run(csv, "group=chain"), "different 1:2, ambiguous 2:2, matched 1:2");
  EXPECT_EQ(run(csv, "group=both"), "different 1:2, matched 3:4");
  EXPECT_EQ(run(csv, "[match.sums]\nkeys=ref\ngroup=both"), "duplicate 0:1, matched 4:5");
}

TEST_F(Reconcile, DoesNotChooseBetweenDifferentCandidates) {
  ledger.payments = {{"A", "100", "2026-01-01T10:00Z"}, {"B", "100", "2026-01-01T15:00Z"}};
  match += "[time]\nfile=At\n[match.loose]\nkeys=amount,date\n";
  const std::string csv = "Ref,Amount,At\nX,1,2026-01-01 15:03\n";
  EXPECT_EQ(run(csv), "ambiguous 1:2");
  EXPECT_EQ(run(csv, "ambiguous=pair"), "only_on_chain 0:1, matched 1:1");
  EXPECT_EQ(run(csv, "time_tolerance=3m"), "only_on_chain 0:1, within_tolerance 1:1");
  EXPECT_EQ(first_difference("chain.ref"), "A");
  EXPECT_EQ(run(csv, "time_tolerance=179s"), "only_in_file 1:0, only_on_chain 0:2");
}

TEST_F(Reconcile, DoesNotTellRowsApartByAFieldThatIsOnlyShown) {
  ledger.payments = {{"A", "100"}, {"A", "100"}};
  EXPECT_EQ(run("Ref,Amount,Line\nA,1,1\nA,1,2\nA,1,3\n", "[field.line]\nfile=Line"), "duplicate 1:0, matched 2:2");
}

TEST_F(Reconcile, PairsEqualAmountsBeforeToleratedOnes) {
  ledger.payments = {{"A", "10000"}, {"A", "10050"}, {"A", "20100"}};
  EXPECT_EQ(run("Ref,Amount\nA,100.5\nA,100.25\nA,200\n", "amount_tolerance=0.5%"),
            "within_tolerance 2:2, matched 1:1");
  EXPECT_EQ(run("Ref,Amount\nA,100.5\nA,100\nA,199.99\n", "amount_tolerance=0.5%"), "different 1:1, matched 2:2");
}

TEST_F(Reconcile, ReportsDamagedIdsInsteadOfMatchingThem) {
  ledger.payments = {{"123456789012345678", "100"}, {"123456789012345000", "100"}, {"0042", "300"}};
  EXPECT_EQ(run("Ref,Amount\n123456789012345000,1\n1.23457E+17,1\n42,3\n"), "only_on_chain 0:3, damaged 3:0");
  EXPECT_EQ(run("Ref,Amount\n123456789012345000,1\n`123456789012345678,1\n=\"0042\",3\n"), "matched 3:3");
  EXPECT_EQ(run("Ref,Amount\n42,3\n", "[field.ref]\nnormalize=leading_zeros"), "only_on_chain 0:2, matched 1:1");
  EXPECT_EQ(run("Ref,Amount\n4E+17,3\n", "[match.rest]\nkeys=amount"), "only_on_chain 0:2, matched 1:1");
}

TEST_F(Reconcile, ReadsJsonMembersFiltersAndSigns) {
  const std::string time = "2026-01-01";
  ledger.payments = {{"0x413100", "0", time, R"({"lines":[{"sum":12345678901234567890.01 }],"to":"0xAB","way":"out"})"},
                     {"0x413200", "0", time, R"({"lines":[{"sum":"2"}],"to":"0xCD"})"},
                     {"0x413300", "0", time, R"({"way":"test"})"},
                     {"0x413400", "0", time, "7"}};
  columns =
      "[field.ref]\nfile=Memo\nfile_pattern=no\\. (\\w+)\nchain=reference\nnormalize=bytes_as_text,case\n"
      "[field.to]\nfile=$2\nchain=details.to\nnormalize=hex\n"
      "[amount]\ncredit=In\ndebit=Out\nchain=details.lines.0.sum\nchain_negative_if=details.way = out\n"
      "[chain.except]\ndetails.to | details.way=test\n[file.only]\nStatus=ok,done\n";
  EXPECT_EQ(run("Memo,To,In,Out,Status\nInvoice no. a1,ab,,12345678901234567890.01,OK\nno. A2,ef,2,,done\nx,,1,,void\n",
                "compare=to"),
            "different 1:1, unreadable 0:1, matched 1:1, excluded 1:1");
  EXPECT_EQ(first_difference("detail"), R"(to: "0xef" and "0xcd")");
}

TEST_F(Reconcile, NamesMistakesInTheRules) {
  const std::pair<const char*, const char*> cases[] = {{"compare=payer", "[field.payer]"},
                                                       {"time_tolerance=5m", "[time]"},
                                                       {"time_tolerance=5", "duration"},
                                                       {"amount_tolerance=101%", "percentage"},
                                                       {"group=all", "none, file, chain, both"},
                                                       {"grop=both", "grop"},
                                                       {"[field.x]\nfile=Payer", "row 1 has: Ref, Amount"},
                                                       {"[field.x]\nchain=payer", "its columns are"},
                                                       {"[chain]\ntable=x", "one of: token_transfers"},
                                                       {"[reconcile]\ntime_zone=Asia/Nowhere", "unknown time zone"}};
  for (const auto& [rules, error] : cases) expect_text(run("Ref,Amount\nA,1\n", rules), error);
  expect_text(run("Ref,Amount,amount\nA,1,2\n"), "$2 or $3");
  request.reports = {path("file.csv")};
  expect_text(run("Ref,Amount\nA,1\n"), "would overwrite");
}

TEST_F(Reconcile, RejectsAPeriodThatExcludesEveryRow) {
  ledger.payments = {{"A", "100"}};
  const std::string csv = "Ref,Amount,Day\nA,1,2026-01-01\nB,1,2025-12-31\n";
  for (const std::string rules : {"[time]\nfile=Day", "[time]\nfile=Day\n[reconcile]\nstate=state.db"}) {
    request.from = request.to = "2027-01-01";
    expect_text(run(csv, rules), "check --from and --to");
    request.from = request.to = "2026-01-01";
    EXPECT_EQ(run(csv, rules), "matched 1:1, excluded 1:0");
  }
}

TEST_F(Reconcile, RejectsAMistypedHexFilter) {
  ledger.payments = {{"A", "100"}};
  const std::string csv = "Ref,Amount\nA,1\n";
  const std::string filter = "[chain.only]\ntransaction_hash=0x";
  expect_text(run(csv, filter + std::string(39, '0')), "40 hex digits");
  expect_text(run(csv, filter + std::string(40, 'g')), "40 hex digits");
  EXPECT_EQ(run(csv, filter + std::string(40, 'A')), "only_in_file 1:0, excluded 0:1");
  EXPECT_EQ(run(csv, filter + std::string(64, '0')), "matched 1:1");
  EXPECT_EQ(run(csv, "[chain.only]\ntransaction_hash | reference=A"), "matched 1:1");
}

TEST_F(Reconcile, KeepsTextInertInReports) {
  ledger.payments = {{"=1+1", "1"}, {"<b>\x1b[2J", "2"}, {std::string(100'000, 'x'), "3"}};
  request.reports = {path("r.csv"), path("r.html")};
  EXPECT_EQ(run("Ref,Amount\n"), "only_on_chain 0:3");
  expect_text(read("r.csv"), "'=1+1");
  expect_text(read("r.html"), "&lt;b&gt;");
  EXPECT_LT(read("r.csv").size(), 3000u);
  EXPECT_FALSE(to_text(summary).contains('\x1b'));
}

TEST_F(Reconcile, PreviewsAFileWithoutRules) {
  std::ofstream(path("p.csv")) << "Account;4711;\nRef;Amount;Day\nINV-1;1,50;03/04/2026\nINV-2;2;04/04/2026\n";
  const Preview preview = preview_file(path("p.csv"), {}).value();
  EXPECT_EQ(preview.header_row, 2u);
  EXPECT_EQ(preview.columns.at(0).type, "text");
  expect_text(to_json(preview), R"("type":"number","format":"comma")");
  expect_text(to_json(preview), R"("choices":["dmy","mdy"])");
}

TEST_F(Reconcile, PairsManyRowsWithOneKey) {
  std::string csv = "Ref,Amount\n";
  for (int i = 0; i < 30'000; ++i) {
    ledger.payments.push_back({"A", i % 2 == 0 ? "0" : std::to_string(i * 100)});
    csv += i % 2 == 0 ? "A,0\n" : fmt::format("A,{}.01\n", i);
  }
  EXPECT_EQ(run(csv, "amount_tolerance=0.01"), "within_tolerance 15000:15000, matched 15000:15000");
}

TEST_F(Reconcile, MatchesTheIntersectionOfRandomRowsWithAnyMemory) {
  request.reports = {path("r.jsonl")};
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    SCOPED_TRACE(seed);
    Prng random(seed);
    std::map<std::string, std::array<std::uint64_t, 2>> counts;
    std::string csv = "Ref,Amount\n";
    ledger.payments.clear();
    for (int i = 0; i < 300; ++i) {
      const TestPayment payment{fmt::format("R{}", random.below(1 + (seed * 4))), std::to_string(random.between(1, 5))};
      const std::string row = fmt::format("{},0.0{}\n", payment.reference, payment.cents);
      const auto side = random.below(2);
      if (side == kFile) csv += row;
      else ledger.payments.push_back(payment);
      ++counts[row][side];
    }
    std::uint64_t common = 0;
    for (const auto& [row, count] : counts) common += std::min(count[kFile], count[kChain]);
    const std::string rules = seed % 2 == 0 ? "amount_tolerance=0.01" : "amount_tolerance=0.02\nambiguous=pair";
    memory_bytes = std::size_t{1} << 24;
    expect_text(run(csv, rules), fmt::format("matched {0}:{0}", common));
    const std::string report = read("r.jsonl");
    memory_bytes = 9000;
    expect_text(run(csv, rules), "matched");
    EXPECT_EQ(read("r.jsonl"), report);
  }
}

}  // namespace

}  // namespace hanse::reconcile
