// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/executor/coins/replay_coins.hpp"

#include <gtest/gtest.h>

#include "base/prng.hpp"
#include "codec/abi.hpp"
#include "codec/tars.hpp"
#include "computing/executor/chain_fixture.hpp"
#include "computing/executor/coins/direct_coins.hpp"
#include "computing/executor/token.hpp"
#include "computing/vm/wasm_fixture.hpp"
#include "protocol/committee.hpp"

namespace hanse::executor {
namespace {

using Movements = std::vector<CoinMovement>;

struct CoinChain : Chain {
  void fund(const Address& account, const U256& balance) { state.put(account, {balance}); }

  std::map<Address, U256> balances_of(const std::map<Address, U256>& accounts) const {
    std::map<Address, U256> balances;
    for (const auto& [account, ignored] : accounts) balances[account] = state.account(account).balance;
    return balances;
  }

  // Appends a block, and returns its movements. They must be the same without execution, wherever that is possible.
  Movements replay(const std::vector<Transaction>& transactions) {
    last = execute(transactions).value();
    std::vector<Transaction> ran;
    ran.reserve(last.run.size());
    for (const std::uint32_t place : last.run) ran.push_back(transactions[place]);
    const BlockCoins coins = replay_coins(context(), state, ran, last.receipts).value();
    EXPECT_EQ(coins.gap, "");
    const auto direct = direct_coins(context(), state, ran, last.receipts).value();
    is_direct = direct.has_value();
    if (direct) EXPECT_EQ(direct->movements, coins.movements);
    append(transactions);
    return coins.movements;
  }

  Transaction call(const Address& to, std::string_view signature, std::initializer_list<abi::Value> arguments) {
    Bytes input = to_bytes(BytesView(keccak256(as_bytes(signature))).first(4));
    hanse::append(input, abi::encode(arguments));
    return native(address(0), to, std::move(input));
  }

  ExecutedBlock last;
  bool is_direct = false;  // The last block needed no execution.
};

constexpr std::uint32_t kSenderCount = 3, kAccountCount = 10;

// Pays, delegates and creates, and then stops, fails or destroys itself. The gas of each call bounds the recursion.
vm::Assembly random_payer(Prng& random, int depth = 0) {
  using namespace vm;
  const auto account = [&] { return executor::address(static_cast<std::uint32_t>(random.below(kAccountCount))); };
  Assembly code;
  for (auto steps = random.below(4); steps > 0; --steps) {
    if (depth < 2 && random.chance(1, 4)) {
      const Bytes init =
          random.chance(1, 2) ? random_payer(random, depth + 1).bytes : deployment_of(random_payer(random, 2).bytes);
      for (std::size_t at = 0; at < init.size(); at += Hash::kSize) {
        Hash word;
        std::ranges::copy(BytesView(init).subspan(at, std::min(Hash::kSize, init.size() - at)), word.bytes.begin());
        code.push(BytesView(word)).push(at).op({MSTORE});
      }
      code.push(init.size()).push(0).push(random.below(30)).op({CREATE});
      code.push(0).push(0).push(0).push(0).push(random.below(9)).raw(Bytes{0x85}).op({GAS, CALL});  // pays the child
      continue;
    }
    const Op opcode = std::array{CALL, CALL, CALL, CALLCODE, DELEGATECALL, STATICCALL}[random.below(6)];
    code.push(0).push(0).push(0).push(0);
    if (opcode == CALL || opcode == CALLCODE) code.push(random.below(40));
    code.push(BytesView(account())).push(200'000).op({opcode});
  }
  const auto ending = random.below(10);
  if (ending == 0) code.revert();
  if (ending == 1) code.op({INVALID});
  if (ending == 2) code.op({ADDRESS, SELFDESTRUCT});
  if (ending == 3 || ending == 4) code.push(BytesView(account())).op({SELFDESTRUCT});
  return code.op({STOP});
}

std::vector<Transaction> random_payments(CoinChain& chain, Prng& random, std::uint64_t nonce) {
  std::vector<Transaction> transactions;
  for (std::uint32_t sender = 0; sender < kSenderCount; ++sender) {
    const Address to = address(static_cast<std::uint32_t>(random.below(kAccountCount)));
    Transaction tx = random.chance(1, 6) ? chain.web3(address(sender), {}, nonce, random_payer(random).bytes)
                                         : chain.web3(address(sender), to, nonce, Bytes(random.below(2), 1));
    if (sender == 0) tx.kind = TransactionKind::native;
    tx.value = random.below(100);
    tx.gas_price = random.between(2, 5);
    tx.gas_limit = 1'000'000;
    transactions.push_back(std::move(tx));
  }
  return transactions;
}

// --gtest_shuffle with --gtest_repeat tries other seeds.
TEST(ReplayCoins, AddUpToEveryBalanceOfRandomContracts) {
  const std::uint64_t round = GTEST_FLAG_GET(shuffle) ? testing::UnitTest::GetInstance()->random_seed() : 0;
  std::map<MovementKind, std::size_t> counts;
  for (std::uint64_t seed = round * 200; seed < (round + 1) * 200; ++seed) {
    SCOPED_TRACE(seed);
    Prng random(seed);
    CoinChain chain;
    chain.config.gas_price = seed % 2;
    if (seed % 4 == 1) chain.config.features.set(Feature::native_rules);
    std::map<Address, U256> sums;
    for (std::uint32_t i = 0; i < kSenderCount; ++i) chain.fund(address(i), sums[address(i)] = 1'000'000'000);
    for (std::uint32_t i = kSenderCount + 1; i < kAccountCount; ++i)
      chain.state.put_code(Suite::standard, address(i), random_payer(random).bytes);
    for (std::uint64_t nonce = 0; nonce < 5; ++nonce) {
      for (const CoinMovement& movement : chain.replay(random_payments(chain, random, nonce))) {
        ++counts[movement.kind];
        ASSERT_TRUE(!movement.from || subtract_from(sums[*movement.from], movement.amount));
        ASSERT_TRUE(!movement.to || add_to(sums[*movement.to], movement.amount));
      }
      for (const auto change : *chain.last.diff)
        if (const auto account = state::account_in(change.key)) sums.try_emplace(*account);
      ASSERT_TRUE(chain.balances_of(sums) == sums);
    }
  }
  using enum MovementKind;
  for (const MovementKind kind : {transaction, contract, self_destruct, fee, burn}) EXPECT_GT(counts[kind], 10U);
  EXPECT_EQ(counts[mint], 0U);  // A payment that the frames missed would appear as a mint.
}

struct CoinMovementKinds : testing::Test, CoinChain {
  CoinMovementKinds() { fund(address(0), 1'000'000); }
};

TEST_F(CoinMovementKinds, OmitRevertedPayments) {
  state.put_code(config.suite, address(1), vm::Assembly().call(address(2), 7).call(address(3), 2).bytes);
  state.put_code(config.suite, address(2), vm::Assembly().call(address(3), 5).revert().bytes);
  EXPECT_EQ(replay({web3(address(0), address(2), 0, {}, 9), web3(address(0), address(1), 1, {}, 9)}),
            (Movements{{1, MovementKind::transaction, address(0), address(1), 9},
                       {1, MovementKind::contract, address(1), address(3), 2}}));
}

TEST_F(CoinMovementKinds, IncludePaymentsOfWebAssemblyContracts) {
  if (!vm::compile_wat("(module)")) GTEST_SKIP() << "wat2wasm is not installed";
  config.features.set(Feature::wasm);
  const Bytes module = vm::stylus_module(R"((i32.store8 (i32.const 63) (i32.const 4))
      (i32.store8 (i32.const 64) (i32.const 0x77))
      (drop (call $call_contract (i32.const 64) (i32.const 0) (i32.const 0) (i32.const 32) (i64.const 99999)
                                 (i32.const 96))))");
  state.put_code(config.suite, address(1), vm::stylus_code(module));
  EXPECT_EQ(replay({web3(address(0), address(1), 0, {}, 9)}).back(),
            (CoinMovement{0, MovementKind::contract, address(1), Address{{0x77}}, 4}));
}

TEST_F(CoinMovementKinds, IncludeWhatBuiltInContractsDo) {
  config.features.set(Feature::governance);
  config.settings = {{"feature_balance_precompiled", "1"}};
  Committee committee;
  committee.governors.push_back({address(0), 1});
  state::StateDiff diff;
  diff.put(state::table_key(kCommitteeTable, {}), tars::encode(committee));
  state.apply(diff);
  const auto word = [](std::uint32_t account) { return U256::from_be(address(account)); };
  constexpr std::string_view kPropose =
      "createProposal((uint8,address,address,string,string,uint32,uint8,bool)[],uint256)";
  const std::vector<abi::Value> mint{abi::tuple({U256(102), word(2), word(2), "", "5", U256(), U256(), U256()})};
  const Address balance = built_in(0x1011);
  EXPECT_EQ(replay({call(balance, "addBalance(address,uint256)", {word(1), U256(9)}),
                    call(kCommitteeManager, kPropose, {abi::list(mint), U256(1000)}),
                    call(balance, "transfer(address,address,uint256)", {word(2), word(1), U256(5)}),
                    call(balance, "subBalance(address,uint256)", {word(1), U256(15)}),
                    call(balance, "subBalance(address,uint256)", {word(1), U256(14)})}),
            (Movements{{0, MovementKind::mint, {}, address(1), 9},
                       {1, MovementKind::mint, {}, address(2), 5},
                       {2, MovementKind::built_in, address(2), address(1), 5},
                       {4, MovementKind::burn, address(1), {}, 14}}));
}

TEST(DirectCoins, CoverTransfersOfCoinsAndTokensWithTheirFees) {
  for (const bool has_native_rules : {false, true}) {
    CoinChain chain;
    chain.config.gas_price = 1;
    if (has_native_rules) chain.config.features.set(Feature::native_rules);
    const Address sender = address(0);
    chain.fund(sender, 1'000'000'000);
    const auto priced = [](Transaction tx) {
      tx.gas_price = 3;
      return tx;
    };
    chain.replay({priced(chain.web3(sender, {}, 0, token::deployment(10)))});
    EXPECT_FALSE(chain.is_direct);
    const Address token = chain.last.receipts.at(0).contract_address.value();
    const Movements movements =
        chain.replay({priced(chain.web3(sender, address(1), 1, {}, 9)), priced(chain.web3(sender, sender, 2, {}, 9)),
                      priced(chain.web3(sender, built_in(4), 3, {1}, 9)),
                      priced(chain.web3(sender, token, 4, token::transfer(address(1), 4))),
                      priced(chain.web3(sender, token, 5, token::transfer(address(1), 4), 9)),
                      priced(chain.native(sender, token, token::transfer(address(1), 4)))});
    EXPECT_TRUE(chain.is_direct);
    EXPECT_EQ(movements.size(), 8U);
  }
}

TEST_F(CoinMovementKinds, NeedExecutionOnlyForTheFunctionThatPays) {
  using namespace vm;
  Assembly code;
  code.push(0).op({CALLDATALOAD}).push(224).raw(Bytes{0x1c}).push(0x01020300).op({EQ}).push(15).op({JUMPI, STOP});
  state.put_code(config.suite, address(1), code.op({JUMPDEST}).call(address(2), 1).bytes);
  EXPECT_EQ(replay({web3(address(0), address(1), 0, {1, 2, 3, 4}, 9)}).size(), 1U);
  EXPECT_TRUE(is_direct);
  EXPECT_EQ(replay({web3(address(0), address(1), 1, {1, 2, 3, 0})}).size(), 1U);
  EXPECT_EQ(replay({web3(address(0), address(1), 2, {1, 2, 3})}).size(), 1U);  // The EVM pads the input with zeros.
}

// A jump follows each instruction, and only one word of the stack leads to a payment. The analysis misses that payment
// if it is wrong about how the instruction moves the stack.
TEST(DirectCoins, FollowTheStackThroughEveryInstruction) {
  using namespace vm;
  constexpr std::uint64_t kStopsAt = 3, kPaysAt = 5, kDepth = 9;
  std::size_t direct_count = 0;
  std::size_t payment_count = 0;
  for (unsigned opcode = 0; opcode < 256; ++opcode) {
    for (std::uint64_t paying = 0; paying < kDepth; ++paying) {
      SCOPED_TRACE(std::uint64_t{opcode} * 100 + paying);
      Assembly code;
      code.push(60).op({JUMP, JUMPDEST, STOP, JUMPDEST}).call(address(2), 1).op({STOP}).bytes.resize(60);
      code.op({JUMPDEST});
      for (std::uint64_t depth = kDepth; depth-- > 0;) code.push(depth == paying ? kPaysAt : kStopsAt);
      code.raw(Bytes{static_cast<std::uint8_t>(opcode)}).op({POP, JUMP});
      CoinChain chain;
      chain.fund(address(0), 9);
      chain.state.put_code(Suite::standard, address(1), code.bytes);
      payment_count += chain.replay({chain.web3(address(0), address(1), 0, {}, 9)}).size() == 2;
      direct_count += chain.is_direct;
    }
  }
  EXPECT_GT(direct_count, 500U);
  EXPECT_GT(payment_count, 80U);
}

TEST_F(CoinMovementKinds, AreUnknownIfAReceiptDiffers) {
  const std::vector transactions{web3(address(0), address(1), 0, {}, 9)};
  std::vector<Receipt> receipts = execute(transactions).value().receipts;
  ++receipts[0].gas_used;
  EXPECT_EQ(replay_coins(context(), state, transactions, receipts).value().gap, kGapReplayDiffers);
}

}  // namespace
}  // namespace hanse::executor
