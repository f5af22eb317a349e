// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/governance/committee_fixture.hpp"
#include "computing/precompiled/governance/committee_record.hpp"

namespace hanse::precompiled {
namespace {

struct Coins : CommitteeVotes {
  const Address holder = vm::address(0x7777), payee = vm::address(0x7778);

  Coins() { config.settings = {{"feature_balance_precompiled", "1"}}; }
  bool succeeds(const Address& from, std::string_view signature, Arguments arguments) {
    caller = from;
    return call(built_in(0x1011), signature, arguments).ending == vm::Ending::success;
  }
  bool mints(const Address& from, const U256& amount = 10) {
    return succeeds(from, "addBalance(address,uint256)", {word(holder), amount});
  }
  std::uint64_t coins_of(const Address& account) {
    return ask_number(built_in(0x1011), "getBalance(address)", {word(account)});
  }
  std::uint64_t propose_mint(const std::string& amount) {
    const ProposedChange change{.type = ProposalType::mint, .account = holder, .value = amount};
    const std::vector<abi::Value> changes{abi::Tail{abi::encode(members_of(change))}};
    return propose(0, "createProposal((uint8,address,address,string,string,uint32,uint8,bool)[],uint256)",
                   {abi::list(changes), U256(kBlocks)});
  }
};

TEST_P(Coins, AGovernorCreatesMovesAndDestroysThem) {
  EXPECT_TRUE(mints(governor(0)));
  EXPECT_TRUE(succeeds(governor(1), "transfer(address,address,uint256)", {word(holder), word(payee), U256(3)}));
  EXPECT_TRUE(succeeds(governor(1), "subBalance(address,uint256)", {word(holder), U256(2)}));
  EXPECT_FALSE(succeeds(governor(1), "subBalance(address,uint256)", {word(holder), U256(6)}));
  EXPECT_FALSE(mints(governor(0), U256::from_be(Bytes(32, 0xff))));
  EXPECT_EQ(coins_of(holder), 5u);
  EXPECT_EQ(coins_of(payee), 3u);
}

TEST_P(Coins, OnlyGovernorsChangeTheCallers) {
  EXPECT_FALSE(mints(payee));
  EXPECT_TRUE(succeeds(governor(0), "registerCaller(address)", {word(payee)}));
  EXPECT_FALSE(succeeds(governor(0), "registerCaller(address)", {word(payee)}));
  EXPECT_TRUE(mints(payee));
  EXPECT_FALSE(succeeds(payee, "registerCaller(address)", {word(holder)}));
  for (const Address& account : {payee, governor(0), governor(1), governor(2)}) {
    EXPECT_TRUE(succeeds(governor(0), "unregisterCaller(address)", {word(account)}));
    EXPECT_FALSE(mints(account));
  }
  EXPECT_FALSE(succeeds(governor(0), "unregisterCaller(address)", {word(governor(3))}));
  EXPECT_EQ(call(built_in(0x1011), "listCaller()", {}).output, abi::encode({U256(32), U256(1), word(governor(3))}));
}

TEST_P(Coins, AGovernorThatLeftIsNoCaller) {
  ASSERT_TRUE(succeeds(governor(0), "registerCaller(address)", {word(payee)}));
  const std::uint64_t id = propose(0, kUpdateGovernor, {word(governor(3)), U256(0), U256(kBlocks)});
  vote(1, id);
  vote(2, id);
  EXPECT_FALSE(mints(governor(3)));
}

TEST_P(Coins, TwoThirdsOfTheCommitteeMintThem) {
  govern({1, 1, 1, 1, 1});
  for (const char* amount : {"", "0", "-1", "0x10"}) EXPECT_EQ(propose_mint(amount), 0u) << amount;
  const std::uint64_t id = propose_mint("25");
  vote(1, id);
  vote(2, id);
  EXPECT_EQ(coins_of(holder), 0u);
  vote(3, id);
  EXPECT_EQ(coins_of(holder), 25u);
}

TEST_P(Coins, CannotBeCreatedUnderRulesV1) {
  config.features.bits &= ~(1ull << static_cast<int>(Feature::execution_v2));
  EXPECT_FALSE(mints(governor(0)));
  EXPECT_EQ(propose_mint("25"), 0u);
  EXPECT_EQ(refusal, "unknown proposal type 102");
}

INSTANTIATE_TEST_SUITE_P(Suites, Coins, testing::Values(Suite::standard, Suite::sm));

}  // namespace
}  // namespace hanse::precompiled
