// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/handover/manifest.hpp"

#include <gtest/gtest.h>

#include "apps/migration/handover/handover.hpp"
#include "apps/migration/handover/test_import.hpp"
#include "protocol/limits.hpp"

namespace hanse::handover {
namespace {

constexpr std::string_view kFundedAndEmpty = R"("0xaa00000000000000000000000000000000000000": {"balance": "7"},
                                                "0xbb00000000000000000000000000000000000000": {"balance": "0"})";

std::string replaced(std::string text, std::string_view from, std::string_view to) {
  return text.replace(text.find(from), from.size(), to);
}

TEST(Manifest, IsTheSameForEachMemberAndForItsOwnGenesis) {
  const TestImport one(kFundedAndEmpty), other(kFundedAndEmpty);
  const Manifest manifest = one.manifest();
  EXPECT_EQ(other.manifest().text, manifest.text);
  EXPECT_EQ(other.manifest(manifest.genesis).text, manifest.text);
  EXPECT_TEXT(manifest.text, "\"dropped_empty_accounts\": 1,");
}

TEST(Manifest, KeepsTheMembersAndTakesTheOldChainIdGasLimitAndTime) {
  const TestImport import;
  Genesis planned = test_planned_genesis();
  const Genesis genesis = import.manifest(planned).genesis;
  EXPECT_EQ(genesis.config.sealers, planned.config.sealers);
  EXPECT_EQ(genesis.config.web3_chain_id, TestImport::kChainId);
  EXPECT_EQ(genesis.config.tx_gas_limit, 1'000'000'001u);
  EXPECT_EQ(genesis.config.block_gas_limit, 1'000'000'001u);
  EXPECT_EQ(genesis.timestamp_ms, 100'000);
  planned.timestamp_ms = 200'000;
  EXPECT_EQ(import.manifest(planned).genesis.timestamp_ms, 200'000);
}

TEST(Manifest, DoesNotInheritAnUnboundedGasLimit) {
  replay::MigrationStatus status;
  status.header.gas_limit = 0x1fffffffffffff;
  EXPECT_EQ(continued_config({}, 1, status).tx_gas_limit, 3'000'000'000u);
}

TEST(Manifest, InheritsOnlyRaisedLimits) {
  replay::MigrationStatus status;
  EXPECT_EQ(continued_config({}, 1, status).features, Features());
  status.header.gas_limit = 0x1fffffffffffff;
  status.rules.code_size_max = 2'147'483'647;
  const GroupConfig config = continued_config({}, 1, status);
  EXPECT_EQ(declared_gas_limit(config), 0x1fffffffffffffu);
  EXPECT_EQ(code_size_limit(config, TransactionKind::web3), kCodeSizeLimitMax);
  status.rules.code_size_max = 30'000;
  EXPECT_EQ(continued_config(config, 1, status), config) << "the operator's values stay";
}

TEST(Manifest, StaysValidIfItWasSignedWithoutTheOldLimits) {
  const TestImport import("", "0x1fffffffffffff");
  const Manifest earlier = make_manifest(*import.migration, test_planned_genesis(), OldLimits::dropped).value();
  EXPECT_FALSE(earlier.text.contains("adjustable_limits"));
  EXPECT_EQ(error_text(check_manifest(*import.migration, earlier)), "no error");
  EXPECT_TEXT(import.manifest().text, "declared_gas_limit = 9007199254740991");
  EXPECT_EQ(error_text(check_manifest(*import.migration, import.manifest())), "no error");
}

TEST(Manifest, RejectsAnUnsuitableGroupAndNamesTheOption) {
  const TestImport import;
  const std::pair<void (*)(Genesis&), const char*> cases[] = {
      {[](Genesis& genesis) { genesis.config.suite = Suite::sm; }, "--sm"},
      {[](Genesis& genesis) { genesis.config.features.set(Feature::native_rules); }, "--native"},
      {[](Genesis& genesis) { genesis.config.features = Features::newest(); }, "state_trie"},
      {[](Genesis& genesis) { genesis.balances[test_address(1)] = 1; }, "--fund-test-accounts"},
  };
  for (const auto& [change, option] : cases) {
    Genesis planned = test_planned_genesis();
    change(planned);
    EXPECT_TEXT(error_text(make_manifest(*import.migration, planned)), option);
  }
}

TEST(Manifest, SurvivesAByteOrderMarkAndWindowsLineEndings) {
  const Manifest manifest = TestImport().manifest();
  std::string saved = "\xef\xbb\xbf";
  for (const char c : manifest.text) saved += c == '\n' ? "\r\n" : std::string(1, c);
  EXPECT_EQ(parse_manifest(saved, "file").value().hash(), manifest.hash());
  EXPECT_TEXT(error_text(parse_manifest(saved.substr(0, 200), "file")), "truncated");
}

TEST(Manifest, NamesWhatWasChanged) {
  const TestImport import(kFundedAndEmpty);
  const Manifest manifest = import.manifest();
  const std::string old_root = to_hex(import.migration->status().value().header.state_root);
  const std::tuple<std::string, std::string, const char*> cases[] = {
      {old_root, to_hex(Hash()), "old_state_root"},
      {"\"quorum\": 2", "\"quorum\": 1", "quorum is 1, but should be 2"},
      {to_hex(test_address(2)), to_hex(test_address(9)), "validators"},
      {to_hex(manifest.genesis.imported->state_root), to_hex(keccak256({})), "import.state_root"},
      {"last_block = 0", "last_block = 7", "last_block is 7, but the import ends at block 0"},
      {"tx_count_limit = 1000", "tx_count_limit = 999", "new_genesis_hash"},
      {"{\n", "{\"quorum\": 1,\n", "extra members"},
  };
  for (const auto& [from, to, name] : cases) {
    const Manifest changed = parse_manifest(replaced(manifest.text, from, to), "file").value();
    EXPECT_TEXT(error_text(check_manifest(*import.migration, changed)), name);
  }
}

class Signing : public testing::Test {
 protected:
  Manifest plan_manifest(TimeMs timestamp_ms = 0) {
    Genesis planned = test_planned_genesis();
    planned.timestamp_ms = timestamp_ms;
    Manifest manifest = import_.manifest(planned);
    save_manifest(*import_.migration, manifest).value();
    return manifest;
  }
  Result<SignedManifest> sign_as(std::uint64_t key, const std::optional<Hash>& replaced_hash = {}) {
    return sign_manifest(*import_.migration, test_key(key), replaced_hash);
  }

  TestImport import_{kFundedAndEmpty};
};

TEST_F(Signing, NeedsAManifestAndAValidatorsKey) {
  EXPECT_TEXT(error_text(sign_as(1)), "hanse migrate ethereum manifest");
  plan_manifest();
  EXPECT_TEXT(error_text(sign_as(4)), "not a validator");
  EXPECT_EQ(sign_as(1).value().signer, test_address(1));
}

TEST_F(Signing, RejectsAManifestFromAnotherState) {
  write_small_file(manifest_path(*import_.migration), TestImport().manifest().text, kPublicMode).value();
  EXPECT_TEXT(error_text(sign_as(1)), "old_state_root");
}

TEST_F(Signing, RejectsAManifestWithMembersThatWereChosenElsewhere) {
  plan_manifest();
  Genesis theirs = test_planned_genesis();
  theirs.config.sealers = {{.node = test_key(66).public_key}};
  write_small_file(manifest_path(*import_.migration), import_.manifest(theirs).text, kPublicMode).value();
  EXPECT_TEXT(error_text(sign_as(1)), "was not written here");
}

TEST_F(Signing, SignsASecondManifestOnlyIfToldWhichOneItReplaces) {
  const Hash first = plan_manifest().hash();
  EXPECT_TRUE(sign_as(1));
  std::filesystem::remove(sign_as(1).value().file);
  const Hash second = plan_manifest(1'000'000).hash();
  EXPECT_TEXT(error_text(sign_as(1)), "--replace " + to_hex0x(first));
  EXPECT_FALSE(sign_as(2));
  EXPECT_FALSE(sign_as(1, second));
  EXPECT_TRUE(sign_as(1, first));
  EXPECT_TRUE(sign_as(2));
  plan_manifest();
  EXPECT_TEXT(error_text(sign_as(1)), "--replace " + to_hex0x(second));
}

TEST(SigningWithABlocker, IsRefused) {
  const TestImport import(R"("0x0000000000000000000000000000000000001000": {"balance": "0", "code": "0x00"})");
  save_manifest(*import.migration, import.manifest()).value();
  EXPECT_TEXT(error_text(sign_manifest(*import.migration, test_key(1))), "cannot move");
}

}  // namespace
}  // namespace hanse::handover
