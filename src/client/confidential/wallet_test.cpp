// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <gtest/gtest.h>

#include "base/temporary_folder.hpp"
#include "client/confidential/auditor.hpp"
#include "client/confidential/pending_spends.hpp"
#include "client/confidential/receipt.hpp"
#include "codec/tars.hpp"
#include "os/files.hpp"

namespace hanse::wallet {
namespace {

// Returns closed buckets with the IDs 1, 2 and so on, followed by an open one if `open` is set.
std::vector<StoredBucket> buckets_with(const std::vector<std::uint64_t>& closed, std::optional<std::uint64_t> open) {
  std::vector<StoredBucket> buckets;
  buckets.reserve(closed.size() + 1);
  for (const std::uint64_t amount : closed) buckets.push_back({.id = buckets.size() + 1, .amount = amount});
  if (open) buckets.push_back({.id = buckets.size() + 1, .is_open = true, .amount = *open});
  return buckets;
}

TEST(SpendPlan, SealsAndMergesOnlyWhenNecessary) {
  const struct {
    std::vector<std::uint64_t> closed;
    std::optional<std::uint64_t> open;
    std::uint64_t amount;
    Step step;
  } cases[] = {
      {{}, {}, 0, Step::insufficient_funds},
      {{5}, 5, 11, Step::insufficient_funds},
      {{}, 5, 0, Step::seal},
      {{5}, 5, 6, Step::seal},
      {{5}, 5, 5, Step::spend},
      {{UINT64_MAX}, {}, UINT64_MAX, Step::spend},
      {std::vector<std::uint64_t>(17, 1), {}, 16, Step::spend},
      {std::vector<std::uint64_t>(17, 1), 9, 17, Step::merge},
  };
  for (const auto& one : cases)
    EXPECT_EQ(plan_spend(buckets_with(one.closed, one.open), one.amount).step, one.step) << &one - cases;
}

TEST(SpendPlan, ChoosesTheSameLargeBucketsForEveryAmount) {
  std::vector<std::uint64_t> closed(15, 10);
  closed.insert(closed.end(), {1, 500});
  for (const std::uint64_t amount : {0, 1, 650}) {
    const SpendPlan plan = plan_spend(buckets_with(closed, 1000), amount);
    EXPECT_EQ(plan.buckets.size(), confidential::kBucketCountMax);
    EXPECT_EQ(sum_of(plan.buckets), 650U);
    EXPECT_TRUE(std::ranges::is_sorted(plan.buckets, {}, &StoredBucket::id));
  }
}

TEST(PendingSpends, OnlyAnUnchangedCounterMeansThatASpendIsWaiting) {
  const PendingSpend spend{5, confidential::Point::of(as_bytes("remainder"))};
  EXPECT_EQ(status_of(spend, {.counter = 5}), SpendStatus::waiting);
  EXPECT_EQ(status_of(spend, {.counter = 4}), SpendStatus::unknown);
  EXPECT_EQ(status_of(spend, {.counter = 6, .buckets = {{}}}), SpendStatus::unknown);
  EXPECT_EQ(status_of(spend, {.counter = 6, .buckets = {{.data = confidential::Bucket::of(spend.remainder)}}}),
            SpendStatus::executed);
}

TEST(PendingSpends, TheOutboxDecidesOnlyWhatTheStateCannot) {
  PendingSpend spend{5, confidential::Point::of(as_bytes("remainder"))};
  spend.state = outbox::State::reverted;
  EXPECT_EQ(status_of(spend, {.counter = 6}), SpendStatus::failed);
  EXPECT_EQ(status_of(spend, {.counter = 6, .buckets = {{.data = confidential::Bucket::of(spend.remainder)}}}),
            SpendStatus::executed);
  spend.state = outbox::State::succeeded;
  EXPECT_EQ(status_of(spend, {.counter = 6}), SpendStatus::executed);
  EXPECT_EQ(status_of(spend, {.counter = 5}), SpendStatus::waiting);
}

TEST(PendingSpends, MoveFromAnOldFileIntoTheOutboxOnce) {
  const TemporaryFolder directory("pending");
  const std::string path = directory.path() / "spends";
  const auto store = outbox::Store::open(directory.path() / "outbox", {}).value();
  const std::string line = "7\t" + std::string(64, '0') + "\ttransfer to someone\n";
  ASSERT_TRUE(write_small_file(path, line + "7\n", kSecretMode));
  EXPECT_EQ(migrate_note_file(path, {}, *store).error().code, Code::corrupt);
  ASSERT_TRUE(write_small_file(path, line, kSecretMode));
  ASSERT_TRUE(migrate_note_file(path, {}, *store));
  EXPECT_FALSE(std::filesystem::exists(path));
  ASSERT_TRUE(migrate_note_file(path, {}, *store));
  const auto payments = store->find_with_notes().value();
  ASSERT_EQ(payments.size(), 1U);
  EXPECT_EQ(tars::decode<PendingSpend>(payments[0].note).value().description, "transfer to someone");
}

TEST(Audit, FailsUnlessBalancesAndHoldsEqualThePool) {
  EXPECT_TRUE((Audit{.supply = 10, .pool = 7, .balances = 5, .held = 2}.adds_up()));
  EXPECT_FALSE((Audit{.supply = 10, .pool = 7, .balances = 5, .held = 3}.adds_up()));
  EXPECT_FALSE((Audit{.supply = 10, .pool = 7, .balances = 5, .held = 1}.adds_up()));
  EXPECT_FALSE((Audit{.supply = 6, .pool = 7, .balances = 5, .held = 2}.adds_up()));
}

TEST(PaymentReceipt, AcceptsAByteOrderMarkButNoExtraMember) {
  const std::string text = format_receipt({.amount = UINT64_MAX, .proof = {1}, .inclusion = "{}"});
  EXPECT_EQ(parse_receipt("\xef\xbb\xbf" + text).value().amount, UINT64_MAX);
  EXPECT_FALSE(parse_receipt(R"({"amount":"1",)" + text.substr(1)));
  EXPECT_FALSE(parse_receipt(R"({"reference":"INV-1",)" + text.substr(1)));
  EXPECT_FALSE(parse_receipt(text.substr(0, text.size() - 2)));
}

}  // namespace
}  // namespace hanse::wallet
