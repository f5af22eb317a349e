// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/calls/simulate.hpp"

#include <gtest/gtest.h>

#include "computing/executor/chain_fixture.hpp"
#include "computing/vm/assembler.hpp"
#include "protocol/status.hpp"

namespace hanse::executor {
namespace {

using port::Simulate;
using vm::Assembly;
using enum vm::Op;

const Address kUser = address(1), kCounter = address(2), kOther = address(3);

struct Simulations : testing::Test, Chain {
  Simulations() {
    // Adds one to its slot 0 and returns it.
    state.put_code(Suite::standard, kCounter,
                   Assembly().push(0).op({SLOAD}).push(1).op({ADD, DUP1}).push(0).op({SSTORE}).return_top().bytes);
  }
  Simulate::Reply run(const Simulate& request) {
    tracing::TraceBudget budget(1 << 20, [] { return false; });
    const BlockContext base = context();
    auto reply = simulate(base, state, request, budget);
    EXPECT_TRUE(reply) << reply.error().text;
    return reply.value_or(Simulate::Reply{});
  }
  static Simulate::Call to(const Address& contract, std::uint64_t value = 0) {
    return {{.from = kUser, .to = contract, .value = U256(value)}, {}, {}};
  }
  static std::uint64_t number_in(const Receipt& receipt) { return U256::from_be(receipt.output).limbs[0]; }
};

TEST_F(Simulations, EachCallFindsWhatThoseBeforeItDid) {
  const auto reply = run({.blocks = {{{}, {}, {to(kCounter), to(kCounter)}}, {{.number = 5}, {}, {to(kCounter)}}}});
  ASSERT_EQ(reply.blocks.size(), 4u);  // two are empty
  EXPECT_EQ(number_in(reply.blocks[0].receipts[1]), 2u);
  EXPECT_EQ(number_in(reply.blocks[3].receipts[0]), 3u);
  EXPECT_EQ(reply.blocks[3].block.header.number, 5);
  EXPECT_EQ(reply.blocks[3].block.header.parent_hash, reply.blocks[2].block.hash);
  EXPECT_EQ(reply.blocks[3].block.transactions[0].nonce, 2u);
  EXPECT_TRUE(state.slot(kCounter, 0).is_zero());
}

TEST_F(Simulations, AccountsMayBeOverriddenBeforeEachBlock) {
  const auto nine = U256(9).to_be();
  const auto reply = run({.blocks = {{{}, {}, {to(kCounter)}},
                                     {{}, {{.address = kCounter, .slots = {{Hash(), nine}}}}, {to(kCounter)}},
                                     {{}, {}, {to(kCounter)}}}});
  ASSERT_EQ(reply.blocks.size(), 3u);
  EXPECT_EQ(number_in(reply.blocks[1].receipts[0]), 10u);
  EXPECT_EQ(number_in(reply.blocks[2].receipts[0]), 11u);
}

TEST_F(Simulations, ValueThatMovesIsALogUnlessItMovesBack) {
  state.put_code(Suite::standard, kOther, Assembly().revert().bytes);
  const std::vector<port::AccountOverride> rich = {{.address = kUser, .balance = U256(9)}};
  const auto reply = run({.blocks = {{{}, rich, {to(address(7), 5), to(kOther, 1)}}}, .with_transfers = true});
  ASSERT_EQ(reply.blocks.size(), 1u);
  const auto& receipts = reply.blocks[0].receipts;
  ASSERT_EQ(receipts[0].logs.size(), 1u);
  EXPECT_EQ(receipts[0].logs[0].data, to_bytes(U256(5).to_be()));
  EXPECT_EQ(receipts[1].status, number_of(TransactionStatus::revert_instruction));
  EXPECT_TRUE(receipts[1].logs.empty());
}

TEST_F(Simulations, WhatCannotBeSentIsRefusedWithItsCode) {
  const auto refusal = [&](Simulate request) { return run(request).refused; };
  Simulate::Call late = to(kCounter), greedy = to(kCounter);
  late.nonce = 3;
  greedy.call.gas_limit = config.block_gas_limit + 1;
  EXPECT_EQ(refusal({.blocks = {{{}, {}, {late}}}}), 0);
  EXPECT_EQ(refusal({.blocks = {{{}, {}, {late}}}, .validates = true}), -38011);
  EXPECT_EQ(refusal({.blocks = {{{.base_fee = 7}, {}, {to(kCounter)}}}, .validates = true}), -38012);
  EXPECT_EQ(refusal({.blocks = {{{}, {}, {to(kCounter, 1)}}}}), -38014);
  EXPECT_EQ(refusal({.blocks = {{{}, {}, {greedy}}}}), -38015);
  EXPECT_EQ(refusal({.blocks = {{{.number = 1}, {}, {}}}}), -38020);
  EXPECT_EQ(refusal({.blocks = {{{.timestamp_s = 5}, {}, {}}}}), -38021);
  EXPECT_EQ(refusal({.blocks = {{{.number = 300}, {}, {}}}}), -38026);
}

}  // namespace
}  // namespace hanse::executor
