// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/handover/check.hpp"

#include <gtest/gtest.h>

#include "apps/migration/handover/code_scan.hpp"
#include "apps/migration/handover/differences.hpp"
#include "apps/migration/handover/findings.hpp"
#include "apps/migration/handover/imported_state.hpp"
#include "apps/migration/handover/test_import.hpp"
#include "computing/executor/begin_block.hpp"
#include "computing/executor/run_transaction.hpp"
#include "protocol/system_contracts.hpp"
#include "storage/state/map_state.hpp"

namespace hanse::handover {
namespace {

std::string kinds_of(const Findings& findings, Severity severity) {
  std::string kinds;
  for (const Finding& finding : findings)
    if (finding.severity == severity) kinds += (kinds.empty() ? "" : " ") + finding.kind;
  return kinds;
}

std::string alloc_entry(const Address& address, std::string_view members) {
  return fmt::format(R"("{}": {{"balance": "1"{}}})", to_hex0x(address), members);
}

std::string code_member(std::string_view hex) { return fmt::format(R"(, "code": "0x{}")", hex); }

Findings collisions_in(const std::string& alloc, replay::Fork fork = replay::Fork::byzantium) {
  const TestImport import(alloc);
  return find_collisions(*import.migration->writer().view(), fork, test_planned_genesis().config).value();
}

TEST(Collisions, CodeAtAReservedAddressBlocksTheMove) {
  const Address table = Address::of(as_bytes("/tables/0123456789ab"));
  const Address history = fixed_from_hex<Address::kSize>("0000f90827f1c53a10cb7a02335b175320002935").value();
  for (const Address& address :
       {built_in(0x09), built_in(0x100), built_in(0x1000), built_in(0x1fff), built_in(0x10001), table, history})
    EXPECT_EQ(kinds_of(collisions_in(alloc_entry(address, code_member("00"))), Severity::blocker), "address_collision")
        << to_hex(address);
}

TEST(Collisions, StorageBlocksTheMoveButCoinsDoNot) {
  const std::string storage = fmt::format(R"(, "storage": {{"{0}": "{0}"}})", to_hex0x(keccak256({})));
  EXPECT_EQ(kinds_of(collisions_in(alloc_entry(built_in(0x1003), storage)), Severity::blocker), "address_collision");
  const Findings findings = collisions_in(alloc_entry(built_in(0x1fff), ""));
  EXPECT_EQ(kinds_of(findings, Severity::blocker), "");
  EXPECT_EQ(kinds_of(findings, Severity::warning), "reserved_balance");
}

TEST(Collisions, AddressesThatKeepTheirMeaningAreFree) {
  const std::string code = code_member("00");
  const std::string alloc = fmt::format("{},{},{}", alloc_entry(built_in(0x8888), code),
                                        alloc_entry(built_in(0x09), code), alloc_entry(built_in(0x0b), ""));
  EXPECT_TRUE(collisions_in(alloc, replay::Fork::istanbul).empty());
}

TEST(Collisions, TheContractsThatHanseInstallsAreNone) {
  const GroupConfig config = test_planned_genesis().config;
  const executor::BlockContext context{
      .config = &config, .head = {.number = 1}, .block_hash = [](BlockNumber) { return Hash(); }};
  const state::MapState empty;
  executor::Workspace workspace(context, empty);
  executor::begin_block(context, workspace.journal);
  const state::StateDiff diff = workspace.journal.diff().value();
  state::MapState state;
  state.apply(diff);
  std::vector<std::string> entries;
  for (const auto& [key, value] : diff)
    if (const auto address = state::account_in(key)) {
      const Bytes& code = state.rows.at(to_bytes(state::code_key(state.account(*address).code_hash.value())));
      entries.push_back(alloc_entry(*address, code_member(to_hex(code))));
    }
  ASSERT_EQ(entries.size(), 2u);
  EXPECT_TRUE(collisions_in(entries[0] + "," + entries[1]).empty());
}

TEST(CodeScan, SkipsOperandsUnreachableBytesAndMetadata) {
  // PUSH1 0x41, NUMBER, STOP, 0x44, JUMPDEST, PUSH4 0x01020304, and metadata that contains JUMPDEST SELFDESTRUCT.
  const CodeScan scan = scan_code(from_hex("60414300445b6301020304a15bff0003").value());
  EXPECT_EQ(scan.opcodes, decltype(scan.opcodes)().set(0x60).set(0x43).set(0x00).set(0x5b).set(0x63));
  EXPECT_EQ(scan.selectors, std::set<std::uint32_t>{0x01020304});
  EXPECT_TRUE(scan_code(from_hex("630102").value()).selectors.empty());
}

TEST(Check, NamesEachContractThatWillBehaveDifferently) {
  const std::pair<std::string, const char*> cases[] = {
      {"33ff", "selfdestruct"},
      {"44", "difficulty"},
      {"41", "coinbase"},
      {"48", "basefee"},
      {"3a", "gasprice"},
      {"45", "gaslimit"},
      {"43", "block_number"},
      {to_hex(Bytes(kCodeSizeMax + 1)), "code_size"},
      {"ef0100" + to_hex(Address()), "code_prefix"},
      {"63936421d5", "permissioning"},
  };
  std::string alloc = alloc_entry(test_address(99), code_member("600100"));
  for (std::uint64_t key = 10; const auto& [code, kind] : cases)
    alloc += "," + alloc_entry(test_address(key++), code_member(code));
  const TestImport import(alloc);
  const ledger::LedgerView& view = *import.migration->writer().view();
  const Findings findings = find_code_differences(view, replay::Fork::london, {}).value();
  ASSERT_EQ(findings.size(), std::size(cases));
  for (std::size_t i = 0; i < findings.size(); ++i) {
    EXPECT_EQ(findings[i].kind, cases[i].second);
    EXPECT_TRUE(findings[i].text.ends_with("affect " + to_hex0x(test_address(10 + i)))) << findings[i].text;
  }
  EXPECT_EQ(find_code_differences(view, replay::Fork::cancun, {}).value().front().kind, "difficulty");
}

TEST(Check, ReportsASupplyAbove256Bits) {
  const TestImport import(fmt::format(R"("{}": {{"balance": "0x{}"}},{})", to_hex0x(test_address(1)),
                                      std::string(64, 'f'), alloc_entry(test_address(2), "")));
  EXPECT_TEXT(kinds_of(check_chain(*import.migration, {}).value().findings, Severity::warning), "supply");
}

TEST(Check, SaysWhatItCouldNotCheck) {
  const TestImport import(R"("0xbb00000000000000000000000000000000000000": {"balance": "0"})");
  const Findings findings = check_chain(*import.migration, {}).value().findings;
  EXPECT_EQ(kinds_of(findings, Severity::unchecked), "old_node");
  EXPECT_EQ(kinds_of(findings, Severity::warning), "block_period fork node_settings empty_accounts");
  const SwitchedState state(*import.migration->writer().view());
  EXPECT_FALSE(state.get(state::account_key(Address{{0xbb}})).value().has_value());
}

TEST(RuleFindings, FollowFromTheOldRulesAndTheirUse) {
  using Status = replay::MigrationStatus;
  const std::pair<void (*)(Status&), const char*> cases[] = {
      {[](Status&) {}, "fork"},
      {[](Status& status) { status.rules.fork = replay::Fork::osaka; }, "gas_cap"},
      {[](Status& status) { status.rules.block_period_s = 2; }, "block_period fork"},
      {[](Status& status) { status.rules.uses_validator_contract = true; }, "validator_contract fork"},
      {[](Status& status) { status.rules.code_size_max = kCodeSizeMax + 1; }, "fork code_size_limit"},
      {[](Status& status) { status.rules.block_reward = 1; }, "fork block_reward"},
      {[](Status& status) { status.rules.beneficiary = Address(); }, "fork beneficiary"},
      {[](Status& status) { status.header.base_fee = 7; }, "fork base_fee"},
      {[](Status& status) { status.totals.priced_transactions = 1; }, "fork gas_price"},
      {[](Status& status) { status.totals.destroyed_contracts = 1; }, "fork destroyed_contracts"},
      {[](Status& status) { status.totals.tx_gas_limit_max = 300'000'001; }, "fork gas_limit"},
      {[](Status& status) { status.totals.tx_gas_used_max = 300'000'001; }, "fork gas_limit"},
      {[](Status& status) { status.totals.blob_transactions = 1; }, "fork blobs"},
      {[](Status& status) { status.totals.unprotected_transactions = 1; }, "fork unprotected_transactions"},
      {[](Status& status) { status.totals.private_transactions = 1; }, "fork private_transactions"},
  };
  const GroupConfig config = test_planned_genesis().config;
  for (const auto& [change, kinds] : cases) {
    Status status{.rules = {.fork = replay::Fork::prague}, .validators = {Address()}};
    change(status);
    const Findings findings = find_rule_differences({.chain_id = 1}, status, config);
    EXPECT_EQ(kinds_of(findings, Severity::warning), std::string(kinds) + " node_settings");
    EXPECT_EQ(kinds_of(findings, Severity::blocker), "");
  }
  EXPECT_EQ(kinds_of(find_rule_differences({}, {}, config), Severity::blocker), "no_validators chain_id");
}

TEST(MissingMethods, AreListedForTheOldNodesModules) {
  const Findings findings =
      find_missing_methods(std::string(R"({"eth": "1.0", "perm": "1.0", "qbft": "1.0", "web3": "1.0"})"));
  ASSERT_EQ(findings.size(), 1u);
  EXPECT_TEXT(findings[0].text, "eth_sendTransaction");
  EXPECT_TRUE(findings[0].text.ends_with("perm_*, qbft_proposeValidatorVote")) << findings[0].text;
  EXPECT_EQ(kinds_of(find_missing_methods(fail(Code::refused, "disabled")), Severity::unchecked), "rpc_methods");
}

TEST(ResponseComparison, ToleratesOnlyTheListedDifferences) {
  const struct {
    const char *before, *after;
    bool is_bft;
    const char* difference;
  } cases[] = {
      {R"({"a":"0xAB","chainId":null})", R"({"a":"0xab","extra":1})", false, ""},
      {R"({"totalDifficulty":"0x5","raw":"0x01"})", R"({"totalDifficulty":"0x0"})", false, ""},
      {R"({"size":"0x2"})", R"({"size":"0x1"})", true, ""},
      {R"({"size":"0x2"})", R"({"size":"0x1"})", false,
       R"(block 7 .size: "0x2" on the old node, "0x1" on the new node)"},
      {R"({"raw":"0x01"})", R"({"raw":"0x02"})", false, ".raw"},
      {R"({"logs":[{"data":"0x01"}]})", R"({"logs":[{}]})", false, ".logs[0].data"},
      {"[1,2]", "[1,2,3]", false, "2 item(s) on the old node"},
      {"{", "{", false, "malformed"},
  };
  for (const auto& [before, after, is_bft, difference] : cases) {
    Differences differences;
    compare_responses("block 7", before, after, is_bft, differences);
    ASSERT_EQ(differences.count, *difference == 0 ? 0u : 1u) << before;
    for (const std::string& text : differences.first) EXPECT_TEXT(text, difference);
  }
}

}  // namespace
}  // namespace hanse::handover
