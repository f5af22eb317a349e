// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Directed cases for the order of statements, the bridge, returns and the rule [balance].
#include "apps/reconcile/test_ledger.hpp"
#include "apps/reconcile/test_statements.hpp"

namespace hanse::reconcile {
namespace {

class Accounts : public ReconcileFixture {
 protected:
  Accounts() {
    columns = kStatementRules + std::string("currency=EUR\n");
    ledger.payments = {{"A", "10000", "2026-01-05T12:00Z"}};
  }

  // An entry is the text of field 61 after its dates, unless it starts with its own.
  static std::string mt940(int number, int day, int opening, int closing, const TextRow& entries = {}) {
    std::string text = fmt::format(":20:S\n:25:K\n:28C:{}\n:60F:C2601{:02}EUR{},\n", number, day, opening);
    for (const std::string& entry : entries)
      text += fmt::format(":61:{}{}\n", is_digit(entry[0]) ? "" : fmt::format("2601{0:02}01{0:02}", day), entry);
    return text + fmt::format(":62F:C2601{:02}EUR{},\n-\n", day, closing);
  }

  bool is_clean(const std::string& text, const std::string& rules = "") {
    summary = {};
    const std::string outcome = run(text, rules);
    EXPECT_FALSE(summary.bridge.empty()) << outcome;
    return summary.verdict().has_passed();
  }

  bool is_clean_on(int day, const std::string& text, const std::string& rules = "") {
    request.from = fmt::format("2026-01-{:02}", day);
    request.to = request.from;
    return is_clean(text, "[reconcile]\nstate=state.db\n" + rules);
  }

  const std::string monday = mt940(1, 5, 0, 100, {"C100,NTRFA"});
  const std::string credits = "[file.only]\namount >= 0\n";
  const std::string balance = "[balance]\ntoken=0x" + std::string(40, '1') + "\n";
};

TEST_F(Accounts, AreTracedInTheOrderOfTheirDays) {
  EXPECT_TRUE(is_clean(mt940(2, 7, 100, 100) + monday));
  EXPECT_TRUE(summary.is_completeness_checked);
  EXPECT_FALSE(is_clean(monday + mt940(2, 7, 500, 500)));
  EXPECT_FALSE(is_clean(monday + mt940(2, 7, 500, 0, {"D500,NTRFSWEEP"}), credits));
}

TEST_F(Accounts, CountAStatementOfAnEarlierRunOnce) {
  const std::string swept = mt940(1, 5, 0, 0, {"C100,NTRFA", "D100,NTRFSWEEP"});
  ledger.payments.push_back({"A", "10000", "2026-01-06T12:00Z"});
  EXPECT_TRUE(is_clean_on(5, swept, credits));
  EXPECT_FALSE(is_clean_on(6, swept, credits));
}

TEST_F(Accounts, MayOverlapOnADayThatAddsUpToZero) {
  ledger.payments.push_back({"A", "10000", "2026-01-05T13:00Z"});
  const std::string rows = "date,reference,amount,saldo\n2026-01-05,A,100,100\n2026-01-05,X,-100,0\n";
  request.more_files = {path("later.csv")};
  std::ofstream(request.more_files[0]) << rows << "2026-01-06,Y,-1,-1\n";
  const std::string rules = credits + "[time]\nfile=date\n[amount]\nbalance=saldo\n[file]\norder=oldest_first\n";
  EXPECT_FALSE(is_clean(rows, rules));
  EXPECT_FALSE(is_clean(rows, rules + "overlap=skip"));
  ledger.payments.pop_back();
  EXPECT_TRUE(is_clean(rows, rules + "overlap=skip"));
}

TEST_F(Accounts, NeedACurrentBalanceToBackATokenAndAStatementIfAFilterNamesThem) {
  std::string other = mt940(1, 6, 0, 0);
  other.replace(other.find(":25:K"), 5, ":25:L");
  EXPECT_TRUE(is_clean_on(5, monday, balance));
  EXPECT_FALSE(is_clean_on(6, other, balance));
  EXPECT_TRUE(is_clean_on(6, other, balance + "check_dates=false"));
  request = {};
  ledger.payments.clear();
  EXPECT_FALSE(is_clean(monday, "[file.only]\naccount=L"));
}

TEST_F(Accounts, OfATableCloseWithAStatedBalanceInTheTokensCurrency) {
  const std::string rules = balance + "[file.only]\nkind=in\n[file.others]\nkind~=.\n[amount]\nbalance=saldo\n";
  const std::string rows = "reference,amount,kind,saldo,currency\nA,100,in,100,EUR\n";
  EXPECT_TRUE(is_clean(rows + "B,70,other,70,USD\n", rules));
  EXPECT_FALSE(is_clean(rows + "B,-70,out,30,EUR\nC,70,pending,,EUR\n", rules));
  EXPECT_TRUE(is_clean(rows + "C,70,pending,,EUR\n", rules + "unbooked_if=kind=pending"));
}

TEST_F(Accounts, DoNotLetAReturnFollowALaterPayment) {
  ledger.payments.clear();
  const std::string rules = "[file.except]\ntype=NCHG\n";
  EXPECT_TRUE(is_clean(mt940(1, 5, 0, 9, {"C9,NCHGA"}) + mt940(2, 7, 9, 0, {"RC9,NTRFA"}), rules));
  EXPECT_FALSE(is_clean(mt940(1, 5, 9, 0, {"RC9,NTRFA"}) + mt940(2, 7, 0, 9, {"C9,NCHGA"}), rules));
}

TEST_F(Accounts, ThatBackNothingDoNotMoveTheComparedBalance) {
  std::string other = mt940(1, 7, 30, 0, {"D30,NTRFX"});
  other.replace(other.find(":25:K"), 5, ":25:L");
  const std::string rules = "[file.only]\naccount=K\n" + balance + "file_accounts=K\n";
  request.to = "2026-01-05";
  run(monday + other, rules);
  EXPECT_EQ(summary.balance.value_or(BalanceComparison()).file.to_text(), "100");
}

TEST_F(Accounts, TakeAnEntryThatIsValuedBetweenTwoStatements) {
  ledger.payments.clear();
  request.from = "2026-01-05";
  EXPECT_FALSE(is_clean(
      ":20:S\n:25:K\n:28C:1\n:60F:C260102EUR0,\n:61:260103C9,NTRFA\n:61:260105D9,NTRFB\n:62F:C260105EUR0,\n", credits));
}

TEST_F(Accounts, KeepAReturnThatAFeeHasReduced) {
  EXPECT_FALSE(is_clean(monday + mt940(2, 7, 100, 3, {"RC97,NTRFA"}), "[file.only]\namount >= 100\n"));
}

TEST_F(Accounts, NoticeACancelledMatchAndARestoredLedger) {
  const std::string rules = "[reconcile]\nstate=state.db\n[time]\nfile=date\n[file.except]\nstatus=cancelled\n";
  const std::string header = "date,reference,amount,status\n";
  ledger.payments.push_back({"B", "100", "2026-01-05T13:00Z"});
  const std::string second = "2026-01-05,B,1,booked\n";
  request = {.from = "2026-01-01", .to = "2026-01-05"};
  EXPECT_TRUE(is_clean(header + "2026-01-05,A,100,booked\n" + second, rules));
  request = {.from = "2026-01-02", .to = "2026-01-06"};
  EXPECT_FALSE(is_clean(header + "2026-01-05,A,100,cancelled\n" + second, rules));
  EXPECT_TRUE(is_clean(header + "2026-01-05,A,100,booked\n" + second, rules));
  ledger.payments.back().time = "2026-01-05T14:00Z";
  expect_text(run(header + second, rules), "block 1 has changed");
}

TEST_F(Accounts, AreTracedByTheirBalancesWithinADay) {
  const std::string out = mt940(1, 5, 100, 30, {"D70,NTRFX"}), more = mt940(1, 5, 30, 10, {"D20,NTRFY"});
  EXPECT_TRUE(is_clean(more + monday + out, credits));
  EXPECT_FALSE(is_clean(more + monday, credits));
}

TEST_F(Accounts, MissAStatementThatChangesNoBalanceByItsNumber) {
  EXPECT_FALSE(is_clean(monday + mt940(3, 7, 100, 100)));
  EXPECT_TRUE(is_clean(monday + mt940(3, 7, 100, 100), "[file]\ncheck_numbers=false"));
}

TEST_F(Accounts, ContinueFromRunToRunAndKeepTheirDoubts) {
  EXPECT_TRUE(is_clean_on(5, monday));
  EXPECT_FALSE(is_clean_on(7, mt940(3, 7, 500, 500)));
  EXPECT_EQ(bridge(kFile), "Opening balance 100, Unexplained 400, Closing balance 500");
  EXPECT_FALSE(is_clean_on(8, mt940(4, 8, 500, 500)));
  const std::string& note = summary.doubts.unchecked().back();
  const std::string id = note.substr(note.find(" = REASON") - 15, 15);
  EXPECT_TRUE(is_clean_on(8, mt940(4, 8, 500, 500), "[accepted]\n" + id + "=own funds"));
  EXPECT_TRUE(is_clean_on(9, mt940(5, 9, 500, 500)));
}

TEST_F(Accounts, HaveNoRepeatsInStatementsThatFollowEachOther) {
  is_clean_on(5, mt940(1, 5, 0, 100, {"260106C100,NTRFA"}));
  EXPECT_FALSE(is_clean_on(6, mt940(2, 6, 100, 200, {"260106C100,NTRFA"})));
  EXPECT_EQ(bridge(kFile), "Opening balance 100, only_in_file 100, Closing balance 200");
}

TEST_F(Accounts, CountTheExcludedRowsOfOverlappingRunsOnce) {
  const std::string tuesday = mt940(2, 6, 100, 70, {"D30,NTRFX"}), rules = "[reconcile]\nstate=state.db\n" + credits;
  request.from = "2026-01-05";
  request.to = "2026-01-06";
  EXPECT_TRUE(is_clean(monday + tuesday, rules));
  request.from = "2026-01-06";
  request.to = "2026-01-07";
  EXPECT_TRUE(is_clean(tuesday + mt940(3, 7, 70, 60, {"D10,NTRFY"}), rules));
  EXPECT_EQ(bridge(kFile),
            "Opening balance 70, excluded: by the filter on amount -10, excluded: repeated -30, Less repeated rows 30, "
            "Closing balance 60");
}

TEST_F(Accounts, BookABackValuedEntryWithinItsStatement) {
  request.from = "2026-01-01";
  EXPECT_EQ(run(mt940(1, 5, 0, 500, {"C100,NTRFA", "251230C400,NTRFB"})),
            "only_in_file 1:0, matched 1:1, not_data 1:0");
}

TEST_F(Accounts, BalanceWhateverTheRulesDoToSigns) {
  const std::string text = mt940(1, 5, 0, 70, {"C100,NTRFA", "D30,NTRFX"});
  run(text, "[amount]\nsign=ignore");
  EXPECT_EQ(bridge(kFile),
            "Opening balance 0, only_in_file 30, matched 100, Signs that the rules ignore -60, Closing balance 70");
  run(text, "[amount]\nsign=reverse");
  EXPECT_EQ(bridge(kFile), "Opening balance 0, different -100, only_in_file 30, Closing balance -70");
}

TEST_F(Accounts, KeepAReturnWithItsPaymentThroughAnyFilter) {
  for (const char* filter : {"amount >= 0", "type = NTRF", "reference ~= ^A", "reversal = false"})
    for (const char* entry : {"D100,NRTIA", "D97,NRTINONREF", "RC100,NMSCA"})
      EXPECT_FALSE(
          is_clean(monday + mt940(2, 6, 100, entry[1] == '9' ? 3 : 0, {entry}), fmt::format("[file.only]\n{}", filter)))
          << filter << entry;
  const std::string bounced = monday + mt940(2, 6, 100, 100, {"D30,NTRFX", "C30,NRTIX"});
  EXPECT_TRUE(is_clean(bounced, credits));
  EXPECT_TRUE(is_clean(bounced, "[file.only]\nreference ~= ^A\n[file.others]\nreference=X"));
}

TEST_F(Accounts, DoubtAnExcludedRowThatUndoesAComparedOne) {
  for (const std::string amount : {"-100", "-97.50", "-102.50"}) {
    const std::string csv = "Reference,Amount\nA,100\nA," + amount;
    EXPECT_FALSE(is_clean(csv, credits)) << amount;
    EXPECT_TRUE(is_clean(csv, credits + "[file]\ncheck_returns=false")) << amount;
  }
  EXPECT_TRUE(is_clean("Reference,Amount\nA,100\nB,-97.50\n", credits));
  EXPECT_TRUE(is_clean_on(5, "Reference,Amount\nA,100\n", credits));
  EXPECT_FALSE(is_clean_on(6, "Reference,Amount\nA,-97.50\n", credits));
  EXPECT_FALSE(summary.is_completeness_checked);
}

TEST_F(Accounts, DoubtABatchThatAFilterOnItsDetailsExcludes) {
  const std::string batch =
      "<Ntry>" + TestStatement::camt_amount(700) +
      "<BookgDt><Dt>2026-01-01</Dt></BookgDt><NtryDtls><Btch><NbOfTxs>2</NbOfTxs></Btch></NtryDtls></Ntry>";
  const std::string text = TestStatement{.entries = {{"A", 10'000}}, .closing_error = 700}.camt(batch);
  EXPECT_FALSE(is_clean(text, "[file.except]\nreference=\"\""));
  EXPECT_TRUE(is_clean(text, "[file.except]\nbatch=true"));
}

TEST_F(Accounts, RejectAnAmountThatContradictsItsType) {
  std::string text = TestStatement{{{"A", 10'000}}}.ofx();
  text.insert(text.find("<DTPOSTED>"), "<TRNTYPE>DEBIT");
  EXPECT_EQ(run(text), "only_on_chain 0:1, unreadable 1:0");
  EXPECT_EQ(run(text, "[amount]\nfile_negative_if=type = DEBIT"), "different 1:1");
}

TEST_F(Accounts, MustHaveTheBalanceOfTheChain) {
  const std::string text = monday + mt940(2, 6, 100, 99, {"D1,NCHGFEE"});
  EXPECT_TRUE(is_clean(text, credits));
  EXPECT_FALSE(is_clean(text, credits + balance));
  EXPECT_TRUE(has_note("set [balance] offset = -1."));
  EXPECT_TRUE(is_clean(text, credits + balance + "offset=-1"));
  EXPECT_FALSE(is_clean(mt940(1, 5, 7, 107, {"C100,NTRFB"}), balance));
  EXPECT_FALSE(has_note("offset ="));
  EXPECT_EQ(describe_outcome(summary), "2 differences. The result is also in doubt.");
  EXPECT_FALSE(is_clean(mt940(1, 5, 0, 99, {"C99,NTRFA"}), "amount_tolerance=1\n" + balance));
  EXPECT_FALSE(is_clean("Reference,Amount\nA,100\n", balance));
}

TEST_F(Accounts, ExplainTheirBalanceByOpenAndAcceptedRows) {
  EXPECT_FALSE(is_clean_on(5, mt940(1, 5, 0, 99, {"C100,NTRFA", "D1,NCHGFEE"}), balance));
  EXPECT_TRUE(summary.doubts.has_passed());
  EXPECT_TRUE(is_clean_on(6, mt940(2, 6, 99, 99), balance + "[accepted]\n" + first_difference("file_row_id") + "=fee"));
  EXPECT_TRUE(is_clean_on(7, mt940(3, 7, 99, 99), balance));
  EXPECT_EQ(bridge(kChain), "Opening balance 100, Closing balance 100");
}

}  // namespace
}  // namespace hanse::reconcile
