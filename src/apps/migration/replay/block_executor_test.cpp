// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/replay/block_executor.hpp"

#include <gtest/gtest.h>

#include "apps/migration/replay/test_chain.hpp"
#include "protocol/created_address.hpp"
#include "protocol/transactions/web3_transaction.hpp"

namespace hanse::replay {
namespace {

constexpr Address kContract{{0xc0}}, kOther{{0xbb}};

std::string genesis_patch(std::string_view config, std::string_view code = "", std::string_view storage = "") {
  return fmt::format(R"({{"config": {{{}}}, "alloc": {{"{}": {{"code": "{}", "storage": {{{}}}}}}}}})", config,
                     to_hex0x(kContract), code, storage);
}
U256 balance_of(const TestOldChain& chain, const Address& address) {
  return chain.account(address).value_or(state::Account()).balance;
}
U256 first_slot(const TestOldChain& chain) { return WorldState(*chain.writer).slot(kContract, 0).value(); }

TEST(BlockExecutor, PaysFeesAndRewardsByTheRulesOfEachClient) {
  const std::string beneficiary = fmt::format(R"("miningBeneficiary": "{}")", to_hex0x(kOther));
  constexpr std::uint64_t kFee = 3ul * 41'005, kEther = 1'000'000'000'000'000'000;
  struct Case {
    std::string config;
    std::uint64_t to_proposer, to_other;
    Consensus consensus;
    bool is_coinbase_other = false;
  };
  const Case cases[] = {
      {"", kFee, 0, Consensus::clique},
      {"", kFee + 2 * kEther, 0, Consensus::ethash},
      {R"("ibft2": {"blockreward": "0x10"})", kFee + 16, 0, Consensus::ibft2},
      {R"("qbft": {"blockreward": "7", )" + beneficiary + "}", 0, kFee + 7, Consensus::qbft, true},
      {R"("isQuorum": true, "qbft": {"blockReward": 7, )" + beneficiary + "}", 0, kFee + 7, Consensus::qbft},
      {R"("transitions": [{"block": 1, "blockReward": 5, )" + beneficiary + "}]", 0, kFee + 5, Consensus::qbft},
      {R"("transitions": {"qbft": [{"block": 2, "blockreward": "5"}]})", kFee, 0, Consensus::qbft},
      {R"("transitions": [{"block": 0, "blockReward": 5}])", kFee, 0, Consensus::istanbul},
  };
  for (const Case& test : cases) {
    SCOPED_TRACE(test.config);
    const std::string config =
        test.config + (test.config.empty() ? "" : ",") + R"("berlinBlock": null, "istanbulBlock": 0)";
    TestOldChain chain(test.consensus, 1, genesis_patch(config, "41600055"));  // Stores COINBASE.
    chain.add({.transactions = {chain.transaction(kContract, 0, {}, 3)}}).value();
    EXPECT_EQ(balance_of(chain, chain.user_address), U256(chain.kFunds - kFee));
    EXPECT_EQ(balance_of(chain, chain.address(0)), U256(test.to_proposer));
    EXPECT_EQ(balance_of(chain, kOther), U256(test.to_other));
    EXPECT_EQ(first_slot(chain), U256::from_be(test.is_coinbase_other ? kOther : chain.address(0)));
  }
}

TEST(BlockExecutor, BurnsTheBaseFee) {
  TestOldChain chain(Consensus::clique, 1, R"({"config": {"londonBlock": 0}, "baseFeePerGas": 2})");
  chain.add({.transactions = {chain.transaction(kOther, 0, {}, 5)}}).value();
  EXPECT_EQ(balance_of(chain, chain.address(0)), U256(3ul * 21'000));
  EXPECT_EQ(balance_of(chain, chain.user_address), U256(chain.kFunds - 5ul * 21'000));
}

TEST(BlockExecutor, RewardsAnUncleByItsDepthOnlyInEthash) {
  const TestOldChain::Plan plan{.uncle = ImportedBlockInfo{.beneficiary = kOther, .number = 1}};
  TestOldChain chain(Consensus::ethash, 0), clique(Consensus::clique, 1);
  chain.extend(2);
  chain.add(plan).value();
  EXPECT_EQ(balance_of(chain, kOther).to_decimal(), "1500000000000000000");
  EXPECT_EQ(balance_of(chain, chain.address(0)).to_decimal(), "6062500000000000000");
  clique.extend(2);
  EXPECT_TRUE(clique.add(plan).error().text.contains("an uncle that Clique does not allow"));
}

TEST(BlockExecutor, PaysWithdrawalsAndCallsTheSystemContractsAfterTheMerge) {
  const auto address = [](const char* text) { return *fixed_from_hex<Address::kSize>(text); };
  const Address beacon_roots = address("000F3df6D732807Ef1319fB7B8bB8522d0Beac02");
  const Address block_hashes = address("0000F90827F1C53a10cb7A02335B175320002935");
  const Address withdrawal_requests = address("00000961Ef480Eb55e80D19ad83579A64c007002");
  nlohmann::json patch = {{"config", {{"pragueTime", 0}}}};
  for (const Address& contract : {beacon_roots, block_hashes, withdrawal_requests})
    patch["alloc"][to_hex(contract)]["code"] = "5f356001015f55";  // Stores the first word of its input, plus 1.
  TestOldChain chain(Consensus::ethash, 0, patch.dump());
  U256 parent = U256::from_be(chain.writer->progress()->ethereum_hash);
  ASSERT_TRUE(add_to(parent, 1));
  chain.add({.withdrawal = Withdrawal{.address = kOther, .amount_gwei = 3}}).value();
  EXPECT_EQ(balance_of(chain, kOther), U256(3'000'000'000));
  EXPECT_FALSE(chain.account(chain.address(0))) << "proof of stake has no reward";
  WorldState state(*chain.writer);
  EXPECT_EQ(state.slot(beacon_roots, 0), U256(1));
  EXPECT_EQ(state.slot(block_hashes, 0), parent);
  EXPECT_EQ(state.slot(withdrawal_requests, 0), U256(1));
  const auto edit = [](ImportedBlockInfo& header) { header.withdrawals_root = Hash(); };
  EXPECT_TRUE(chain.add({.edit = edit}).error().text.starts_with("withdrawalsRoot"));
}

TEST(BlockExecutor, AcceptsBesusBftBlocksWithAndWithoutSystemCalls) {
  TestOldChain chain(Consensus::qbft, 1, R"({"config": {"londonBlock": 0, "pragueTime": 0}, "baseFeePerGas": 0,
      "alloc": {"0000F90827F1C53a10cb7A02335B175320002935": {"code": "434355"}}})");
  for (const bool has_system_calls : {true, false, true})
    EXPECT_TRUE(chain.add({.transactions = {chain.transaction(kOther, 1)}, .has_system_calls = has_system_calls}));
  EXPECT_EQ(chain.totals().transactions, 3u);
}

TEST(BlockExecutor, AcceptsGethsCliqueBlocksWithAndWithoutShanghai) {
  TestOldChain chain(Consensus::clique, 1, R"({"config": {"londonBlock": 0, "shanghaiTime": 0}, "baseFeePerGas": 0})");
  EXPECT_TRUE(chain.last_header().withdrawals_root.has_value());
  // Shanghai charges 2 gas for each word of init code.
  for (const auto& [reading, gas] : {std::pair{Reading::usual, 53'004u}, std::pair{Reading::literal, 53'006u}}) {
    const auto edit = [](ImportedBlockInfo& header) { header.withdrawals_root.reset(); };
    ASSERT_TRUE(chain.add({.transactions = {chain.transaction({}, 0, Bytes{0})}, .edit = edit, .reading = reading}));
    EXPECT_EQ(chain.last_header().gas_used, gas);
  }
}

TEST(BlockExecutor, AcceptsBesusRewardsFromADatedForkOnOrByHeight) {
  TestOldChain chain(Consensus::qbft, 1, R"({"baseFeePerGas": 0, "config": {"londonBlock": 0, "shanghaiTime": 1002,
      "qbft": {"blockreward": "1"}, "transitions": {"qbft": [{"block": 8, "blockreward": "10"}]}}})");
  for (const auto& [reading, total] : {std::pair{Reading::usual, 1u}, {Reading::usual, 11u}, {Reading::literal, 12u}}) {
    ASSERT_TRUE(chain.add({.reading = reading}));
    EXPECT_EQ(balance_of(chain, chain.address(0)), U256(total));
  }
}

TEST(BlockExecutor, AcceptsASealedTransactionAboveOsakasGasCap) {
  TestOldChain chain(Consensus::qbft, 1, R"({"config": {"londonBlock": 0, "osakaTime": 0}, "baseFeePerGas": 0})");
  EXPECT_TRUE(chain.add({.transactions = {chain.transaction(kOther, 1, {}, 0, 20'000'000)}}));
}

TEST(BlockExecutor, MetersStorageAsEip1283OnlyInConstantinople) {
  // The code, the original value, and the gas and refund that the EIP's test cases state.
  const std::tuple<const char*, int, std::uint64_t, std::uint64_t> cases[] = {
      {"60006000556000600055", 0, 412, 0},       {"60016000556000600055", 0, 20'212, 19'800},
      {"60006000556001600055", 1, 5'212, 4'800}, {"60026000556000600055", 1, 5'212, 15'000},
      {"60006000556002600055", 1, 5'212, 0},     {"600060005560016000556000600055", 1, 10'218, 19'800}};
  const auto gas_used = [](const char* code, int original, std::string_view petersburg) {
    TestOldChain chain(
        Consensus::clique, 1,
        genesis_patch(
            fmt::format(R"("berlinBlock": null, "constantinopleBlock": 0, "petersburgBlock": {})", petersburg), code,
            fmt::format(R"("0": "{}")", original)));
    chain.add({.transactions = {chain.transaction(kContract)}}).value();
    return chain.last_header().gas_used;
  };
  for (const auto& [code, original, gas, refund] : cases)
    EXPECT_EQ(gas_used(code, original, "9"), 21'000 + gas - std::min(refund, (21'000 + gas) / 2)) << code;
  EXPECT_EQ(gas_used("60006000556000600055", 0, "null"), 31'012u);
}

TEST(BlockExecutor, ErasesTheStorageOfADestroyedContract) {
  TestOldChain chain(Consensus::clique, 1, genesis_patch("", "600160015533ff", R"("0x00": "0x07")"));
  EXPECT_EQ(first_slot(chain), U256(7));
  chain.add({.transactions = {chain.transaction(kContract)}}).value();
  EXPECT_FALSE(chain.account(kContract));
  EXPECT_EQ(first_slot(chain), U256(0));
  EXPECT_EQ(WorldState(*chain.writer).slot(kContract, 1), U256(0));
  EXPECT_EQ(chain.totals().destroyed_contracts, 1u);
}

TEST(BlockExecutor, CreatesEmptyAccountsBeforeEip161AndRemovesThemAfterwards) {
  TestOldChain chain(Consensus::clique, 1, R"({"config": {"berlinBlock": 2}})");
  chain.add({.transactions = {chain.transaction(kOther)}}).value();
  EXPECT_EQ(chain.account(kOther), state::Account());
  EXPECT_EQ(chain.writer->view()->receipts(1)->at(0).post_state.has_value(), true);
  chain.add({.transactions = {chain.transaction(kOther)}}).value();
  EXPECT_FALSE(chain.account(kOther));
  EXPECT_FALSE(chain.writer->view()->receipts(2)->at(0).post_state);
}

TEST(BlockExecutor, KeepsAnEmptyAccountThatGoQuorumCallsWithoutValue) {
  TestOldChain chain(Consensus::qbft, 1, genesis_patch(R"("isQuorum": true)"));
  chain.add({.transactions = {chain.transaction(kContract)}}).value();
  EXPECT_EQ(chain.account(kContract), state::Account());
}

TEST(BlockExecutor, AppliesTheCodeSizeLimitOfTheGenesisFile) {
  const Bytes init_code = *from_hex("6160016000f3");  // Returns 24,577 bytes.
  for (const auto& [config, is_created] : {std::pair{"", false},
                                           {R"("contractSizeLimit": 24577)", true},
                                           {R"("maxCodeSizeConfig": [{"block": 1, "size": 25}])", true},
                                           {R"("maxCodeSize": 25, "maxCodeSizeChangeBlock": 2)", false}}) {
    TestOldChain chain(Consensus::qbft, 1, genesis_patch(config));
    const Transaction tx{.gas_limit = 9'000'000, .input = init_code};
    chain.add({.transactions = {sign_web3_transaction(chain.user, tx)}}).value();
    EXPECT_EQ(chain.account(created_address(Suite::standard, chain.user_address, 0)).has_value(), is_created) << config;
  }
}

TEST(BlockExecutor, ReplaysOnlyThePublicEffectOfAPrivateTransaction) {
  TestOldChain chain(Consensus::qbft, 1, genesis_patch(R"("isQuorum": true)", "6001600055"));
  const Transaction tx{.to = kContract, .gas_limit = 90'000, .gas_price = 2, .input = Bytes(64, 1)};
  Web3Signature signature = *web3_signature_of(sign_web3_transaction(chain.user, tx));
  signature.v += 10;
  chain.add({.transactions = {encode_web3_transaction(tx, signature)}}).value();
  EXPECT_EQ(chain.account(chain.user_address), (state::Account{chain.kFunds - 2ul * (21'000 + 64 * 16), 1}));
  EXPECT_EQ(first_slot(chain), U256(0));
  EXPECT_EQ(chain.last_header().gas_used, 0u);
  EXPECT_EQ(chain.totals().private_transactions, 1u);
}

TEST(BlockExecutor, AnswersBlockHashWithTheOldHash) {
  TestOldChain chain(Consensus::qbft, 1, genesis_patch("", "600140600055"));
  chain.add({.round = 1}).value();
  const Hash hash = chain.writer->progress()->ethereum_hash;
  chain.add({.transactions = {chain.transaction(kContract)}}).value();
  EXPECT_EQ(first_slot(chain), U256::from_be(hash));
}

TEST(BlockExecutor, NamesTheFieldOfASealedHeaderThatIsWrong) {
  const std::pair<const char*, void (*)(ImportedBlockInfo&)> cases[] = {
      {"stateRoot", [](ImportedBlockInfo& header) { header.state_root = {}; }},
      {"receiptsRoot", [](ImportedBlockInfo& header) { header.receipts_root = {}; }},
      {"transactionsRoot", [](ImportedBlockInfo& header) { header.transactions_root = {}; }},
      {"sha3Uncles", [](ImportedBlockInfo& header) { header.uncles_hash = {}; }},
      {"logsBloom", [](ImportedBlockInfo& header) { header.bloom.bytes[0] = 1; }},
      {"gasUsed is 1 in the header, but the importer computed 21000",
       [](ImportedBlockInfo& header) { header.gas_used = 1; }},
      {"timestamp", [](ImportedBlockInfo& header) { header.timestamp = 1; }},
      {"Raft", [](ImportedBlockInfo& header) { header.timestamp = std::uint64_t{1} << 41; }},
      {"the source's block 0", [](ImportedBlockInfo& header) { header.parent_hash = {}; }},
  };
  TestOldChain chain(Consensus::clique, 1);
  const Bytes transfer = chain.transaction(kOther, 1);
  for (const auto& [text, edit] : cases) {
    const auto added = chain.add({.transactions = {transfer}, .edit = edit});
    ASSERT_FALSE(added) << text;
    EXPECT_TRUE(added.error().text.contains(text)) << added.error().text;
  }
  EXPECT_TRUE(chain.add({.transactions = {transfer}}));
  EXPECT_TRUE(chain.add({.transactions = {transfer}}).error().text.contains("nonce 0 too low"));
}

TEST(BlockExecutor, StopsAtAForkThatItDoesNotImplement) {
  TestOldChain chain(Consensus::clique, 1, R"({"config": {"amsterdamTime": 1002}})");
  chain.add({}).value();
  EXPECT_TRUE(chain.add({}).error().text.contains("config.amsterdamTime"));
}

}  // namespace
}  // namespace hanse::replay
