// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/migration/ethereum_output.hpp"

#include <fmt/ranges.h>

#include "base/hex.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

constexpr ExitCode kMoveIsInvalid{3};

Answer with_verdict(std::string text, std::string json, const Verdict& verdict) {
  return {std::move(text), std::move(json), verdict.has_failed() ? kMoveIsInvalid : kDone, verdict};
}

void write_texts(JsonWriter& json, const std::vector<std::string>& texts) {
  json.begin_array();
  for (const std::string& text : texts) json.text(text);
  json.end_array();
}

void write_addresses(JsonWriter& json, const std::vector<Address>& addresses) {
  json.begin_array();
  for (const Address& address : addresses) json.hex(address);
  json.end_array();
}

// Opens an object.
JsonWriter status_json(const replay::MigrationStatus& status) {
  JsonWriter json;
  json.begin_object().key("genesis_hash").hex(status.genesis_hash).key("last_block").number(status.last_block);
  json.key("last_hash").hex(status.last_hash).key("state_root").hex(status.header.state_root);
  write_addresses(json.key("validators"), status.validators);
  json.key("quorum").number(std::uint64_t{status.quorum});
  return json;
}

}  // namespace

Answer render_migration(const replay::Migration& migration, const replay::MigrationStatus& status) {
  const std::uint64_t chain_id = migration.config().chain_id;
  const std::string_view consensus = name_of(status.rules.consensus);
  JsonWriter json = status_json(status);
  const std::string_view client = name_of(migration.config().client);
  std::vector<std::string> warnings;
  if (const auto& keys = migration.config().ignored_keys; !keys.empty())
    warnings.push_back(fmt::format("{} ignores these keys: {}", client, fmt::join(keys, ", ")));
  if (status.rules.consensus == replay::Consensus::ethash ||
      status.rules.consensus == replay::Consensus::proof_of_stake)
    warnings.emplace_back("this chain can be imported, but only Clique, IBFT and QBFT chains can move");
  std::string text = fmt::format("{}: {} chain {} with the genesis hash {}\n", migration.directory(), consensus,
                                 chain_id, to_hex0x(status.genesis_hash));
  text += fmt::format("client: {}; if the old nodes run another, repeat this command with --client\n", client);
  for (const std::string& warning : warnings) text += fmt::format("warning: {}\n", warning);
  text += fmt::format("next: hanse migrate ethereum import {} --rpc URL", migration.directory());
  json.key("chain_id").number(chain_id).key("consensus").text(consensus).key("client").text(client);
  write_texts(json.key("warnings"), warnings);
  return {text, json.end_object().take()};
}

Answer render_import(const replay::ImportResult& result, const replay::MigrationStatus& status) {
  std::string text = fmt::format("imported {} block(s) with {} transaction(s)\nlast block {}, hash {}\nstate root {}\n",
                                 result.blocks, result.transactions, status.last_block, to_hex0x(status.last_hash),
                                 to_hex0x(status.header.state_root));
  if (result.unconfirmed_blocks > 0)
    text += fmt::format("left out the latest {} block(s), which may still be replaced; --last-block imports them\n",
                        result.unconfirmed_blocks);
  if (result.was_stopped) text += "stopped; run the command again to resume\n";
  JsonWriter json = status_json(status);
  json.key("blocks").number(result.blocks).key("transactions").number(result.transactions);
  json.key("unconfirmed_blocks").number(result.unconfirmed_blocks).key("stopped").boolean(result.was_stopped);
  return {text, json.end_object().take()};
}

Answer render_check(const handover::CheckReport& report, const std::vector<std::string>& skipped) {
  constexpr std::array<std::string_view, 3> kSeverities{"blocker", "warning", "unchecked"};
  std::array<std::size_t, kSeverities.size()> counts{};
  std::string text;
  JsonWriter json;
  json.begin_object().key("last_block").number(report.last_block).key("repeated_calls").number(report.repeated_calls);
  json.key("findings").begin_array();
  for (const handover::Finding& finding : report.findings) {
    const std::size_t severity = std::to_underlying(finding.severity);
    ++counts.at(severity);
    text += fmt::format("{} ({}): {}\n  remedy: {}\n", kSeverities.at(severity), finding.kind, finding.text,
                        finding.remedy);
    json.begin_object().key("kind").text(finding.kind).key("severity").text(kSeverities.at(severity));
    json.key("text").text(finding.text).key("remedy").text(finding.remedy).end_object();
  }
  text += fmt::format("checked blocks 0 to {}, and repeated {} call(s): {} blocker(s), {} warning(s), {} unchecked",
                      report.last_block, report.repeated_calls, counts[0], counts[1], counts[2]);
  return with_verdict(text, json.end_array().end_object().take(), report.verdict(skipped));
}

Answer render_manifest(const handover::Manifest& manifest, const replay::Migration& migration,
                       const replay::MigrationStatus& status) {
  const std::string file = handover::manifest_path(migration);
  JsonWriter json = status_json(status);
  json.key("file").text(file).key("hash").hex(manifest.hash());
  return {fmt::format("wrote {} for the last block {}\nmanifest hash: {}\nnext: check that every member has this hash. "
                      "Then {} of the {} validator(s) sign it, with personal_sign in a wallet or with:\n"
                      "  hanse migrate ethereum sign {} --key FILE",
                      file, status.last_block, to_hex0x(manifest.hash()), status.quorum, status.validators.size(),
                      migration.directory()),
          json.end_object().take()};
}

Answer render_signature(const handover::SignedManifest& result) {
  JsonWriter json;
  json.begin_object().key("file").text(result.file).key("signer").hex(result.signer);
  return {fmt::format("signed the manifest {} for the last block {}\nnext: send this file to all members:\n{}",
                      to_hex0x(result.manifest.hash()), result.manifest.genesis.imported->last_block, result.file),
          json.key("manifest").hex(result.manifest.hash()).end_object().take()};
}

Answer render_switch(const handover::SwitchResult& result, const std::string& chain_directory) {
  const Genesis& genesis = result.manifest.genesis;
  std::string text =
      fmt::format("{} validator(s) signed the manifest {}\n", result.signers.size(), to_hex0x(result.manifest.hash()));
  if (!result.unchanged.empty()) text += fmt::format("already switched: {}\n", fmt::join(result.unchanged, ", "));
  if (!result.switched.empty()) text += fmt::format("switched: {}\n", fmt::join(result.switched, ", "));
  text += fmt::format("group {} continues chain {}, and its genesis is block {}\nnext: hanse chain start {}",
                      genesis.config.group_id, genesis.config.web3_chain_id, genesis.number(), chain_directory);
  JsonWriter json;
  json.begin_object().key("manifest").hex(result.manifest.hash()).key("genesis_block").number(genesis.number());
  write_addresses(json.key("signers"), result.signers);
  write_texts(json.key("switched"), result.switched);
  write_texts(json.key("unchanged"), result.unchanged);
  return {text, json.end_object().take()};
}

Answer render_comparison(const handover::Comparison& result) {
  const handover::Differences& differences = result.differences;
  std::string text;
  JsonWriter json;
  json.begin_object().key("accounts").number(result.accounts).key("slots").number(result.slots);
  json.key("blocks").number(result.blocks).key("transactions").number(result.transactions);
  json.key("logs").number(result.logs).key("difference_count").number(differences.count);
  write_texts(json.key("differences"), differences.first);
  write_texts(json.key("unanswered_count").number(result.unanswered.count).key("unanswered"), result.unanswered.first);
  json.key("expected_differences").begin_object();
  for (const auto& [field, reason] : differences.expected) {
    text += fmt::format("{} differs as expected: {}\n", field, reason);
    json.key(field).text(reason);
  }
  for (const std::string& difference : differences.first) text += fmt::format("difference: {}\n", difference);
  for (const std::string& query : result.unanswered.first) text += fmt::format("unchecked: {}\n", query);
  text += fmt::format(
      "compared {} account(s), {} slot(s), {} block(s), {} transaction(s) with their receipts, and {} log(s): {} "
      "difference(s)",
      result.accounts, result.slots, result.blocks, result.transactions, result.logs, differences.count);
  return with_verdict(text, json.end_object().end_object().take(), result.verdict());
}

Answer render_verification(const handover::Verification& result) {
  const bool is_valid = result.failure.empty();
  std::string text;
  for (const std::string& assumption : result.assumptions) text += fmt::format("assumed: {}\n", assumption);
  for (const std::string& fact : result.facts) text += fmt::format("verified: {}\n", fact);
  text += is_valid ? "the move is valid" : "FAILED: " + result.failure;
  JsonWriter json;
  write_texts(json.begin_object().key("valid").boolean(is_valid).key("verified"), result.facts);
  write_texts(json.key("assumed"), result.assumptions);
  if (!is_valid) json.key("failure").text(result.failure);
  return with_verdict(text, json.end_object().take(), result.verdict());
}

}  // namespace hanse::cli
