// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/transactions/path_transaction.hpp"

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "protocol/contract_path.hpp"
#include "protocol/transactions/tars_native.hpp"
#include "protocol/wasm_code.hpp"

namespace hanse {
namespace {

constexpr std::string_view kSdkNonces[] = {
    "9f1c2e7ab4d04c55a1e3b6f08d27c9be", "9f1c2e7a-b4d0-4c55-a1e3-b6f08d27c9be",
    "71950316420985316640273385140967728154093316728450019283746550192837465501928"};

struct PathTransaction : testing::Test {
  Result<Transaction> admit(std::string_view to, BytesView input, std::string_view nonce = kSdkNonces[0],
                            std::string_view value = {}) const {
    const native::Transaction wire{.data = {.version = 1,
                                            .chain_id = config.chain_id,
                                            .group_id = config.group_id,
                                            .nonce = nonce,
                                            .to = to,
                                            .input = input,
                                            .value = value}};
    auto parsed = TRY(parse_transaction(config.suite, {TransactionKind::native, tars::encode(wire)}));
    TRY(check_transaction(config, parsed.tx));
    return std::move(parsed.tx);
  }

  // Tries every position of the two boundaries, and returns the paths that would be admitted.
  std::vector<std::string> admitted_paths(std::string_view nonce, std::string_view to, BytesView input) const {
    const std::string text = fmt::format("{}{}{}", nonce, to, as_text(input));
    std::vector<std::string> paths;
    for (std::size_t start = 1; start < text.size(); ++start) {
      for (std::size_t end = start + 1; end <= text.size(); ++end) {
        const auto tx = admit(text.substr(start, end - start), as_bytes(text).subspan(end), text.substr(0, start));
        if (tx && !tx->path.empty()) paths.push_back(tx->path);
      }
    }
    return paths;
  }

  GroupConfig config{.features = Features::newest()};
  const Bytes call = from_hex("a9059cbb0c426f62").value();
  const Bytes module = from_hex("0061736d01000000").value();
  const Bytes deployment = encode_liquid_deployment({module, {}});
};

TEST_F(PathTransaction, IsADeploymentOrACallDependingOnItsInput) {
  EXPECT_EQ(admit("token", call).value().to, contract_address_of_path(config.suite, "/apps/token"));
  EXPECT_EQ(admit("token", deployment).value().to, std::nullopt);
  EXPECT_EQ(admit("token", deployment).value().path, "token");
  EXPECT_FALSE(admit("/tables/token", deployment));
}

TEST_F(PathTransaction, NeedsTheFeatureExceptForBuiltInContracts) {
  config.features = {};
  EXPECT_EQ(admit("/token", call).error().code, Code::malformed);
  EXPECT_EQ(admit("/token", deployment).error().code, Code::malformed);
  EXPECT_EQ(admit("/sys/account", call).error().code, Code::malformed);
  EXPECT_TRUE(admit("/sys/bfs", call));
}

TEST_F(PathTransaction, CarriesNoValue) {
  EXPECT_TRUE(admit("/token", call, "n", "0x0"));
  EXPECT_FALSE(admit("/token", call, "n", "0x1"));
}

TEST_F(PathTransaction, BuiltInContractsStillAcceptAbiArgumentsByName) {
  Bytes input(4 + 64);
  input[35] = 32;
  EXPECT_EQ(admit("/sys/bfs", input).value().path, "");
  input[4] = 63 << 2;  // a SCALE string that happens to fill two words
  EXPECT_EQ(admit("/sys/bfs", input).value().path, "/sys/bfs");
  EXPECT_EQ(admit("/sys/crypto_tools", input).value().path, "");
  EXPECT_EQ(admit("/sys/cast_tools", Bytes(4 + 32, 0xff)).value().path, "");
  EXPECT_EQ(admit("/sys/balance", Bytes(4)).value().path, "");
}

TEST_F(PathTransaction, AMovedBoundaryChangesTheIdentityButNotTheHash) {
  const auto decode = [&](std::string_view to, std::string_view input, std::string_view abi) {
    const native::Transaction wire{.data = {.nonce = kSdkNonces[0], .to = to, .input = as_bytes(input), .abi = abi}};
    return decode_stored_transaction(config.suite, {TransactionKind::native, tars::encode(wire)}, {}).value();
  };
  const Transaction sent = decode("/token", "?[]", "");
  for (const Transaction& moved : {decode("/toke", "n?[]", ""), decode("/token", "?", "[]")}) {
    EXPECT_EQ(moved.hash, sent.hash);
    EXPECT_NE(moved.identity, sent.identity);
  }
  const Transaction released = decode("/sys/bfs", "?", "");
  EXPECT_EQ(released.identity, Hasher(config.suite).update(released.hash).update(released.sender).finish());
}

TEST_F(PathTransaction, ARelayCannotTurnAnAddressOrEvmCodeIntoAPath) {
  const std::vector<std::string> none;
  for (const auto nonce : kSdkNonces) {
    for (const char* to : {"0x420f853b49838bd3e9466c85a4cc3428c960dde2", "f20f853b49838bd3e9466c85a4cc3428c960dde2",
                           "000000000000000000000000000000000000100e"})
      EXPECT_EQ(admitted_paths(nonce, to, as_bytes("pqr\x01")), none) << nonce << to;
    EXPECT_EQ(admitted_paths(nonce, "0x420f853b49838bd3e9466c85a4cc3428c960dde2", as_bytes("/ab\x01")), none);
    EXPECT_EQ(admitted_paths(nonce, "", from_hex("6101236040").value()), none);
    EXPECT_EQ(admitted_paths(nonce, "/sys/bfs", call), std::vector<std::string>{"/sys/bfs"});
  }
}

TEST_F(PathTransaction, ARelayCannotChangeThePathOfADeployment) {
  for (const auto nonce : kSdkNonces)
    for (const std::string path : {"/bank/token", "bank/token"})
      EXPECT_EQ(admitted_paths(nonce, path, deployment), std::vector{path});
  EXPECT_FALSE(admit("", deployment, std::string(kSdkNonces[0]) + "/token"));
}

TEST_F(PathTransaction, ARelayCanMoveOnlyTheEndOfACalledPath) {
  for (const auto nonce : kSdkNonces) {
    EXPECT_EQ(admitted_paths(nonce, "/a/b", call), (std::vector<std::string>{"/a", "/a/", "/a/b"}));
    EXPECT_EQ(admitted_paths(nonce, "abc/d", call), (std::vector<std::string>{"abc", "abc/", "abc/d"}));
  }
}

TEST_F(PathTransaction, ADeploymentPaysForItsAbi) {
  Transaction tx = admit("/token", deployment).value();
  tx.abi = "[]";
  EXPECT_EQ(intrinsic_gas(tx), intrinsic_gas({.input = encode_wasm_init_code({module, "[]", {}})}));
}

TEST_F(PathTransaction, OnlyWasmInitCodeMayBeLarge) {
  config.tx_gas_limit = 100'000'000;
  Transaction tx{.gas_limit = config.tx_gas_limit, .input = module};
  tx.input.resize(kWasmInitCodeSizeMax);
  EXPECT_TRUE(check_transaction(config, tx));
  EXPECT_TRUE(admit("", tx.input));
  EXPECT_EQ(admit("/token", encode_liquid_deployment({tx.input, {}})).error().code, Code::init_code_too_long);
  EXPECT_EQ(admit("", Bytes(kWasmInitCodeSizeMax)).error().code, Code::init_code_too_long);
  config.features = {};
  EXPECT_EQ(check_transaction(config, tx).error().code, Code::init_code_too_long);
}

}  // namespace
}  // namespace hanse
