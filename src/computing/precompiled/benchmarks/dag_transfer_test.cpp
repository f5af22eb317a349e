// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/contract_fixture.hpp"

namespace hanse::precompiled {
namespace {

const Address kDagTransfer = built_in(0x100c);

struct DagTransfer : ContractFixture {
  vm::Outcome ask(std::string_view signature, Arguments arguments) {
    return ContractFixture::ask(kDagTransfer, signature, arguments);
  }
  std::int64_t code(std::string_view signature, Arguments arguments) {
    return ContractFixture::code(kDagTransfer, signature, arguments);
  }
  std::string balance(std::string_view user) {
    const vm::Outcome outcome = ask("userBalance(string)", {user});
    const BytesView output = outcome.output;
    if (output.size() != 64) return "no answer";
    return U256::from_be(output.first(32)).is_zero() ? U256::from_be(output.last(32)).to_decimal() : "none";
  }
};

constexpr std::string_view kAdd = "userAdd(string,uint256)", kSave = "userSave(string,uint256)",
                           kDraw = "userDraw(string,uint256)", kTransfer = "userTransfer(string,string,uint256)";
const U256 kMost = U256::from_be(Bytes(32, 0xff));

TEST_P(DagTransfer, BalancesMove) {
  EXPECT_EQ(code(kAdd, {"ann", U256(100)}), 0);
  EXPECT_EQ(code(kSave, {"bob", U256(5)}), 0);
  EXPECT_EQ(code(kTransfer, {"ann", "bob", U256(30)}), 0);
  EXPECT_EQ(code(kTransfer, {"ann", "a name that is longer than a word of the encoding", U256(1)}), 0);
  EXPECT_EQ(code(kDraw, {"bob", U256(15)}), 0);
  EXPECT_EQ(code(kTransfer, {"bob", "bob", U256(1000)}), 0) << "nothing moves";
  EXPECT_EQ(balance("ann"), "69");
  EXPECT_EQ(balance("bob"), "20");
  EXPECT_EQ(balance("a name that is longer than a word of the encoding"), "1");
}

TEST_P(DagTransfer, RefusalsHaveTheOriginalsNumbers) {
  ASSERT_EQ(code(kAdd, {"ann", U256(10)}), 0);
  ASSERT_EQ(code(kAdd, {"max", kMost}), 0);
  EXPECT_EQ(code(kAdd, {"", U256(1)}), -51400);
  EXPECT_EQ(code(kAdd, {std::string(256, 'a'), U256(1)}), -51400);
  EXPECT_EQ(code(kSave, {"ann", U256(0)}), -51401);
  EXPECT_EQ(code(kDraw, {"eve", U256(1)}), -51402);
  EXPECT_EQ(code(kTransfer, {"eve", "ann", U256(1)}), -51402);
  EXPECT_EQ(code(kAdd, {"ann", U256(1)}), -51403);
  EXPECT_EQ(code(kTransfer, {"ann", "bob", U256(11)}), -51404);
  EXPECT_EQ(code(kSave, {"max", U256(1)}), -51405);
  EXPECT_EQ(code(kTransfer, {"ann", "max", U256(1)}), -51405);
  EXPECT_EQ(balance("ann"), "10");
  EXPECT_EQ(balance("eve"), "none");
}

TEST_P(DagTransfer, WhatIsNoCallOfItIsReverted) {
  EXPECT_EQ(ask("userGone(string)", {"ann"}).ending, vm::Ending::reverted);
  const Bytes cut = to_bytes(BytesView(call_of(suite, kAdd, {"ann", U256(1)})).first(40));
  EXPECT_EQ(start(message(kDagTransfer, cut))->ending, vm::Ending::reverted);
  EXPECT_EQ(start(message(kDagTransfer, {}))->ending, vm::Ending::reverted);
  const Bytes good = call_of(suite, kAdd, {"ann", U256(1)});
  EXPECT_EQ(start(message(kDagTransfer, good, 1))->ending, vm::Ending::reverted) << "it takes no coins";
  vm::Message poor = message(kDagTransfer, good);
  poor.gas_limit = 25'000;
  EXPECT_EQ(start(poor)->ending, vm::Ending::halted);
  EXPECT_EQ(balance("ann"), "none");
}

TEST_P(DagTransfer, CallsThatNameOneUserMeet) {
  Transaction tx;
  const auto met = [&](std::string_view signature, std::initializer_list<abi::Value> arguments) {
    tx.to = kDagTransfer;
    tx.input = call_of(suite, signature, arguments);
    return *conflict_keys(suite, tx);
  };
  const auto one = met(kTransfer, {"ann", "bob", U256(1)}), other = met(kSave, {"bob", U256(1)});
  ASSERT_EQ(one.size(), 2u);
  EXPECT_EQ(other, std::vector{one[1]});
  EXPECT_NE(one[0], one[1]);
  EXPECT_TRUE(met("userGone(string)", {"ann"}).empty());
  tx.to = built_in(1);
  EXPECT_FALSE(conflict_keys(suite, tx));
}

INSTANTIATE_TEST_SUITE_P(Both, DagTransfer, testing::Values(Suite::standard, Suite::sm));

}  // namespace
}  // namespace hanse::precompiled
