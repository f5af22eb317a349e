// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A migration directory with block 0 of a Clique chain that has three validators, and a new group for it.
#pragma once

#include "apps/migration/handover/manifest.hpp"
#include "base/hex.hpp"
#include "base/temporary_folder.hpp"
#include "os/files.hpp"

namespace hanse::handover {

inline KeyPair test_key(std::uint64_t number) {
  return KeyPair::from_secret(Suite::standard, U256(number).to_be()).value();
}
inline Address test_address(std::uint64_t number) { return address_of(Suite::standard, test_key(number).public_key); }

inline Genesis test_planned_genesis() {
  Genesis genesis{.timestamp_ms = 5'000};
  genesis.config.features = Features::newest();
  genesis.config.features.set(Feature::state_trie);
  genesis.config.features.set(Feature::ethereum_header);
  genesis.config.sealers.push_back({.node = test_key(50).public_key});
  return genesis;
}

class TestImport {
 public:
  static constexpr std::uint64_t kChainId = 4321, kTimestamp = 100;

  // `alloc` is the content of the old genesis' JSON object. The validators have the keys 1 to 3.
  explicit TestImport(std::string_view alloc = "", std::string_view gas_limit = "0x3b9aca01") {
    std::set<std::string> validators{to_hex(test_address(1)), to_hex(test_address(2)), to_hex(test_address(3))};
    std::string extra = to_hex(Bytes(32));
    for (const std::string& validator : validators) extra += validator;
    const std::string text = fmt::format(
        R"({{"config": {{"chainId": {}, "homesteadBlock": 0, "eip150Block": 0, "eip155Block": 0, "eip158Block": 0,
             "byzantiumBlock": 0, "clique": {{"period": 5, "epoch": 30000}}}}, "timestamp": "{:#x}",
             "difficulty": "0x1", "gasLimit": "{}", "extraData": "0x{}{}", "alloc": {{{}}}}})",
        kChainId, kTimestamp, gas_limit, extra, to_hex(Bytes(65)), alloc);
    write_small_file(path("genesis.json"), text, kPublicMode).value();
    migration = replay::Migration::create(path("move"), path("genesis.json")).value();
  }

  std::string path(std::string_view name) const { return folder_.path() / name; }
  Manifest manifest(const Genesis& planned = test_planned_genesis()) const {
    return make_manifest(*migration, planned).value();
  }

 private:
  TemporaryFolder folder_{"handover"};

 public:
  std::unique_ptr<replay::Migration> migration;
};

// Returns the text of the error, or says that there was none.
template <class T>
std::string error_text(const Result<T>& result) {
  return result ? "no error" : result.error().text;
}

#define EXPECT_TEXT(text, part) EXPECT_PRED_FORMAT2(testing::IsSubstring, part, text)

}  // namespace hanse::handover
