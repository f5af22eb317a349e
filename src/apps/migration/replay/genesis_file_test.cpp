// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/replay/genesis_file.hpp"

#include <gtest/gtest.h>

#include "apps/migration/replay/seals.hpp"
#include "base/hex.hpp"

namespace hanse::replay {
namespace {

constexpr const char* kAccount = "00000000000000000000000000000000000000aB";

Result<GenesisFile> with_config(std::string_view keys, std::optional<Client> client = {}) {
  return parse_genesis_file(fmt::format(R"({{"config": {{"chainId": 5, {}}}}})", keys), "genesis.json", client);
}

TEST(GenesisFile, ReadsTheSameChainHoweverItIsWritten) {
  const std::string plain = fmt::format(R"({{"config": {{"chainId": 5, "londonBlock": 0}}, "gasLimit": "0x100",
      "alloc": {{"0x{}": {{"balance": "0x10000000000000001", "nonce": "0x2", "code": "0x60", "storage": {{"0x{:064}": "0x0a"}}}}}}}})",
                                        kAccount, 1);
  const std::string other = fmt::format(
      "{{\"Config\": {{\"CHAINID\": \"0X5\", \"londonblock\": \"0\"}},\r\n"
      R"("gaslimit": 256, "baseFeePerGas": null,
      "alloc": {{"{}": {{"balance": 18446744073709551617, "nonce": 2, "code": "60", "comment": "\"1", "storage": {{"1": "A", "2": "0x"}}}}}}}})",
      kAccount);
  std::string utf16 = "\xff\xfe";
  for (const char c : other) utf16 += std::string{c, '\0'};
  const GenesisFile expected = parse_genesis_file(plain, "plain").value();
  EXPECT_EQ(expected.alloc.size(), 3u);
  EXPECT_EQ(expected.header.base_fee, U256(1'000'000'000));
  for (const std::string& text : {other, "\xef\xbb\xbf" + other, utf16}) {
    const GenesisFile genesis = parse_genesis_file(text, "other").value();
    EXPECT_EQ(genesis.alloc, expected.alloc);
    EXPECT_EQ(encode_header(genesis.header, {}), encode_header(expected.header, {}));
    EXPECT_EQ(parse_genesis_file(genesis.config_text, "saved")->config.chain_id, 5u);
  }
}

TEST(GenesisFile, SelectsTheClientConsensusAndFork) {
  const std::tuple<const char*, Client, Consensus, Fork> cases[] = {
      {R"("clique": {"period": 1}, "londonBlock": 10, "berlinBlock": 9)", Client::geth, Consensus::clique,
       Fork::london},
      {R"("clique": {"blockperiodseconds": 1}, "londonBlock": 11)", Client::besu, Consensus::clique, Fork::frontier},
      {R"("constantinopleBlock": 0, "mergeNetsplitBlock": 0)", Client::geth, Consensus::ethash, Fork::petersburg},
      {R"("ibft2": {}, "constantinopleBlock": 0)", Client::besu, Consensus::ibft2, Fork::constantinople},
      {R"("qbft": {}, "shanghaiTime": 0, "cancunTime": 500, "pragueTime": 501)", Client::besu, Consensus::qbft,
       Fork::cancun},
      {R"("qbft": {}, "isQuorum": true, "berlinBlock": 0, "londonBlock": 0)", Client::goquorum, Consensus::qbft,
       Fork::berlin},
      {R"("istanbul": {"testQBFTBlock": 11})", Client::goquorum, Consensus::istanbul, Fork::frontier},
      {R"("ibft": {}, "qbft": {"startBlock": 10}, "txnSizeLimit": 64)", Client::besu, Consensus::qbft, Fork::frontier},
      {R"("transitions": [{"block": 0, "algorithm": "ibft"}])", Client::goquorum, Consensus::istanbul, Fork::frontier},
  };
  for (const auto& [keys, client, consensus, fork] : cases) {
    SCOPED_TRACE(keys);
    const ChainConfig config = with_config(keys).value().config;
    EXPECT_EQ(name_of(config.client), name_of(client));
    EXPECT_EQ(name_of(config.rules_at(10, 500).consensus), name_of(consensus));
    EXPECT_EQ(name_of(config.rules_at(10, 500).fork), name_of(fork));
  }
}

TEST(GenesisFile, TrustsBesusOwnKeysOverThoseThatBesuIgnores) {
  for (const char* keys : {R"("ibft2": {}, "isQuorum": true)", R"("qbft": {"policy": 0}, "londonBlock": 0)",
                           R"("qbft": {}, "txnSizeLimit": 64, "transitions": {})"})
    EXPECT_EQ(with_config(keys).value().config.client, Client::besu) << keys;
}

TEST(GenesisFile, RecognisesTheClientDespiteLeftoversAndRemembersIt) {
  const auto client_of = [](std::string_view keys, std::string_view extra_data) {
    const auto text = fmt::format(R"({{"config": {{"chainId": 5, {}}}, "extraData": "{}"}})", keys, extra_data);
    const GenesisFile genesis = parse_genesis_file(text, "file").value();
    EXPECT_EQ(parse_genesis_file(genesis.config_text, "saved")->config.client, genesis.config.client);
    return genesis.config.client;
  };
  const char* contract = R"("txnSizeLimit": 64, "qbft": {"validatorcontractaddress": "0x8888"})";
  EXPECT_EQ(client_of(contract, "0xc580c0c080c0"), Client::besu);
  EXPECT_EQ(client_of(contract, "0xc680c101c080c0"), Client::goquorum) << "block 0 lists a validator";
  EXPECT_EQ(client_of(R"("txnSizeLimit": 64, "clique": {"blockperiodseconds": 5})", "0x"), Client::besu);
  EXPECT_EQ(client_of(R"("contractSizeLimit": 1, "clique": {"period": 5})", "0x"), Client::geth);
  EXPECT_EQ(client_of(R"("discovery": {}, "ethash": {})", "0x"), Client::besu);
  EXPECT_EQ(client_of(R"("isQuorum": true, "qbft": {}, "contractSizeLimit": 1)", "0x"), Client::goquorum);
}

TEST(GenesisFile, ReadsOnlyTheKeysOfTheChosenClient) {
  const char* keys = R"("contractSizeLimit": 30000, "maxCodeSize": 32, "londonBlock": 0, "parisBlock": 0, "bor": {},
      "clique": {"epoch": 7, "epochlength": 9})";
  const std::tuple<Client, std::size_t, std::uint64_t, Fork, std::vector<std::string>> cases[] = {
      {Client::geth, 24'576, 7, Fork::london, {"clique.epochlength", "contractSizeLimit", "maxCodeSize"}},
      {Client::besu, 30'000, 9, Fork::london, {"clique.epoch", "maxCodeSize"}},
      {Client::goquorum, 32'768, 7, Fork::frontier, {"clique.epochlength", "contractSizeLimit", "londonBlock"}},
  };
  for (const auto& [client, code_size, epoch, fork, foreign] : cases) {
    SCOPED_TRACE(name_of(client));
    const ChainConfig config = parse_genesis_file(with_config(keys, client)->config_text, "saved").value().config;
    const Rules rules = config.rules_at(1, 1);
    EXPECT_EQ(std::tuple(rules.code_size_max, rules.epoch_length, rules.fork), std::tuple(code_size, epoch, fork));
    EXPECT_EQ(rules.unsupported_key, "");
    std::vector<std::string> ignored{"config.bor"};
    for (const std::string& key : foreign) ignored.push_back("config." + key);
    ignored.emplace_back("config.parisBlock");
    EXPECT_EQ(config.ignored_keys, ignored);
  }
}

TEST(GenesisFile, ToleratesWhatBesuTolerates) {
  const auto plain = fmt::format(R"({{"config": {{"chainId": 1, "ibft2": {{}}}}, "gasLimit": 2,
      "alloc": {{"{}": {{"balance": 2, "code": "0x0600"}}}}}})",
                                 kAccount);
  const GenesisFile expected = parse_genesis_file(plain, "plain").value();
  const GenesisFile genesis = parse_genesis_file(R"({"config": {"ibft2": {}}, "gaslimit": 1, "gasLimit": 2,
      "number": "0x1", "alloc": {"0xAB": {"balance": 1}, "ab": {"balance": 2, "code": "0x600"}}} trailing)",
                                                 "other")
                                  .value();
  EXPECT_EQ(genesis.config.chain_id, 1u);
  EXPECT_EQ(genesis.alloc, expected.alloc);
  EXPECT_EQ(encode_header(genesis.header, {}), encode_header(expected.header, {}));
}

TEST(GenesisFile, SortsBesusTransitionsAndReadsThemAsTimesAfterShanghai) {
  const std::string transitions =
      R"("qbft": {}, "transitions": {"qbft": [{"block": 200, "blockreward": 2}, {"block": 100, "blockreward": 1}]})";
  const ChainConfig by_block = with_config(transitions).value().config;
  const ChainConfig by_time = with_config(transitions + R"(, "londonBlock": 0, "shanghaiTime": 0)").value().config;
  EXPECT_EQ(by_block.rules_at(100, 200).block_reward, U256(1));
  EXPECT_EQ(by_block.rules_at(200, 0).block_reward, U256(2));
  EXPECT_EQ(by_time.rules_at(1, 200).block_reward, U256(2));
}

TEST(GenesisFile, PricesBlobsByTheSchedule) {
  const auto fraction = [](const char* keys) {
    return with_config(keys).value().config.rules_at(1, 1).blob_fee_fraction;
  };
  EXPECT_EQ(fraction(R"("cancunTime": 0, "pragueTime": 1, "osakaTime": 1)"), 5'007'716u);
  EXPECT_EQ(fraction(R"("cancunTime": 0, "blobSchedule": {"cancun": {"baseFeeUpdateFraction": 9}})"), 9u);
  EXPECT_EQ(fraction(R"("cancunTime": 0, "zeroBaseFee": true)"), 0u);
}

TEST(GenesisFile, NamesTheKeyThatItCannotUse) {
  const std::pair<const char*, const char*> cases[] = {
      {R"("qbft": {}, "evmStackSize": 2048)", "config.evmStackSize"},
      {R"("qbft": {}, "ecCurve": "secp256r1")", "config.ecCurve"},
      {R"("enableVerkleAtGenesis": true)", "config.enableVerkleAtGenesis: is not supported"},
      {R"("isQuorum": true)", "Raft"},
      {R"("londonBlock": -1)", "config.londonBlock: \"-1\""},
      {R"("londonBlock": 1e3)", "config.londonBlock: \"1e3\""},
      {R"("chainid": 0)", "config.chainId: is missing or zero"},
      {R"("qbft": {"miningbeneficiary": "0x1z"})", "config.qbft.miningBeneficiary"},
      {R"("qbft": {}, "transitions": [{"blockReward": 1}])", "config.transitions[0].block: is missing"},
      {R"("clique": [])", "config.clique: must be an object"},
      {"\n,", "line 2"},
  };
  for (const auto& [keys, text] : cases) {
    const auto genesis = with_config(keys);
    ASSERT_FALSE(genesis) << keys;
    EXPECT_TRUE(genesis.error().text.contains(text)) << genesis.error().text;
  }
  EXPECT_TRUE(parse_genesis_file("[]", "file").error().text.starts_with("file: the section \"config\" is missing"));
  const auto twice =
      fmt::format(R"({{"config": {{"chainId": 5}}, "alloc": {{"{}": {{"balance": 1}}, "0xab": {{}}}}}})", kAccount);
  EXPECT_TRUE(parse_genesis_file(twice, "file").error().text.contains("appears twice"));
}

}  // namespace
}  // namespace hanse::replay
