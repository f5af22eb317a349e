// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A governed group from its genesis on: blocks of votes, and what becomes of the configuration.
#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "computing/executor/chain_fixture.hpp"
#include "computing/precompiled/governance/members.hpp"
#include "protocol/status.hpp"
#include "storage/ledger/genesis_block.hpp"

namespace hanse::executor {
namespace {

const Address kAnn = address(1), kBen = address(2), kCarl = address(3), kStranger = address(4);

struct Governance : testing::Test, Chain {
  Governance() {
    Genesis genesis{.config = config};
    genesis.config.features.set(Feature::governance);
    for (const Address& account : {kAnn, kBen, kCarl}) genesis.committee.governors.push_back({account, 1});
    const auto read = Genesis::parse(genesis.to_text());
    EXPECT_TRUE(read) << read.error().text;
    const auto block = ledger::make_genesis_block(*read);
    config = block.config;
    state.apply(block.diff);
  }
  Transaction to_committee(const Address& from, std::string_view signature,
                           std::initializer_list<abi::Value> arguments) {
    Bytes input = to_bytes(BytesView(hash_of(config.suite, as_bytes(signature))).first(4));
    hanse::append(input, abi::encode(arguments));
    return native(from, kCommitteeManager, std::move(input));
  }
  Transaction propose(const Address& from, std::string_view value) {
    return to_committee(from, "createSetSysConfigProposal(string,string,uint256)",
                        {"tx_count_limit", value, U256(1000)});
  }
  Transaction vote(const Address& from, std::uint64_t id) {
    return to_committee(from, "voteProposal(uint256,bool)", {U256(id), U256(1)});
  }
};

TEST_F(Governance, VotesOfOneBlockChangeTheNextConfiguration) {
  const auto block = append({propose(kAnn, "7"), vote(kStranger, 1), vote(kBen, 1), vote(kCarl, 1)});
  EXPECT_EQ(block.receipts[0].status, 0) << block.receipts[0].message;
  EXPECT_EQ(block.receipts[0].output, to_bytes(U256(1).to_be()));
  EXPECT_EQ(block.receipts[1].status, number_of(TransactionStatus::revert_instruction));
  EXPECT_NE(block.receipts[1].message.find("not a governor"), std::string::npos) << block.receipts[1].message;
  EXPECT_EQ(block.receipts[2].logs.size(), 1u);
  EXPECT_NE(block.receipts[3].message.find("proposal 1 is no longer open (status: passed)"), std::string::npos)
      << block.receipts[3].message;
  ASSERT_TRUE(block.next_config);
  EXPECT_EQ(config.tx_count_limit, 7u);
}

TEST_F(Governance, OnlyTheVotesOfGovernorsAreFree) {
  config.gas_price = 1;
  const auto block = append({propose(kAnn, "7"), vote(kStranger, 1), native(kAnn, kBen), vote(kBen, 1)});
  EXPECT_EQ(block.run, (std::vector<std::uint32_t>{0, 3}));
  EXPECT_EQ(config.tx_count_limit, 7u);
}

TEST_F(Governance, VotesCostGasUnderRulesV1) {
  config.gas_price = 1;
  config.features.bits &= ~(1ull << static_cast<int>(Feature::execution_v2));
  EXPECT_EQ(append({propose(kAnn, "7")}).receipts.at(0).status, number_of(TransactionStatus::not_enough_cash));
}

TEST_F(Governance, SkipsASenderThatWasFrozenInTheSameBlock) {
  Transaction freeze = to_committee(kAnn, "setAccountStatus(address,uint8)", {U256::from_be(kStranger), U256(1)});
  freeze.to = built_in(0x10003);
  const auto block = append({web3(kStranger, kAnn, 0), freeze, web3(kStranger, kAnn, 1), native(kStranger, kAnn)});
  EXPECT_EQ(block.skipped, (decltype(block.skipped){{2, Code::sender_frozen}, {3, Code::sender_frozen}}));
  EXPECT_EQ(state.account(kStranger).nonce, 1u);
}

TEST_F(Governance, VotesOfSeveralBlocksAddUp) {
  append({propose(kAnn, "7")});
  EXPECT_FALSE(append({propose(kBen, "8")}).next_config) << "one about the same is open";
  EXPECT_TRUE(append({vote(kCarl, 1)}).next_config);
  EXPECT_EQ(config.tx_count_limit, 7u);
}

// Parts of a block that run side by side give what one after the other does.
TEST_F(Governance, VotesAmongOtherTransactionsCountAlikeOnManyThreads) {
  std::vector<Transaction> transactions;
  transactions.reserve(400);
  for (std::uint32_t i = 0; i < 400; ++i) transactions.push_back(native(address(100 + i), address(1000 + i)));
  transactions[50] = propose(kAnn, "7");
  transactions[150] = vote(kStranger, 1);
  transactions[250] = vote(kBen, 1);
  transactions[350] = vote(kCarl, 1);
  const auto serial = execute(transactions);
  ParallelExecution parallel{.threads = 4, .for_each = [](std::size_t count, const auto& each) {
                               for (std::size_t i = count; i-- > 0;) each(i);
                             }};
  const auto spread = execute(transactions, &parallel);
  ASSERT_TRUE(serial && spread);
  EXPECT_GT(spread->parts, 1u);
  EXPECT_EQ(serial->header_hash, spread->header_hash);
  ASSERT_TRUE(spread->next_config);
  EXPECT_EQ(spread->next_config->tx_count_limit, 7u);
}

// It ends with its last block whoever sends something in it, and whether or not the block changes anything else.
TEST_F(Governance, ASuspensionEndsAlikeOnManyThreads) {
  const NodeId node = config.sealers.front().node;
  ASSERT_EQ(precompiled::suspend(config, node, 1, {2}), precompiled::MemberRefusal::none);
  EXPECT_FALSE(append({native(kAnn, kBen)}).next_config);
  std::vector<Transaction> transactions;
  transactions.reserve(400);
  for (std::uint32_t i = 0; i < 400; ++i) transactions.push_back(native(address(100 + i), address(1000 + i)));
  ParallelExecution parallel{.threads = 4, .for_each = [](std::size_t count, const auto& each) {
                               for (std::size_t i = count; i-- > 0;) each(i);
                             }};
  const auto serial = execute(transactions), spread = execute(transactions, &parallel);
  ASSERT_TRUE(serial && spread && serial->next_config);
  EXPECT_GT(spread->parts, 1u);
  EXPECT_EQ(serial->header_hash, spread->header_hash);
  EXPECT_TRUE(is_sealer(*serial->next_config, node));
  EXPECT_EQ(serial->next_config->epoch, config.epoch + 1);
}

}  // namespace
}  // namespace hanse::executor
