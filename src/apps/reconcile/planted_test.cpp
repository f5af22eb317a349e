// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Money that does not agree is never reported as clean, however the file is written.
#include <fmt/ranges.h>

#include "apps/reconcile/test_ledger.hpp"
#include "apps/reconcile/test_statements.hpp"
#include "base/prng.hpp"

namespace hanse::reconcile {
namespace {

class Soundness : public ReconcileFixture {
 protected:
  void check_planted_table(Prng& random);
  void check_planted_statement(Prng& random);
  void check_planted_cases(std::uint64_t count);
};

TEST_F(Soundness, APaymentThatWasNotDecodedIsADifference) {
  ledger.payments = {{"A", "100"}, {.reference = "B", .is_decoded = false}};
  EXPECT_EQ(run("Ref,Amount\nA,1\n", "[chain.only]\nreference=A"), "unreadable 0:1, matched 1:1");
  expect_text(first_difference("detail"), "ABI: wrong_topic_count");
}

TEST_F(Soundness, AFailedTransactionPaysNothingUnlessTheRulesSaySo) {
  ledger.payments = {{.reference = "A", .cents = "100", .is_success = false}};
  EXPECT_EQ(run("Ref,Amount\nA,1\n"), "only_in_file 1:0, excluded 0:1");
  EXPECT_TRUE(has_note("their transaction failed: 1"));
  EXPECT_EQ(run("Ref,Amount\nA,1\n", "[chain.only]\nSuccess=true,false"), "matched 1:1");
}

TEST_F(Soundness, MixedTokensAreADoubtUnlessTheRulesChooseThem) {
  const std::string first(40, '1'), second(40, '2'), csv = "Ref,Amount\nA,1\nB,1\n";
  ledger.payments = {{.reference = "A", .cents = "100", .token = first},
                     {.reference = "B", .cents = "100", .token = second}};
  EXPECT_EQ(run(csv), "matched 2:2");
  EXPECT_FALSE(summary.verdict().has_passed());
  EXPECT_FALSE(to_text(summary).contains("No differences"));
  EXPECT_EQ(run(csv, fmt::format("[chain.only]\ntoken_address={},{}", first, second)), "matched 2:2");
  EXPECT_TRUE(summary.verdict().has_passed());
  EXPECT_EQ(run("Ref,Amount\nA,1\n", "[chain.only]\ntoken_address=" + first), "matched 1:1, excluded 0:1");
  EXPECT_EQ(summary.total()[kChain].sum.to_text(), "1") << "the other token has another unit";
}

TEST_F(Soundness, AReversalIsNotASecondDebit) {
  ledger.payments = {{"A", "-5000"}, {"A", "5000"}};
  const std::string csv = "Ref,Type,Amount\nA,D,50.00\nA,D,-50.00\n", rules = "[amount]\nfile_negative_if=Type = D\n";
  expect_text(run(csv, rules), "set [amount] debit_sign");
  EXPECT_EQ(run(csv, rules + "debit_sign=positive"), "matched 2:2");
  EXPECT_EQ(run("Ref,Type,Amount\nA,D,-50.00\nA,C,50.00\n", rules), "matched 2:2");
  EXPECT_EQ(run("Ref,Amount\nA,-50.00\nA,-50.00\n", "[amount]\nchain_negative_if=reference = A"), "matched 2:2");
  EXPECT_FALSE(summary.verdict().has_passed());
}

TEST_F(Soundness, FiltersIgnoreTheCaseOfAllLetters) {
  ledger.payments = {{"A", "1"}, {"B", "1"}, {"C", "1"}};
  EXPECT_EQ(run("Ref,Amount,State\nA,0.01,AUSGEFÜHRT\nB,0.01,BAŞARILI\nC,0.01,ИСПОЛНЕН\n",
                "[file.only]\nState=ausgeführt,başarılı,исполнен"),
            "matched 3:3");
}

TEST_F(Soundness, AGarbledFilterValueIsADoubt) {
  ledger.payments = {{"A", "100"}};
  const std::string polish = "Ref,Amount,State\nA,1,ok\nB,2,P\xB3 atno\x9C\n",
                    rules = "[file.only]\nState=ok,Pł atnoś\n";
  EXPECT_EQ(run(polish, rules), "matched 1:1, excluded 1:0");
  EXPECT_FALSE(summary.verdict().has_passed());
  EXPECT_EQ(run(polish, rules + "[file]\nencoding=cp1250"), "only_in_file 1:0, matched 1:1");
  expect_text(run(polish, "[file.only]\nState=\xBD\xBB\xD2\xD7"), "UTF-8");
}

TEST_F(Soundness, TotalsAreCheckedInEachColumn) {
  ledger.payments = {{"A", "100"}, {"B", "-30"}};
  columns = "[field.ref]\nfile=Ref\nchain=reference\n[amount]\ncredit=In\ndebit=Out\nchain=cents\n";
  match += "[file]\ntotal_labels=Total\n";
  const std::string rows = "Ref,In,Out\nA,100,\nB,,30\n";
  EXPECT_EQ(run(rows + "Total credits,100,\nTotal debits,,30\n"), "matched 2:2, not_data 2:0");
  EXPECT_EQ(run(rows + "Total,100,30\nTotal,70,\n"), "matched 2:2, not_data 2:0");
  EXPECT_EQ(run(rows + "Total,1100,1030\n"), "wrong_total 1:0, matched 2:2");
  EXPECT_EQ(run(rows + "Total debits,,100\n"), "wrong_total 1:0, matched 2:2");
}

// A way of writing a statement.
struct Style {
  enum class Signs : std::uint8_t { leading, trailing, brackets, two_columns, type_column };

  explicit Style(Prng& random)
      : separator(",;\t|"[random.below(4)]),
        signs(static_cast<Signs>(random.below(5))),
        has_decimal_comma(random.chance(1, 2)),
        groups_digits(random.chance(1, 2)),
        quotes_cells(random.chance(1, 3)),
        has_title(random.chance(1, 2)),
        has_footer(random.chance(1, 2)),
        line_break(random.chance(1, 2) ? "\r\n" : "\n"),
        mark(random.chance(1, 4) ? "\uFEFF" : "") {}

  std::string line(TextRow cells) const {
    for (std::string& cell : cells)
      if (quotes_cells || cell.contains(separator)) cell = fmt::format("\"{}\"", cell);
    return fmt::format("{}", fmt::join(cells, std::string(1, separator)));
  }

  std::string payment(const std::string& reference, std::int64_t cents) const {
    std::string number = std::to_string(std::abs(cents) / 100);
    if (groups_digits && number.size() > 3) number.insert(number.size() - 3, has_decimal_comma ? "." : ",");
    number += fmt::format("{}{:02}", has_decimal_comma ? ',' : '.', std::abs(cents) % 100);
    const bool is_debit = cents < 0;
    if (is_debit && signs == Signs::leading) number = "-" + number;
    if (is_debit && signs == Signs::trailing) number += "-";
    if (is_debit && signs == Signs::brackets) number = "(" + number + ")";
    const bool is_in_second = is_debit && signs == Signs::two_columns;
    return line({reference, "Acme Ltd", is_debit ? "D" : "C", is_in_second ? "" : number, is_in_second ? number : ""});
  }

  std::string file(TextRow lines) const {
    lines.insert(lines.begin(), line({"Ref", "Payee", "Type", "Amount", "Out"}));
    if (has_title) lines.insert(lines.begin(), "Statement no. 7");
    if (has_footer) lines.emplace_back("Page 1 of 1");
    return fmt::format("{}{}{}", mark, fmt::join(lines, line_break), line_break);
  }

  std::string rules() const {
    return fmt::format(
        "[field.ref]\nfile=Ref\nchain=reference\n[amount]\nchain=cents\ndecimals=2\n{}\n{}\n[file]\nignore=^(Statement|"
        "Page) \n",
        signs == Signs::two_columns ? "credit=Amount\ndebit=Out" : "file=Amount",
        signs == Signs::type_column ? "file_negative_if=Type = D" : "");
  }

  char separator;
  Signs signs;
  bool has_decimal_comma, groups_digits, quotes_cells, has_title, has_footer;
  std::string line_break, mark;
};

// Makes the lines of the file and the payments disagree in one way.
void plant(Prng& random, const Style& style, TextRow& lines, std::vector<TestPayment>& payments) {
  const auto at = static_cast<std::ptrdiff_t>(random.below(lines.size()));
  TestPayment& payment = payments[static_cast<std::size_t>(at)];
  const auto place = random.chance(1, 2) ? lines.end() : lines.begin() + at;
  const std::string extra = style.payment("Invoice X", 99'900);
  Style other = style;
  other.separator = style.separator == ';' ? '|' : ';';
  other.quotes_cells = false;
  switch (random.below(13)) {
    case 0:
      payment.cents = std::to_string(std::stoll(payment.cents) + 1);
      break;
    case 1:
      payment.cents = std::to_string(-std::stoll(payment.cents));
      break;
    case 2:
      payment.cents += "0";
      break;
    case 3:
      payment.is_success = false;
      break;
    case 4:
      payment.token = "0x02";
      break;
    case 5:
      payments.push_back({.reference = "X", .is_decoded = false});
      break;
    case 6:
      payments.push_back(TestPayment(payment));
      break;
    case 7:
      lines.erase(lines.begin() + at);
      break;
    case 8:
      lines.insert(place, std::string(lines[static_cast<std::size_t>(at)]));
      break;
    case 9:
      lines.insert(place, extra);
      break;
    case 10:
      lines.insert(place, other.payment("Invoice X", 99'900));
      break;
    case 11:
      lines.insert(place, "\"" + other.payment("Invoice X", 99'900) + "\"");
      break;
    default:
      lines.insert(place, extra.substr(0, extra.find("999") + random.below(3)));
      break;
  }
}

std::vector<TestEntry> draw_entries(Prng& random, std::vector<TestPayment>& payments) {
  std::vector<TestEntry> entries;
  payments.clear();
  for (std::uint64_t left = random.between(2, 8); left > 0; --left) {
    const auto cents = static_cast<std::int64_t>(random.between(1, 9'999'999)) * (random.chance(1, 2) ? 1 : -1);
    entries.push_back({fmt::format("Invoice {}", left), cents});
    payments.push_back({entries.back().reference, std::to_string(cents)});
  }
  return entries;
}

void Soundness::check_planted_table(Prng& random) {
  const Style style(random);
  columns = style.rules();
  TextRow lines;
  for (const TestEntry& entry : draw_entries(random, ledger.payments))
    lines.push_back(style.payment(entry.reference, entry.cents));
  const auto is_clean = [&] { return run(style.file(lines)).contains("matched ") && summary.verdict().has_passed(); };
  ASSERT_TRUE(is_clean()) << run(style.file(lines)) << "\n" << style.file(lines);
  plant(random, style, lines, ledger.payments);
  ASSERT_FALSE(is_clean()) << style.file(lines);
}

// Returns the text of the statement with one difference or one piece of damage. Where a row is lost or repeated, the
// ledger is changed to agree with the damaged file, so that only the file's own checks can notice.
std::string plant_in_statement(Prng& random, tabular::Format format, TestStatement statement,
                               std::vector<TestPayment>& payments) {
  std::string text = statement.write(format);
  const bool has_balances = format != tabular::Format::ofx;
  TestEntry& last = statement.entries.back();
  switch (random.below(8)) {
    case 0:
      last.cents += 1;
      break;
    case 1:
      last.cents = -last.cents;
      break;
    case 2:
      statement.entries.push_back(TestEntry(last));
      break;
    case 3:
      statement.closing_error = last.cents;
      statement.entries.pop_back();
      if (has_balances) payments.pop_back();
      break;
    case 4:
      if (format == tabular::Format::mt940 || format == tabular::Format::bai2)
        return text.replace(text.find("EUR"), 3, "USD");
      last.currency = "USD";
      break;
    case 5: {
      const std::size_t size = random.below(text.size() - 10);
      std::erase_if(payments, [&](const TestPayment& payment) { return text.find(payment.reference) >= size; });
      return text.substr(0, size);
    }
    case 6:
      if (!tabular::is_statement(format)) return text.substr(0, text.rfind('\n'));
      for (const TestPayment& payment : std::vector(payments)) payments.push_back(payment);
      return text + "\n" + text;
    default:
      payments.front().is_success = false;
      break;
  }
  return statement.write(format);
}

void Soundness::check_planted_statement(Prng& random) {
  const tabular::Format format = kTestStatementFormats[random.below(kTestStatementFormats.size())];
  const TestStatement statement{.entries = draw_entries(random, ledger.payments),
                                .is_other_dialect = random.chance(1, 2)};
  columns = fmt::format("{}currency=EUR\n{}", kStatementRules,
                        tabular::is_statement(format) ? "" : TestStatement::kFixedWidthRules);
  const auto is_clean = [&](const std::string& text) {
    summary.doubts.fail();  // An error leaves the summary unchanged.
    run(text);
    return summary.verdict().has_passed();
  };
  std::string text = statement.write(format);
  ASSERT_TRUE(is_clean(text)) << run(text) << "\n" << text;
  text = plant_in_statement(random, format, statement, ledger.payments);
  ASSERT_FALSE(is_clean(text)) << text;
}

void Soundness::check_planted_cases(std::uint64_t count) {
  for (std::uint64_t seed = 0; seed < count && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    Prng random(seed);
    if (seed % 2 == 0) check_planted_table(random);
    else check_planted_statement(random);
  }
}

TEST_F(Soundness, NoPlantedDifferenceIsReportedAsClean) { check_planted_cases(1000); }
// It takes minutes, so CI runs only the sample above. `./dev accept reconcile-planted` runs it.
TEST_F(Soundness, DISABLED_NoneOfAHundredThousandIsReportedAsClean) { check_planted_cases(100'000); }

}  // namespace
}  // namespace hanse::reconcile
