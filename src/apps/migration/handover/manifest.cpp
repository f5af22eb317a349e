// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/migration/handover/manifest.hpp"

#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "base/hex.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"
#include "codec/json_depth.hpp"
#include "codec/json_writer.hpp"
#include "os/files.hpp"
#include "protocol/limits.hpp"

namespace hanse::handover {
namespace {

constexpr std::string_view kManifestFormat = "hanse-ethereum-migration-1";
// Free-gas networks often have a gas limit near 2^53, with which one endless loop would halt the group.
constexpr std::uint64_t kInheritedGasLimitMax = 3'000'000'000;

Result<void> check_planned_genesis(const Genesis& planned) {
  const auto refuse = [&](std::string_view cause, std::string_view options) {
    return fail(Code::bad_config, "group {} {}; create the new chain again without {}", planned.config.group_id, cause,
                options);
  };
  const Features& features = planned.config.features;
  if (planned.config.suite != Suite::standard) return refuse("uses SM cryptography", "--sm");
  if (features.has(Feature::native_rules)) return refuse("uses native rules", "--native");
  if (!features.has(Feature::state_trie) || !features.has(Feature::ethereum_header))
    return fail(Code::bad_config,
                "group {} lacks the feature state_trie or ethereum_header; create the new chain again",
                planned.config.group_id);
  if (!planned.balances.empty())
    return refuse("funds accounts in [alloc], but all balances must come from the old chain", "--fund-test-accounts");
  return {};
}

std::string string_array(const std::vector<std::string>& items) {
  std::vector<std::string> lines;
  lines.reserve(items.size());
  for (const std::string& item : items) lines.push_back("\n    " + JsonWriter().text(item).take());
  return fmt::format("[{}\n  ]", fmt::join(lines, ","));
}

std::string manifest_text(const replay::MigrationStatus& status, std::uint64_t empty_accounts, const Genesis& genesis) {
  const auto hex = [](const Hash& hash) { return JsonWriter().hex(hash).take(); };
  const auto name = [](std::string_view text) { return JsonWriter().text(text).take(); };
  std::vector<std::string> validators;
  validators.reserve(status.validators.size());
  for (const Address& validator : status.validators) validators.push_back(to_hex0x(validator));
  const BlockHeader first = genesis_header(genesis, genesis.imported->state_root);
  const std::pair<std::string_view, std::string> members[] = {
      {"format", name(kManifestFormat)},
      {"chain_id", fmt::to_string(genesis.config.web3_chain_id)},
      {"consensus", name(name_of(status.rules.consensus))},
      {"old_genesis_hash", hex(status.genesis_hash)},
      {"last_block", fmt::to_string(status.last_block)},
      {"last_block_hash", hex(status.last_hash)},
      {"old_state_root", hex(status.header.state_root)},
      {"history_hash", hex(status.history_hash)},
      {"transactions", fmt::to_string(status.totals.transactions)},
      {"logs", fmt::to_string(status.totals.logs)},
      {"validators", string_array(validators)},
      {"quorum", fmt::to_string(status.quorum)},
      {"dropped_empty_accounts", fmt::to_string(empty_accounts)},
      {"dropped_private_payloads", fmt::to_string(status.totals.private_transactions)},
      {"genesis", string_array(split(trimmed(genesis.to_text()), '\n'))},
      {"new_genesis_hash", hex(header_hash(Suite::standard, first))},
  };
  std::vector<std::string> lines;
  for (const auto& [key, value] : members) lines.push_back(fmt::format("  \"{}\": {}", key, value));
  return fmt::format("{{\n{}\n}}\n", fmt::join(lines, ",\n"));
}

std::string manifest_difference(const Manifest& saved, const Manifest& computed) {
  const auto theirs = nlohmann::json::parse(saved.text), ours = nlohmann::json::parse(computed.text);
  std::vector<std::string> differences;
  for (const auto& [key, value] : ours.items()) {
    const nlohmann::json other = theirs.value(key, nlohmann::json());
    if (key != "genesis" && other != value)
      differences.push_back(fmt::format("{} is {:.200}, but should be {}", key, other.dump(), value.dump()));
  }
  if (const auto text = genesis_difference(saved.genesis.to_text(), computed.genesis.to_text()); !text.empty())
    differences.push_back(fmt::format("its genesis (here) differs from the computed one (there): {}", text));
  if (differences.empty()) return "it has extra members or was reformatted";
  return fmt::format("{}", fmt::join(differences, "; "));
}

void inherit_limit(GroupConfig& config, std::string_view key, std::uint64_t old_limit, std::uint64_t default_limit) {
  if (old_limit <= default_limit || adjusted_limit(config, key) != 0) return;
  config.features.set(Feature::adjustable_limits);
  const auto at = std::ranges::lower_bound(config.settings, key, {}, &Setting::key);
  config.settings.insert(at, {std::string(key), std::to_string(old_limit)});
}

}  // namespace

GroupConfig continued_config(GroupConfig config, std::uint64_t chain_id, const replay::MigrationStatus& status,
                             OldLimits limits) {
  const std::uint64_t old_limit = std::max(status.header.gas_limit, status.totals.tx_gas_limit_max);
  config.web3_chain_id = chain_id;
  config.tx_gas_limit = std::max(config.tx_gas_limit, std::min(old_limit, kInheritedGasLimitMax));
  config.block_gas_limit = std::max(config.block_gas_limit, config.tx_gas_limit);
  if (limits == OldLimits::dropped) return config;
  constexpr std::uint64_t kSettingMax = std::numeric_limits<std::int64_t>::max();
  inherit_limit(config, kCodeSizeLimitKey, std::min(status.rules.code_size_max, kCodeSizeLimitMax), kCodeSizeMax);
  inherit_limit(config, kDeclaredGasLimitKey, std::min(old_limit, kSettingMax), config.tx_gas_limit);
  return config;
}

Result<Manifest> make_manifest(const replay::Migration& migration, Genesis planned, OldLimits limits) {
  TRY(check_planned_genesis(planned));
  const auto status = TRY(migration.status());
  const ledger::HistoryWriter& writer = migration.writer();
  if (planned.imported) limits = OldLimits::dropped;  // An earlier result already has the limits that were agreed.
  planned.config = continued_config(planned.config, migration.config().chain_id, status, limits);
  planned.timestamp_ms = std::max(planned.timestamp_ms, writer.progress()->time_ms);
  planned.imported = TRY(writer.history_for(planned));
  auto genesis = TRY(Genesis::parse(planned.to_text(), "the new genesis"));
  const auto empty_accounts = TRY(writer.empty_accounts());
  std::string text = manifest_text(status, empty_accounts.size(), genesis);
  return Manifest{std::move(text), std::move(genesis)};
}

Result<Manifest> parse_manifest(std::string_view saved, const std::string& name) {
  const std::string decoded = TRY(decode_text(saved, name));
  std::string text = fmt::format("{}\n", trimmed(decoded));
  const auto json = exceeds_json_depth(text, 2) ? nlohmann::json() : nlohmann::json::parse(text, nullptr, false);
  if (!json.is_object()) return fail(Code::bad_encoding, "{} is not a manifest: it is truncated, or not JSON", name);
  if (json.value("format", nlohmann::json()) != nlohmann::json(std::string(kManifestFormat)))
    return fail(Code::bad_encoding, "{} is not a manifest of the format {}", name, kManifestFormat);
  std::string genesis_text;
  for (const auto& line : json.value("genesis", nlohmann::json())) {
    if (!line.is_string()) return fail(Code::bad_encoding, "the genesis in the manifest {} is not text", name);
    genesis_text += line.get<std::string>() + "\n";
  }
  auto genesis = TRY(Genesis::parse(genesis_text, "the genesis in the manifest " + name));
  if (!genesis.imported) return fail(Code::bad_config, "the genesis in the manifest {} lacks [import]", name);
  return Manifest{std::move(text), std::move(genesis)};
}

Result<Manifest> load_manifest(const std::string& path) {
  const auto saved = TRY(read_small_file(path));
  return parse_manifest(saved, path);
}

Result<void> check_same_manifest(const Manifest& saved, const Manifest& computed) {
  if (saved.text == computed.text) return {};
  if (saved.genesis.number() != computed.genesis.number())
    return fail(Code::wrong_genesis,
                "the manifest's last_block is {}, but the import ends at block {}. Agree on one last block, and run "
                "`hanse migrate ethereum manifest` again",
                saved.genesis.number() - 1, computed.genesis.number() - 1);
  return fail(Code::wrong_genesis, "the manifest does not match what was computed here: {}",
              printable(manifest_difference(saved, computed)));
}

Result<void> check_manifest(const replay::Migration& migration, const Manifest& saved) {
  const auto computed = TRY(make_manifest(migration, saved.genesis));
  return check_same_manifest(saved, computed);
}

}  // namespace hanse::handover
