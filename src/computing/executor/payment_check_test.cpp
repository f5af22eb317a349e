// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/payment_check.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "computing/executor/mixed_load.hpp"
#include "computing/executor/run_parts.hpp"
#include "protocol/status.hpp"
#include "storage/state/payment_records.hpp"

namespace hanse::executor {
namespace {

constexpr std::int32_t kDuplicate = number_of(TransactionStatus::duplicate_payment);
constexpr std::uint64_t kBlockTimeS = 1'700'000'000;

Transaction with_id(Transaction tx, std::uint8_t id, std::uint64_t deadline_s = 0) {
  tx.type = 1;
  if (tx.kind == TransactionKind::web3) tx.chain_id = GroupConfig().web3_chain_id;
  add_payment_tag({Hash{{id}}, deadline_s}, tx);
  return tx;
}

struct PaymentIds : testing::Test {
  PaymentIds() { chain.state.put(payer, {.balance = 100}); }
  PaymentRecord record(std::uint8_t id) const {
    return state::find_payment(chain.state, payer, Hash{{id}}).value().value_or(PaymentRecord());
  }
  Transaction pay(std::uint64_t nonce, std::uint64_t value = 100) { return chain.web3(payer, payee, nonce, {}, value); }

  Chain chain;
  const Address payer = address(1), payee = address(2);
};

TEST_F(PaymentIds, ADuplicateUsesItsNonceAndNamesTheFirst) {
  const Transaction first = with_id(pay(0), 1);
  const auto block = chain.append({first, with_id(pay(1), 1), with_id(chain.native(payer, payee), 1),
                                   with_id(chain.web3(payer, std::nullopt, 2, {0}), 1), pay(3, 0)});
  ASSERT_EQ(block.receipts.size(), 5U);
  for (const std::size_t index : {1, 2, 3}) {
    EXPECT_EQ(block.receipts[index].status, kDuplicate);
    EXPECT_EQ(block.receipts[index].output,
              abi::error("duplicate payment: the first transaction is " + to_hex0x(first.hash)));
    EXPECT_FALSE(block.receipts[index].contract_address);
  }
  EXPECT_EQ(block.receipts[4].status, 0);
  EXPECT_EQ(record(1).transaction, first.hash);
  EXPECT_EQ(record(1).digest, payment_digest(Suite::standard, first));
}

TEST_F(PaymentIds, EveryOutcomeUsesTheIdButASkippedTransactionDoesNot) {
  chain.append({with_id(chain.web3(payer, std::nullopt, 0, {0xfe}), 1), with_id(chain.web3(payer, payer, 1), 2),
                with_id(pay(2), 3, kBlockTimeS - 1), with_id(pay(3, 101), 4), with_id(pay(3), 5, kBlockTimeS)});
  EXPECT_EQ(record(1).outcome, PaymentOutcome::reverted);
  EXPECT_EQ(record(2).outcome, PaymentOutcome::cancelled);
  EXPECT_EQ(record(3).outcome, PaymentOutcome::expired);
  EXPECT_EQ(record(4).block_number, 0);
  EXPECT_EQ(std::pair(record(5).outcome, record(5).block_number), std::pair(PaymentOutcome::succeeded, BlockNumber{1}));
  EXPECT_EQ(chain.append({with_id(chain.web3(payee, payer, 0, {}, 100), 1)}).receipts.at(0).status, 0);
}

TEST_F(PaymentIds, AGroupWithoutTheFeatureIgnoresThem) {
  chain.config.features.bits &= ~(std::uint64_t{1} << std::to_underlying(Feature::payment_ids));
  const Transaction first = with_id(pay(0, 1), 1);
  EXPECT_EQ(chain.append({first, with_id(pay(1, 1), 1)}).receipts.at(1).status, 0);
  EXPECT_FALSE(state::check_payment_tag(chain.state, chain.config.features, payer, payment_tag_of(first)));
}

// FISCO BCOS transactions without a value share nothing but their IDs, and the partitions are random.
TEST_F(PaymentIds, OneTransactionRunsPerIdInAnyPartitions) {
  const auto in_turn = [](std::size_t count, const std::function<void(std::size_t)>& each) {
    for (std::size_t i = 0; i < count; ++i) each(i);
  };
  std::size_t joined_count = 0;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    Prng prng(seed);
    Chain own;
    std::vector<Transaction> transactions;
    std::vector<std::vector<std::uint32_t>> parts(6);
    std::set<std::uint8_t> ids;
    for (std::uint32_t index = 0; index < 8; ++index) {
      const auto id = static_cast<std::uint8_t>(prng.below(12));
      ids.insert(id);
      transactions.push_back(with_id(own.native(payer, address(10 + index)), id));
      parts[prng.below(parts.size())].push_back(index);
    }
    const auto pointers = pointers_to(transactions);
    auto results = run_parts(own.context(), pointers, own.state, parts, in_turn).value().results;
    if (results.empty()) continue;
    const ExecutedBlock joined = join_parts(own.context(), pointers, std::move(results)).value();
    EXPECT_EQ(std::ranges::count(joined.receipts, 0, &Receipt::status), std::ssize(ids)) << seed;
    EXPECT_TRUE(is_bit_equal(joined, own.append(transactions))) << seed;
    joined_count += ids.size() < transactions.size();
  }
  EXPECT_GT(joined_count, 50U);
}

}  // namespace
}  // namespace hanse::executor
