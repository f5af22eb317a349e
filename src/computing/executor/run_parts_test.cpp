// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/run_parts.hpp"

#include <gtest/gtest.h>

#include <numeric>
#include <thread>

#include "codec/abi.hpp"
#include "computing/executor/mixed_load.hpp"
#include "computing/executor/run_transaction.hpp"
#include "computing/vm/assembler.hpp"

namespace hanse::executor {
namespace {

using namespace hanse::vm;
using Indices = std::vector<std::vector<std::uint32_t>>;

void in_turn(std::size_t count, const std::function<void(std::size_t)>& each) {
  for (std::size_t i = 0; i < count; ++i) each(i);
}
void concurrently(std::size_t count, const std::function<void(std::size_t)>& each) {
  std::vector<std::jthread> threads;
  threads.reserve(count);
  for (std::size_t i = 0; i < count; ++i) threads.emplace_back([&each, i] { each(i); });
}

// The parts are random, so that no prediction hides a conflict. Every result goes through the codec.
TEST(RunParts, RandomBlocksInRandomPartsAreBitEqualToSerialOrder) {
  std::size_t at_once = 0, repeated = 0, cut = 0, given_up = 0, configured = 0;
  for (std::uint64_t seed = 1; seed <= 1000; ++seed) {
    MixedLoad chain(seed);
    if (seed % 3 == 0) chain.config.block_gas_limit = chain.config.tx_gas_limit = 300'000;
    if (seed % 4 == 0) chain.config.gas_price = 1;
    for (int block = 0; block < 3; ++block) {
      std::vector<Transaction> transactions(chain.prng.between(1, 20));
      Indices parts(1 + seed % 8);
      for (std::uint32_t index = 0; index < transactions.size(); ++index) {
        transactions[index] = chain.any();
        transactions[index].gas_limit = 300'000;
        transactions[index].gas_price = chain.config.gas_price;
        parts[chain.prng.below(parts.size())].push_back(index);
      }
      const auto pointers = pointers_to(transactions);
      auto results = run_parts(chain.context(), pointers, chain.state, parts, seed % 5 == 0 ? concurrently : in_turn)
                         .value()
                         .results;
      if (results.empty()) {
        ++given_up;
        continue;
      }
      ++(results.size() <= parts.size() ? repeated : at_once);
      for (PartResult& result : results) {
        auto decoded = decode_part_result({.indices = result.indices}, tars::encode(result));
        ASSERT_TRUE(decoded && *decoded == result) << seed;
        result = std::move(*decoded);
      }
      const ExecutedBlock joined = join_parts(chain.context(), pointers, std::move(results)).value();
      ASSERT_TRUE(is_bit_equal(joined, chain.append(transactions))) << "seed " << seed;
      cut += joined.run.size() < transactions.size();
      configured += joined.next_config.has_value();
    }
  }
  for (const std::size_t count : {at_once, repeated, cut, given_up, configured}) EXPECT_GT(count, 100u);
}

// Counts the runs of each transaction from outside: each reads a slot that no other one reads.
struct CountedRuns : testing::Test, state::StateReader {
  Chain chain;
  std::vector<Transaction> transactions;
  std::map<Bytes, std::size_t> index_of_slot;
  mutable std::vector<int> runs;
  const Address contract = address(900);

  // A call reads slot a, and stores its word b in the slot that it found there plus c.
  CountedRuns() {
    set_code(Assembly()
                 .push(32)
                 .op({CALLDATALOAD})
                 .push(0)
                 .op({CALLDATALOAD, SLOAD})
                 .push(64)
                 .op({CALLDATALOAD, ADD, SSTORE}));
  }
  void set_code(const Assembly& code) {
    chain.state.put_code(chain.config.suite, contract, Assembly().op({CALLER, SLOAD}).raw(code.bytes).bytes);
  }
  void add(std::uint64_t a, std::uint64_t b, std::uint64_t c) {
    const Address from = address(static_cast<std::uint32_t>(transactions.size()));
    index_of_slot[to_bytes(state::slot_key(contract, U256::from_be(from).to_be()))] = transactions.size();
    transactions.push_back(chain.web3(from, contract, 0, abi::encode({U256(a), U256(b), U256(c)})));
    transactions.back().gas_limit = 100'000;
    runs.push_back(0);
  }
  void add_independent(std::size_t count) {
    while (count-- > 0) add(0, 1, 1000 + transactions.size());
  }
  // Each writes the slot that the next one reads, but only once it has seen the write of the one before it.
  void add_cascade(std::uint64_t count) {
    add(0, 100, 101);
    for (std::uint64_t i = 1; i < count; ++i) add(100 + i, 100, i + 1);
  }
  Result<std::optional<Bytes>> get(BytesView key) const override {
    if (const auto found = index_of_slot.find(to_bytes(key)); found != index_of_slot.end()) ++runs[found->second];
    return chain.state.get(key);
  }

  ExecutedBlock execute_in(const Indices& parts) {
    const auto pointers = pointers_to(transactions);
    auto results = run_parts(chain.context(), pointers, *this, parts, in_turn).value().results;
    auto block = results.empty() ? execute_block(chain.context(), pointers, *this).value()
                                 : join_parts(chain.context(), pointers, std::move(results)).value();
    EXPECT_TRUE(is_bit_equal(block, chain.execute(transactions).value()));
    return block;
  }
  ExecutedBlock execute_on(std::size_t threads) {
    ParallelExecution parallel{.threads = threads, .for_each = in_turn};
    auto block = execute_block(chain.context(), pointers_to(transactions), *this, &parallel).value();
    EXPECT_TRUE(is_bit_equal(block, chain.execute(transactions).value()));
    return block;
  }
  int total_runs() const { return std::reduce(runs.begin(), runs.end()); }
};

TEST_F(CountedRuns, OnlyConflictingPartsRunAgain) {
  add_cascade(2);
  add_independent(4);
  EXPECT_EQ(execute_in({{1, 2}, {3}, {0}, {4, 5}}).parts, 3u);
  EXPECT_EQ(runs, (std::vector{2, 2, 2, 1, 1, 1}));
}

struct PaidRuns : CountedRuns {
  const Address proposer = fee_recipient(chain.context());
  PaidRuns() {
    chain.config.gas_price = 7;
    add_independent(6);
    for (Transaction& tx : transactions) {
      tx.gas_price = 7;
      chain.state.put(tx.sender, {.balance = 10'000'000});
    }
  }
};

TEST_F(PaidRuns, FeesCauseNoConflict) {
  for (const U256& balance : {U256(), U256(5)}) {
    chain.state.put(proposer, {.balance = balance, .nonce = 3});
    const ExecutedBlock block = execute_in({{0, 1}, {2}, {3, 4, 5}});
    EXPECT_EQ(block.parts, 3u);
    const auto account = block.diff->find(state::account_key(proposer)).value().value.value();
    EXPECT_EQ(tars::decode<state::Account>(account)->balance, U256(balance.limbs[0] + 7 * block.header.gas_used));
  }
}

TEST_F(PaidRuns, AReaderOfTheProposersBalanceConflictsWithEveryPayer) {
  chain.state.put_code(chain.config.suite, address(901), Assembly().op({COINBASE, BALANCE}).push(0).op({SSTORE}).bytes);
  transactions[4].to = address(901);
  EXPECT_EQ(execute_in({{0, 1}, {2}, {3, 4, 5}}).parts, 1u);
}

TEST_F(PaidRuns, APaymentToTheProposerConflictsWithFees) {
  transactions[2].to = proposer;
  transactions[2].value = 9;
  EXPECT_EQ(execute_in({{0, 1}, {2}, {3, 4, 5}}).parts, 1u);
}

TEST_F(PaidRuns, FeesThatMayOverflowArePaidInOrder) {
  U256 balance;
  std::ignore = subtract_from(balance, 1'000'000);
  chain.state.put(proposer, {.balance = balance});
  EXPECT_EQ(execute_in({{0, 1}, {2}, {3, 4, 5}}).parts, 1u);
}

TEST_F(CountedRuns, AMergedPartIsComparedWithThoseThatStayed) {
  add_cascade(3);
  add_independent(3);
  EXPECT_EQ(execute_on(6).parts, 4u);
  EXPECT_EQ(runs, (std::vector{3, 3, 2, 1, 1, 1}));
}

TEST_F(CountedRuns, ConflictsRoundAfterRoundEndInSerialOrder) {
  add_cascade(32);
  EXPECT_EQ(execute_on(32).parts, 1u);
  EXPECT_EQ(std::ranges::max(runs), 4);
  EXPECT_EQ(total_runs(), 32 + 2 + 3 + 32);
}

TEST_F(CountedRuns, ACascadeFromALargePartTakesAtMostThreeRunsATransaction) {
  add_cascade(4);
  add_independent(6);
  EXPECT_EQ(execute_in({{0, 4, 5, 6, 7, 8, 9}, {1}, {2}, {3}}).parts, 1u);
  EXPECT_EQ(total_runs(), 10 + 8 + 10);
}

TEST_F(CountedRuns, OnlyPartsThatPassedTheCutRunAgain) {
  add_independent(8);
  chain.config.block_gas_limit = chain.execute(transactions)->receipts[4].cumulative_gas_used;
  EXPECT_EQ(execute_in({{0, 2}, {1, 6}, {3, 5}, {4}, {7}}).run.size(), 5u);
  EXPECT_EQ(runs, (std::vector{1, 2, 1, 2, 1, 2, 1, 1}));
}

TEST_F(CountedRuns, TheTransactionAtTheCutLeavesTheSameTraceAsInSerialOrder) {
  add_independent(3);
  chain.config.block_gas_limit = chain.execute(transactions)->receipts[1].cumulative_gas_used + 10'000;
  chain.state.put(transactions[2].sender, {});
  const ExecutedBlock block = execute_in({{0, 2}, {1}});
  EXPECT_EQ(block.parts, 2u);
  EXPECT_EQ(block.run.size(), 2u);
  EXPECT_TRUE(block.diff->find(state::account_key(transactions[2].sender)));
}

TEST_F(CountedRuns, PartsOfAnOversizedBlockStopAtTheGasOfTwoBlocks) {
  set_code(Assembly().op({INVALID}));
  add_independent(80);
  chain.config.block_gas_limit = 200'000;
  EXPECT_EQ(execute_on(8).run.size(), 2u);
  EXPECT_EQ(total_runs(), 5 + 3);
}

TEST_F(CountedRuns, APartNeedsOnlyItsOwnTransactionsAndItsResultFitsNoOtherPart) {
  add_independent(3);
  auto pointers = pointers_to(transactions);
  const Part part{.indices = {0, 2}, .begins_block = true};
  PartResult result = run_part(chain.context(), pointers, chain.state, part).value();
  pointers[1] = nullptr;
  EXPECT_TRUE(run_part(chain.context(), pointers, chain.state, *tars::decode<Part>(tars::encode(part))).value() ==
              result);
  EXPECT_TRUE(decode_part_result(part, tars::encode(result)));
  EXPECT_FALSE(decode_part_result({.indices = {0, 1}}, tars::encode(result)));
  EXPECT_FALSE(decode_part_result({.indices = {0}}, tars::encode(result)));
  result.receipts.pop_back();
  EXPECT_FALSE(decode_part_result(part, tars::encode(result)));
}

}  // namespace
}  // namespace hanse::executor
