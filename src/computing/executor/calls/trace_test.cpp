// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/calls/trace.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "computing/executor/chain_fixture.hpp"
#include "computing/tracing/tracers.hpp"
#include "computing/vm/assembler.hpp"

namespace hanse::executor {
namespace {

using vm::Assembly;
using enum vm::Op;

const Address kUser = address(1), kCounter = address(2), kOther = address(3);

// Adds one to its slot 0, writes it to a log and returns it.
Assembly counter() {
  return Assembly()
      .push(0)
      .op({SLOAD})
      .push(1)
      .op({ADD, DUP1})
      .push(0)
      .op({SSTORE, DUP1})
      .push(0)
      .push(0)
      .op({LOG1})
      .return_top();
}

TEST(Trace, ATransactionHasTheReceiptOfItsBlock) {
  Chain chain;
  chain.config.features.bits &=
      ~(1ull << static_cast<int>(Feature::execution_v2));  // so that a wrong nonce has a receipt
  chain.state.put_code(Suite::standard, kCounter, counter().bytes);
  const std::vector<Transaction> transactions = {chain.web3(kUser, kCounter, 0),
                                                 chain.native(kUser, kCounter),
                                                 chain.web3(kUser, std::nullopt, 1, Bytes{0xfe}),
                                                 chain.native(kOther, std::nullopt, vm::deployment_of(Bytes{1, 2})),
                                                 chain.web3(kUser, kCounter, 7),
                                                 chain.web3(kUser, kCounter, 2)};
  const auto block = chain.execute(transactions);
  ASSERT_TRUE(block);
  const BlockContext context = chain.context();
  for (const auto kind : {port::TracerKind::instructions, port::TracerKind::calls, port::TracerKind::prestate}) {
    JsonWriter json;
    tracing::TraceBudget budget(1 << 20, [] { return false; });
    const tracing::RunPlace nowhere;
    const auto tracer = tracing::make_tracer({.tracer = kind}, {json, budget, nowhere});
    Rerun rerun(context, chain.state);
    for (std::size_t i = 0; i < transactions.size(); ++i) {
      const auto again = rerun.run(transactions[i], i % 2 ? tracer.get() : nullptr);
      ASSERT_TRUE(again) << again.error().text;
      Receipt expected = block->receipts[i];  // but for its place
      expected.block_number = 0, expected.transaction_index = 0, expected.cumulative_gas_used = 0,
      expected.first_log_index = 0;
      EXPECT_EQ(receipt_hash(Suite::standard, *again), receipt_hash(Suite::standard, expected)) << i;
    }
  }
}

TEST(Trace, AResumedRunGivesTheSameTracesAsANewOne) {
  Chain chain;
  chain.state.put_code(Suite::standard, kCounter, counter().bytes);
  std::vector<Transaction> transactions;
  for (std::uint64_t nonce = 0; nonce < 8; ++nonce) transactions.push_back(chain.web3(kUser, kCounter, nonce));
  const BlockContext context = chain.context();
  Rerun resumed(context, chain.state);
  for (const std::size_t index : {0, 1, 2, 5, 6, 7}) {
    constexpr std::array kTracers{port::TracerKind::calls, port::TracerKind::instructions, port::TracerKind::prestate};
    const port::TraceOptions options{.tracer = kTracers.at(index % kTracers.size())};
    tracing::TraceBudget budget(1 << 20, [] { return false; });
    const std::string expected = run({context, options, {}, transactions, index}, chain.state, budget).value();
    EXPECT_EQ(run({context, options, {}, transactions, index, nullptr, &resumed}, chain.state, budget).value(),
              expected);
    EXPECT_EQ(resumed.transaction_count(), index + 1);
  }
}

TEST(Trace, AnAccessListIsWhatTheCallTouches) {
  Chain chain;
  chain.state.put_code(Suite::standard, kCounter, counter().bytes);
  chain.state.put_code(Suite::standard, kOther, Assembly().call(kCounter).push(BytesView(kUser)).op({BALANCE}).bytes);
  tracing::TraceBudget budget(1 << 20, [] { return false; });
  const CallRequest request{.from = kUser, .to = kOther};
  const auto result = create_access_list(chain.context(), request, chain.state, budget);
  ASSERT_TRUE(result) << result.error().text;
  ASSERT_EQ(result->list.size(), 1u);  // the sender and the receiver are warm already
  EXPECT_EQ(result->list[0].address, kCounter);
  EXPECT_EQ(result->list[0].slots, std::vector{Hash{}});
  // EIP-2930: an account and a slot cost 100 less each than when they are met cold.
  EXPECT_EQ(result->gas_used + 200, call(chain.context(), request, chain.state)->gas_used);
}

TEST(Trace, AnAccessListOfACallThatFailsSaysWhy) {
  Chain chain;
  chain.state.put_code(Suite::standard, kCounter, Assembly().push(5).op({SLOAD}).revert().bytes);
  tracing::TraceBudget budget(1 << 20, [] { return false; });
  const auto result = create_access_list(chain.context(), {.from = kUser, .to = kCounter}, chain.state, budget);
  ASSERT_TRUE(result);
  EXPECT_EQ(result->error, "execution reverted");
  EXPECT_EQ(result->list.size(), 1u);
}

TEST(Trace, AnAccessListThatNeverSettlesEndsWithTheBudget) {
  Chain chain;
  // Touches the slot that its gas names: each list makes it another one.
  chain.state.put_code(Suite::standard, kCounter, Assembly().op({GAS, SLOAD}).bytes);
  tracing::TraceBudget budget(10'000, [] { return false; });
  const auto result = create_access_list(chain.context(), {.from = kUser, .to = kCounter}, chain.state, budget);
  ASSERT_FALSE(result);
  EXPECT_EQ(result.error().code, Code::too_large);
}

}  // namespace
}  // namespace hanse::executor
