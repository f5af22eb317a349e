// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/storage/state_file.hpp"
#include "apps/reconcile/test_ledger.hpp"
#include "base/prng.hpp"

namespace hanse::reconcile {
namespace {

class CarriedRows : public ReconcileFixture {
 protected:
  CarriedRows() { ledger.payments = {{"A", "100", date(1)}, {"B", "200", date(2)}, {"C", "300", date(3)}}; }

  static std::string date(std::uint64_t day) { return fmt::format("2026-01-{:02}", day); }
  std::string run_days(std::uint64_t from, std::uint64_t to, const std::string& rows, const std::string& more = "") {
    request.from = date(from);
    request.to = date(to);
    return run("Ref,Amount,Day\n" + rows, "[time]\nfile=Day\n[reconcile]\nstate=state.db\n" + more);
  }

  const std::string a = "A,1,2026-01-01\n";
  const std::string b = "B,2,2026-01-02\n";
  const std::string c = "C,3,2026-01-03\n";
};

TEST_F(CarriedRows, AgeUntilALateRowMatchesThem) {
  EXPECT_EQ(run_days(1, 1, ""), "only_on_chain 0:1");
  EXPECT_EQ(run_days(2, 2, b), "only_on_chain 0:1, matched 1:1");
  EXPECT_EQ(first_difference("age_days"), "1");
  EXPECT_EQ(run_days(3, 3, a + c), "matched 2:2");
  EXPECT_EQ(run_days(3, 3, a + c), "matched 2:2");
  EXPECT_EQ(run_days(4, 4, ""), "");
}

TEST_F(CarriedRows, KeepNoDoubtAboutTheHeadOnceALaterRunHasConfirmedIt) {
  ledger.head_doubt = "the node may lack blocks.";
  run_days(1, 1, a);
  EXPECT_EQ(summary.verdict().name(), "incomplete");
  ledger.head_doubt.clear();
  run_days(2, 2, b);
  EXPECT_EQ(summary.verdict().name(), "passed");
}

TEST_F(CarriedRows, AreReplacedByACorrectedFile) {
  EXPECT_EQ(run_days(1, 2, a + "B,9,2026-01-02\n"), "different 1:1, matched 1:1");
  EXPECT_EQ(run_days(2, 3, b + c), "matched 2:2, withdrawn 1:0");
  expect_text(run_days(1, 2, a + b), "--rewind");
  request.may_rewind = true;
  EXPECT_EQ(run_days(1, 2, a + b), "matched 2:2");
  EXPECT_EQ(run_days(2, 3, b + c), "matched 1:1, already_reconciled 1:0");
}

TEST_F(CarriedRows, IncludeTheBlocksBetweenPeriods) {
  EXPECT_EQ(run_days(1, 1, a), "matched 1:1");
  EXPECT_EQ(run_days(3, 3, c), "only_on_chain 0:1, matched 1:1");
}

TEST_F(CarriedRows, IncludeAChannelsLateAndEarlyTransactions) {
  ledger.is_channel = true;
  EXPECT_EQ(run_days(1, 1, a), "matched 1:1");
  ledger.payments.push_back({"Late", "1", date(1)});
  EXPECT_EQ(run_days(2, 2, b), "only_on_chain 0:1, matched 1:1");
  EXPECT_EQ(run_days(3, 3, c), "only_on_chain 0:1, matched 1:1");
}

TEST_F(CarriedRows, IncludeNewTransactionsDatedBeforeTheFirstRun) {
  ledger.is_channel = true;
  EXPECT_EQ(run_days(1, 1, a), "matched 1:1");
  ledger.payments.push_back({"Backdated", "1", "1970-01-01"});
  EXPECT_EQ(run_days(2, 2, b), "only_on_chain 0:1, matched 1:1");
  EXPECT_EQ(run_days(3, 3, c), "only_on_chain 0:1, matched 1:1");
}

TEST_F(CarriedRows, SurviveAnEarlyStartWithoutRewind) {
  EXPECT_EQ(run_days(2, 2, ""), "only_on_chain 0:1");
  expect_text(run_days(1, 3, c), "--rewind");
  EXPECT_EQ(run_days(3, 3, c), "only_on_chain 0:1, matched 1:1");
}

TEST_F(CarriedRows, DoNotHideARowThatIsBookedAgain) {
  EXPECT_EQ(run_days(1, 1, a), "matched 1:1");
  EXPECT_EQ(run_days(2, 2, a + b), "only_in_file 1:0, matched 1:1");
}

TEST_F(CarriedRows, IncludeRowsDatedAfterThePeriod) {
  EXPECT_EQ(run_days(1, 1, a + b), "only_in_file 1:0, matched 1:1");
  EXPECT_EQ(run_days(2, 2, ""), "matched 1:1");
  EXPECT_EQ(run_days(2, 2, b), "matched 1:1, already_reconciled 1:0");
}

TEST_F(CarriedRows, NeedTheSameTimeZoneAndSign) {
  EXPECT_EQ(run_days(1, 2, a + b), "matched 2:2");
  for (const char* change : {"time_zone=+08:00", "[amount]\nsign=reverse"})
    expect_text(run_days(2, 3, b + c, change), "sign or time_zone have changed");
}

TEST_F(CarriedRows, EndWhenAccepted) {
  EXPECT_EQ(run_days(1, 1, a + a), "duplicate 1:0, matched 1:1");
  const std::string accepted = "[accepted]\n" + first_difference("file_row_id") + " = booked twice";
  EXPECT_EQ(run_days(2, 2, b), "duplicate 1:0, matched 1:1");
  EXPECT_EQ(run_days(2, 2, b, accepted), "matched 1:1, accepted 1:0");
  EXPECT_EQ(run_days(3, 3, c), "matched 1:1");
}

TEST_F(CarriedRows, SurviveFailedRunsAndDryRuns) {
  EXPECT_EQ(run_days(1, 1, ""), "only_on_chain 0:1");
  const std::string before = read("state.db");
  request.is_dry_run = true;
  EXPECT_EQ(run_days(2, 2, a + b), "matched 2:2");
  request.is_dry_run = false;
  request.proof_directory = path("proofs");
  request.write_proof = [](const auto&, const auto&) -> Result<void> { return fail(Code::unreachable, "down"); };
  expect_text(run_days(2, 2, a + b), "cannot prove");
  expect_text(run_days(2, 2, b, "[field.x]\nchain=cents"), "have changed");
  ledger.genesis = "0x02";
  expect_text(run_days(2, 2, b), "another ledger");
  EXPECT_EQ(read("state.db"), before);
  const auto other_run = StateFile::open(path("state.db"), true);
  expect_text(run_days(2, 2, b), "another reconciliation");
}

TEST_F(CarriedRows, AreProtectedByAChecksum) {
  EXPECT_EQ(run_days(1, 1, a + "Marker,1,2026-01-01\n"), "only_in_file 1:0, matched 1:1");
  std::string bytes = read("state.db");
  bytes.at(bytes.find("Marker") - 1) = 'x';
  std::ofstream(path("state.db")) << bytes;
  expect_text(run_days(2, 2, b), "is damaged");
}

TEST_F(CarriedRows, EqualThoseOfOneRunAfterRandomOverlappingPeriods) {
  constexpr std::uint64_t kDays = 8;
  request.may_rewind = true;
  const auto open_rows = [&] {
    Tallies open;
    for (const ClassTotal& one : summary.classes)
      for (const Side side : {kFile, kChain})
        if (is_difference(one.row_class)) open[side] += one.sides[side];
    return open;
  };
  for (std::uint64_t seed = 0; seed < 10; ++seed) {
    Prng random(seed);
    std::filesystem::remove(path("state.db"));
    ledger.payments.clear();
    std::vector<std::string> days(kDays + 1);
    for (std::uint64_t i = 0; i < kDays * 10; ++i) {
      const std::uint64_t day = 1 + (i / 10);
      ledger.payments.push_back({fmt::format("R{}", random.below(15)), std::to_string(random.below(2)), date(day)});
      const auto reference = random.below(15);
      days[day] += fmt::format("R{},0.0{},{}\n", reference, random.below(2), date(day));
    }
    const auto run_period = [&](std::uint64_t from, std::uint64_t to) {
      std::string rows;
      for (std::uint64_t day = from; day <= to; ++day) rows += days[day];
      summary = {};
      const std::string outcome = run_days(from, to, rows);
      EXPECT_GT(summary.read[kFile].rows, 0u) << outcome;
    };
    run_period(1, 2);
    for (std::uint64_t to = 2; to < kDays;) {
      const std::uint64_t from = random.between(2, to + 1);
      to = std::max(from, to + random.below(2));
      run_period(from, to);
    }
    const Tallies in_steps = open_rows();
    run_period(1, kDays);
    EXPECT_TRUE(in_steps == open_rows()) << "seed " << seed;
  }
}

}  // namespace

}  // namespace hanse::reconcile
