// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A developer's chain as a test framework uses it, mostly without its strand.
#include "node/development/development.hpp"

#include <gtest/gtest.h>

#include <future>
#include <set>

#include "base/hex.hpp"
#include "codec/abi.hpp"
#include "computing/vm/assembler.hpp"

namespace hanse::node {
namespace {

KeyPair key_of(std::uint8_t name) {
  SecretKey secret;
  secret.bytes[31] = name;
  return *KeyPair::from_secret(Suite::standard, secret);
}
Address address(std::uint8_t name) { return Address::of(Bytes(20, name)); }

struct DevelopmentTest : testing::Test {
  DevelopmentTest() { open({.accounts = {key_of(2)}}); }

  void open(DevelopmentPlan plan) {
    Genesis genesis{.timestamp_ms = 1'700'000'000'000};
    genesis.config.features = Features::newest();
    genesis.config.sealers.push_back({key_of(1).public_key, 1});
    genesis.balances[sender] = U256(1'000'000);
    chain = *DevelopmentChain::open({.key = key_of(1), .genesis = genesis, .history_blocks = ledger::kWholeHistory},
                                    "node0", std::move(plan), threads, metrics, Log());
  }

  port::UnsignedTransaction pay(const Address& from, std::uint64_t value) const {
    Transaction tx{.type = 2, .sender = from, .to = address(0x77), .value = U256(value), .gas_limit = 100'000};
    return {tx, {}};
  }
  template <class Request>
  typename Request::Reply ask(Request request) const {
    std::promise<Result<typename Request::Reply>> answer;
    chain->read([&](NodeService& service) {
      service.handle(request, [&](auto reply) { answer.set_value(std::move(reply)); });
    });
    return answer.get_future().get().value();
  }
  BlockNumber number() const { return ask(port::GetHead{}).number; }
  U256 balance(const Address& of, port::BlockRef at = {}) const { return ask(port::GetAccount{of, at}).balance; }
  TimeMs time_ms() const { return ask(port::GetHead{}).timestamp_ms; }

  Threads threads;
  Registry metrics;
  const Address sender = address_of(Suite::standard, key_of(2).public_key);
  std::unique_ptr<DevelopmentChain> chain;
};

TEST_F(DevelopmentTest, ATransactionIsInABlockWhenItsHashIsAnswered) {
  const auto hash = chain->submit(pay(sender, 5));
  ASSERT_TRUE(hash) << hash.error().text;
  EXPECT_EQ(number(), 1);
  EXPECT_EQ(ask(port::GetTransaction{*hash}).receipt.value().status, 0);
  EXPECT_EQ(balance(address(0x77)), U256(5));
  EXPECT_EQ(chain->submit(pay(address(9), 0)).error().code, Code::refused);
}

TEST_F(DevelopmentTest, TheStateIsWrittenIntoTheLatestBlock) {
  ASSERT_TRUE(chain->mine({.count = 2}));
  ASSERT_TRUE(
      chain->change({.address = address(9), .balance = U256(70), .nonce = 3, .slots = {{Hash{{1}}, Hash{{2}}}}}));
  ASSERT_TRUE(chain->change({.address = address(9), .balance = U256(71)}));
  EXPECT_EQ(number(), 2);
  EXPECT_EQ(balance(address(9)), U256(71));
  EXPECT_EQ(balance(address(9), BlockNumber{1}), U256());
  EXPECT_EQ(ask(port::GetAccount{address(9)}).nonce, 3u);
  EXPECT_EQ(ask(port::GetStorage{address(9), Hash{{1}}}), Hash{{2}});
}

TEST_F(DevelopmentTest, SavedStateRestoresContractRowsAndReplacesBfs) {
  using Names = std::multiset<std::string>;
  const auto write = [&](const Names& tables, std::uint8_t key) {
    std::vector<TableRow> rows;
    for (const std::string& table : tables) rows.push_back({table, Bytes(22, key), Bytes{7}});
    ASSERT_TRUE(chain->change({}, rows));
  };
  const auto save = [&] { return parse_state(as_bytes(chain->dump().value())).value(); };
  write({"liquid", "abi", "function_types", "files", "/tables/t", "method rights"}, 1);
  const SavedState saved = save();
  ASSERT_TRUE(chain->revert(std::nullopt));
  write({"liquid", "files", "/tables/other"}, 2);
  ASSERT_TRUE(chain->load(saved));

  const SavedState restored = save();
  Names tables;
  for (const TableRow& row : restored.rows) {
    tables.insert(row.table);
    EXPECT_EQ(row.value, Bytes{7});
    EXPECT_TRUE(row.table == "liquid" || row.key == Bytes(22, 1)) << row.table;
  }
  EXPECT_EQ(tables, (Names{"liquid", "liquid", "abi", "function_types", "files", "/tables/t"}));
}

TEST_F(DevelopmentTest, AContractSendsWhileItIsImpersonated) {
  ASSERT_TRUE(chain->change({.address = address(9), .balance = U256(70), .code = Bytes{0x00}}));
  chain->impersonate(address(9), true);
  const auto hash = chain->submit(pay(address(9), 7));
  ASSERT_TRUE(hash) << hash.error().text;
  const auto view = ask(port::GetTransaction{*hash});
  EXPECT_EQ(view.transaction.sender, address(9));
  EXPECT_EQ(view.receipt.value().status, 0) << view.receipt->message;
  chain->impersonate(address(9), false);
  EXPECT_FALSE(chain->submit(pay(address(9), 7)));
}

TEST_F(DevelopmentTest, WhatWaitsStandsInOneBlock) {
  ASSERT_TRUE(chain->set_automatic(false));
  const auto first = chain->submit(pay(sender, 1)), second = chain->submit(pay(sender, 2)),
             third = chain->submit(pay(sender, 3));
  ASSERT_TRUE(first && second && third);
  EXPECT_EQ(number(), 0);
  EXPECT_TRUE(chain->drop(*third));
  EXPECT_FALSE(chain->drop(*third));
  const auto pool = chain->pool({.with_transactions = true});
  ASSERT_TRUE(pool && pool->pending.size() == 2);
  EXPECT_EQ(pool->pending[1].hash, *second);
  EXPECT_EQ(chain->pool({.sender = address(1)})->pending_count, 0u);
  EXPECT_EQ(*chain->mine({}), 1);
  EXPECT_EQ(balance(address(0x77)), U256(3));
  EXPECT_EQ(chain->pending_count(), 0u);
}

TEST_F(DevelopmentTest, IndexersBeginWithTheGenesisInWhichNothingRan) {
  EXPECT_EQ(ask(port::TraceBlock{BlockNumber{0}}), "[]");
}

TEST_F(DevelopmentTest, SubscribersHearWhatThePoolTook) {
  const std::uint64_t place = ask(port::WaitTransactions{}).place;
  const auto hash = chain->submit(pay(sender, 1));
  ASSERT_TRUE(hash);
  EXPECT_EQ(ask(port::WaitTransactions{.after = place}).hashes, std::vector{*hash});
}

// Nobody else keeps the time for them: the host of this chain is stopped.
TEST_F(DevelopmentTest, SubscribersAreAnsweredWhenNothingComesInTime) {
  std::promise<Result<std::vector<Hash>>> blocks;
  std::promise<Result<port::WaitTransactions::Reply>> transactions;
  Development development(std::move(chain), threads, Log(), 0);
  development.handle(port::WaitBlocks{.above = 0, .timeout_ms = 10}, [&](auto reply) { blocks.set_value(reply); });
  development.handle(port::WaitTransactions{.after = 0, .timeout_ms = 20},
                     [&](auto reply) { transactions.set_value(reply); });
  const auto in_time = std::chrono::seconds(10);
  EXPECT_EQ(blocks.get_future().wait_for(in_time), std::future_status::ready);
  EXPECT_EQ(transactions.get_future().wait_for(in_time), std::future_status::ready);
}

// Frameworks do so before each test: the same transaction, with the same hash, runs once more.
TEST_F(DevelopmentTest, EverythingIsAsItWasAfterTheWayBack) {
  ASSERT_TRUE(chain->mine({}));
  const TimeMs then = time_ms();
  const std::uint64_t outer = chain->take_snapshot(), inner = chain->take_snapshot();
  const auto hash = chain->submit(pay(sender, 5));
  ASSERT_TRUE(hash && chain->change({.address = sender, .balance = U256()}) &&
              chain->set_time({.advance_s = 1'000'000}));
  ASSERT_TRUE(*chain->revert(outer));
  EXPECT_FALSE(*chain->revert(inner));
  EXPECT_FALSE(*chain->revert(outer));
  EXPECT_EQ(number(), 1);
  EXPECT_EQ(balance(sender), U256(1'000'000));
  EXPECT_EQ(*chain->submit(pay(sender, 5)), *hash);
  EXPECT_EQ(number(), 2);
  EXPECT_LT(time_ms(), then + 900'000'000);
  ASSERT_TRUE(*chain->revert({}));
  EXPECT_EQ(number(), 0);
}

TEST_F(DevelopmentTest, TheClockIsTheDevelopers) {
  ASSERT_TRUE(chain->mine({}));
  const auto now_s = static_cast<std::uint64_t>(time_ms() / 1000);
  ASSERT_TRUE(chain->set_time({.next_block_s = now_s + 5'000}) && chain->mine({.count = 3, .interval_s = 60}));
  EXPECT_EQ(time_ms(), static_cast<TimeMs>(now_s + 5'120) * 1000);
  ASSERT_TRUE(chain->set_time({.advance_s = 1'000}) && chain->mine({}));
  EXPECT_GE(time_ms(), static_cast<TimeMs>(now_s + 6'120) * 1000);
  EXPECT_FALSE(chain->set_time({.next_block_s = now_s}));
  EXPECT_FALSE(chain->mine({.count = 1'000'000}));
}

// Tests that choose a time do so for the transaction that they send next, and ask for its gas first.
TEST_F(DevelopmentTest, WhatRunsNextSeesTheTimeThatWasChosen) {
  const Bytes teller = vm::Assembly().op({vm::TIMESTAMP}).return_top().bytes;
  ASSERT_TRUE(chain->change({.address = address(9), .code = teller}) && chain->mine({}));
  const auto now_s = static_cast<std::uint64_t>(time_ms() / 1000);
  ASSERT_TRUE(chain->set_time({.spacing_s = 700}));
  Development development(std::move(chain), threads, Log(), 0);
  const auto told = [&] {
    std::promise<U256> answer;
    development.handle(port::CallContract{.to = address(9), .in_next_block = true},
                       [&](auto reply) { answer.set_value(U256::from_be(reply.value().output)); });
    return answer.get_future().get();
  };
  EXPECT_EQ(told(), U256(now_s + 700));
  development.handle(port::SetTime{.next_block_s = now_s + 5'000}, [](auto) {});
  EXPECT_EQ(told(), U256(now_s + 5'000));
}

// As a token with votes needs more for its first checkpoint of a second.
TEST_F(DevelopmentTest, TheGasIsEnoughInALaterSecond) {
  const Bytes keeper = vm::Assembly().op({vm::TIMESTAMP}).push(0).op({vm::SSTORE}).bytes;
  ASSERT_TRUE(chain->change({.address = address(9), .code = keeper}));
  port::UnsignedTransaction keep = pay(sender, 0);
  keep.fields.to = address(9);
  ASSERT_TRUE(chain->submit(keep));
  port::CallContract call{.from = sender, .to = address(9), .in_next_block = true};
  const auto needed = [&] {
    return std::pair(ask(port::EstimateGas{call}), ask(port::CreateAccessList{call}).gas_used);
  };
  const auto next = needed();
  call.block.timestamp_s = static_cast<std::uint64_t>(time_ms() / 1000) + 10;
  EXPECT_EQ(next, needed());
}

// A contract that says "x" by console.log and reverts.
Bytes speaker() {
  Bytes data = *from_hex("41304fac");
  append(data, abi::encode({"x"}));
  data.resize(std::size_t{4} * 32);
  vm::Assembly code;
  for (std::size_t at = 0; at < data.size(); at += 32)
    code.push(BytesView(data).subspan(at, 32)).push(at).op({vm::MSTORE});
  code.push(0).push(0).push(data.size()).push(0).push(*from_hex("636f6e736f6c652e6c6f67"));
  return code.op({vm::GAS, vm::STATICCALL}).revert().bytes;
}

TEST_F(DevelopmentTest, TheDeveloperIsToldOfWhatRuns) {
  std::vector<RunReport> told;
  open({.accounts = {key_of(2)}, .watcher = [&](const RunReport& run) { told.push_back(run); }});
  const auto hash = chain->submit(pay(sender, 5));
  ASSERT_TRUE(hash);
  ASSERT_EQ(told.size(), 1u);
  EXPECT_EQ(told[0].transaction, *hash);
  EXPECT_EQ(told[0].block, 1);
  EXPECT_EQ(told[0].to, address(0x77));
  EXPECT_TRUE(told[0].succeeded);

  const Address contract = address(9);
  ASSERT_TRUE(chain->change({.address = contract, .code = speaker()}));
  port::UnsignedTransaction call = pay(sender, 0);
  call.fields.to = contract;
  ASSERT_TRUE(chain->submit(call));
  ASSERT_EQ(told.size(), 2u);
  EXPECT_EQ(told[1].console, std::vector<std::string>{"x"});
  EXPECT_FALSE(told[1].succeeded);
  EXPECT_EQ(told[1].message, "reverted");

  ask(port::CallContract{.from = sender, .to = contract});
  ASSERT_EQ(told.size(), 3u);
  EXPECT_FALSE(told[2].transaction);
  EXPECT_EQ(told[2].console, std::vector<std::string>{"x"});
  chain->set_reports(false);
  ask(port::CallContract{.from = sender, .to = contract});
  EXPECT_EQ(told.size(), 3u);
}

TEST_F(DevelopmentTest, TheStateGoesToAnotherChain) {
  const Bytes code{0x60, 0x01};
  ASSERT_TRUE(chain->change(
      {.address = address(9), .balance = U256(70), .nonce = 3, .code = code, .slots = {{Hash{{1}}, Hash{{2}}}}}));
  const auto text = chain->dump();
  ASSERT_TRUE(text) << text.error().text;
  auto state = parse_state(gzipped(as_bytes(*text)));
  ASSERT_TRUE(state) << state.error().text;
  open({.accounts = {key_of(2)}, .state = std::move(*state)});
  const auto account = ask(port::GetAccount{address(9)});
  EXPECT_EQ(account.balance, U256(70));
  EXPECT_EQ(account.nonce, 3u);
  EXPECT_EQ(account.code, code);
  EXPECT_EQ(ask(port::GetStorage{address(9), Hash{{1}}}), Hash{{2}});
  EXPECT_EQ(balance(sender), U256(1'000'000));

  ASSERT_TRUE(chain->load({.accounts = {{.address = address(9), .balance = U256(1), .nonce = 1}}}));
  EXPECT_EQ(ask(port::GetAccount{address(9)}).nonce, 3u);  // one that is used stays used
  EXPECT_EQ(balance(address(9)), U256(1));
}

// Returns PREVRANDAO.
TEST_F(DevelopmentTest, TheNextBlockIsAsItsDeveloperWants) {
  const Hash chosen{{7}};
  ASSERT_TRUE(chain->change({.address = address(9), .code = from_hex("445f5260205ff3").value()}));
  const auto set = chain->set_next_block({.prevrandao = chosen, .gas_limit = 30'000'000, .web3_chain_id = 31'337});
  ASSERT_TRUE(set) << set.error().text;
  ASSERT_TRUE(chain->mine({}));
  const auto seen = [&] { return ask(port::CallContract{.to = address(9)}).output; };
  EXPECT_EQ(seen(), to_bytes(chosen));
  EXPECT_EQ(ask(port::GetBlock{}).prevrandao, chosen);
  EXPECT_EQ(ask(port::GetGroupInfo{}).config.block_gas_limit, 30'000'000u);
  EXPECT_EQ(ask(port::GetGroupInfo{}).config.web3_chain_id, 31'337u);
  ASSERT_TRUE(chain->set_next_block({.gas_limit = 2'000'000'000}));
  EXPECT_EQ(ask(port::GetGroupInfo{}).config.tx_gas_limit, 2'000'000'000u);
  ASSERT_TRUE(chain->submit(pay(sender, 5)));
  EXPECT_NE(seen(), to_bytes(chosen));
  EXPECT_EQ(ask(port::GetBlock{}).prevrandao, std::nullopt);
  EXPECT_FALSE(chain->set_next_block({.gas_limit = 1}));
}

TEST_F(DevelopmentTest, BlocksKeepTheirDistance) {
  ASSERT_TRUE(chain->mine({}) && chain->set_time({.spacing_s = 12}));
  const TimeMs before = time_ms();
  ASSERT_TRUE(chain->mine({.count = 3}));
  EXPECT_EQ(time_ms(), before + 36'000);
}

}  // namespace
}  // namespace hanse::node
