// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/genesis.hpp"

#include <algorithm>
#include <limits>

#include "base/config_file.hpp"
#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "os/files.hpp"
#include "protocol/limits.hpp"
#include "protocol/rotation.hpp"
#include "protocol/settings.hpp"

namespace hanse {
namespace {

constexpr std::uint64_t kU32Max = std::numeric_limits<std::uint32_t>::max();

// A numeric key: what stands in the file goes to `member`, within bounds; the rest of the rules is check_config's.
template <class Int>
Result<void> read_number(ConfigFile& file, std::string_view section, std::string_view key, Int& member,
                         std::uint64_t max) {
  const auto number = TRY(file.number_or(section, key, member, 0, max));
  member = static_cast<Int>(number);
  return {};
}

Result<void> read_limits(ConfigFile& file, Genesis& genesis) {
  constexpr std::uint64_t kAny = std::numeric_limits<std::uint64_t>::max();
  GroupConfig& config = genesis.config;
  constexpr std::uint64_t kTimeMax = std::numeric_limits<TimeMs>::max();
  TRY(read_number(file, "chain", "timestamp_ms", genesis.timestamp_ms, kTimeMax));
  TRY(read_number(file, "web3", "chain_id", config.web3_chain_id, kAny));
  TRY(read_number(file, "consensus", "tx_count_limit", config.tx_count_limit, kU32Max));
  TRY(read_number(file, "consensus", "leader_period", config.leader_period, kU32Max));
  TRY(read_number(file, "consensus", "empty_blocks", config.empty_blocks, kU32Max));
  TRY(read_number(file, "consensus", "empty_block_period_ms", config.empty_block_period_ms, kU32Max));
  TRY(read_number(file, "tx", "gas_limit", config.tx_gas_limit, kAny));
  TRY(read_number(file, "tx", "block_gas_limit", config.block_gas_limit, kAny));
  TRY(read_number(file, "tx", "block_limit", config.block_limit_span, kU32Max));
  if (!file.find("tx", "block_gas_limit"))  // a transaction that is allowed has room in a block
    config.block_gas_limit = std::max(config.block_gas_limit, config.tx_gas_limit);
  const auto price = U256::from_decimal(file.text_or("tx", "gas_price", "0"));
  if (!price) return std::unexpected(file.error_at("tx", "gas_price", price.error().text));
  config.gas_price = *price;
  return {};
}

Result<void> read_chain(ConfigFile& file, GroupConfig& config) {
  const auto sm = TRY(file.flag_or("chain", "sm_crypto", false));
  config.suite = sm ? Suite::sm : Suite::standard;
  config.chain_id = file.text_or("chain", "chain_id", config.chain_id);
  config.group_id = file.text_or("chain", "group_id", config.group_id);
  return {};
}

Result<NodeId> read_node(ConfigFile& file, std::string_view key, std::string_view text) {
  const auto node = fixed_from_hex<NodeId::kSize>(text);
  if (!node) return std::unexpected(file.error_at("consensus", key, "has an invalid node ID: " + node.error().text));
  return *node;
}

Result<Sealer> read_sealer(ConfigFile& file, const std::string& key, std::string_view text) {
  const std::size_t colon = text.find(':');
  if (colon == text.npos)
    return std::unexpected(file.error_at("consensus", key, "must have the form <node id>:<weight>"));
  const auto node = TRY(read_node(file, key, text.substr(0, colon)));
  const std::size_t second = std::min(text.find(':', colon + 1), text.size());
  const auto weight = U256::from_decimal(text.substr(colon + 1, second - colon - 1));
  if (!weight || !weight->fits_u64()) return std::unexpected(file.error_at("consensus", key, "has an invalid weight"));
  const auto term_weight = number_in(second < text.size() ? text.substr(second + 1) : "0", 0, kSealerWeightMax);
  if (!term_weight)
    return std::unexpected(
        file.error_at("consensus", key, fmt::format("must have a term weight from 0 to {}", kSealerWeightMax)));
  return Sealer{node, weight->limbs[0], *term_weight};
}

// node.0, node.1, … without a gap: a NodeIndex is a place in this list.
Result<void> read_members(ConfigFile& file, GroupConfig& config) {
  for (std::size_t i = 0;; ++i) {
    const std::string key = fmt::format("node.{}", i);
    const auto text = file.find("consensus", key);
    if (!text) break;
    config.sealers.push_back(TRY(read_sealer(file, key, *text)));
  }
  for (std::size_t i = 0;; ++i) {
    const std::string key = fmt::format("observer.{}", i);
    const auto text = file.find("consensus", key);
    if (!text) break;
    config.observers.push_back(TRY(read_node(file, key, *text)));
  }
  return {};
}

constexpr std::pair<std::string_view, std::uint32_t Rotation::*> kRotationKeys[] = {
    {"epoch_sealer_num", &Rotation::seats}, {"epoch_block_num", &Rotation::period}, {"turn_ms", &Rotation::turn_ms}};

// After the members, of which the first get the seats of a rotating committee.
Result<void> read_consensus(ConfigFile& file, GroupConfig& config) {
  const std::string name = in_lower_case(file.text_or("consensus", "consensus_type", "pbft"));
  const auto kind = consensus_named(name);
  if (!kind)
    return std::unexpected(
        file.error_at("consensus", "consensus_type", fmt::format("must be pbft, raft or rpbft, got \"{:.64}\"", name)));
  Rotation rotation;
  for (const auto& [key, member] : kRotationKeys) {
    if (*kind != ConsensusKind::rpbft && file.find("consensus", key))
      return std::unexpected(file.error_at("consensus", key, "requires consensus_type = rpbft"));
    TRY(read_number(file, "consensus", key, rotation.*member, kU32Max));
  }
  if (*kind == ConsensusKind::rpbft) begin_rotation(config, rotation);
  else choose_consensus(config.features, *kind);
  return {};
}

std::string consensus_text(const GroupConfig& config) {
  std::string text;
  if (consensus_of(config) != ConsensusKind::pbft)
    text = fmt::format("consensus_type = {}\n", name_of(consensus_of(config)));
  if (config.rotation)
    for (const auto& [key, member] : kRotationKeys) text += fmt::format("{} = {}\n", key, (*config.rotation).*member);
  for (std::size_t index = 0; const Sealer& sealer : sealers_and_candidates(config)) {
    text += fmt::format("node.{} = {}:{}", index++, to_hex(sealer.node), sealer.weight);
    text += sealer.term_weight == 0 ? "\n" : fmt::format(":{}\n", sealer.term_weight);
  }
  return text;
}

// These are written as consensus_type.
bool is_consensus_kind(const NamedFeature& feature) { return consensus_named(feature.name).has_value(); }

Result<void> read_features(ConfigFile& file, Features& features) {
  for (const NamedFeature& each : kFeatures) {
    if (is_consensus_kind(each)) continue;
    const auto value = file.find("features", each.name);
    if (!value) continue;
    if (*value != "1")
      return std::unexpected(file.error_at("features", each.name, "must be 1; remove the key to disable the feature"));
    features.set(each.feature);
  }
  return {};
}

// Call it last, because change_setting() checks the whole configuration.
Result<void> read_adjusted_limits(ConfigFile& file, GroupConfig& config) {
  for (const std::string_view key : {kCodeSizeLimitKey, kDeclaredGasLimitKey}) {
    const auto value = file.find("tx", key);
    if (!value) continue;
    if (!config.features.has(Feature::adjustable_limits))
      return std::unexpected(file.error_at("tx", key, "requires adjustable_limits = 1 in [features]"));
    if (const auto changed = change_setting(config, key, *value, 0); !changed)
      return std::unexpected(file.error_at("tx", key, "cannot be set: " + changed.error().text));
  }
  return {};
}

Result<void> read_balances(ConfigFile& file, std::map<Address, U256>& balances) {
  U256 total;
  for (const std::string& key : file.keys("alloc")) {
    const auto address = fixed_from_hex<Address::kSize>(key);
    if (!address)
      return std::unexpected(file.error_at("alloc", key, "is not a valid address: " + address.error().text));
    const auto balance = U256::from_decimal(*file.find("alloc", key));
    if (!balance) return std::unexpected(file.error_at("alloc", key, balance.error().text));
    if (!add_to(total, *balance))
      return std::unexpected(file.error_at("alloc", key, "overflows the total balance, which must fit in 256 bits"));
    if (!balances.emplace(*address, *balance).second)
      return std::unexpected(file.error_at("alloc", key, "is listed twice"));
  }
  return {};
}

Result<Governor> read_governor(ConfigFile& file, const std::string& key, std::string_view text) {
  const std::size_t colon = text.find(':');
  if (colon == text.npos)
    return std::unexpected(file.error_at("governance", key, "must have the form <address>:<weight>"));
  const auto account = fixed_from_hex<Address::kSize>(text.substr(0, colon));
  if (!account)
    return std::unexpected(file.error_at("governance", key, "has an invalid address: " + account.error().text));
  const auto weight = number_in(text.substr(colon + 1), 1, kGovernorWeightMax);
  if (!weight)
    return std::unexpected(
        file.error_at("governance", key, fmt::format("must have a weight from 1 to {}", kGovernorWeightMax)));
  return Governor{*account, static_cast<std::uint32_t>(*weight)};
}

// governor.0, governor.1, … without a gap. Whoever names governors wants the group to be governed.
Result<void> read_committee(ConfigFile& file, Genesis& genesis) {
  Committee& committee = genesis.committee;
  for (std::size_t i = 0;; ++i) {
    const std::string key = fmt::format("governor.{}", i);
    const auto text = file.find("governance", key);
    if (!text) break;
    committee.governors.push_back(TRY(read_governor(file, key, *text)));
  }
  Features& features = genesis.config.features;
  if (committee.governors.empty() && !features.has(Feature::governance)) return {};
  features.set(Feature::governance);
  TRY(read_number(file, "governance", "participates_rate", committee.rates.voted, 100));
  TRY(read_number(file, "governance", "win_rate", committee.rates.agreed, 100));
  committee.rules = 0;  // of a genesis that is older than the key
  TRY(read_number(file, "governance", "rules", committee.rules, kNewestCommitteeRules));
  if (const auto good = check_committee(committee); !good)
    return std::unexpected(file.error_at("governance", "governor.0", good.error().text));
  return {};
}

std::string committee_text(const Committee& committee) {
  if (committee.governors.empty()) return {};
  std::string text = fmt::format("\n[governance]\nparticipates_rate = {}\nwin_rate = {}\n", committee.rates.voted,
                                 committee.rates.agreed);
  if (committee.rules != 0) text += fmt::format("rules = {}\n", committee.rules);
  for (std::size_t i = 0; i < committee.governors.size(); ++i)
    text += fmt::format("governor.{} = {}:{}\n", i, to_hex0x(committee.governors[i].account),
                        committee.governors[i].weight);
  return text;
}

constexpr std::pair<std::string_view, Hash ImportedHistory::*> kImportHashes[] = {
    {"last_hash", &ImportedHistory::last_hash},
    {"history_hash", &ImportedHistory::history_hash},
    {"state_root", &ImportedHistory::state_root}};

Result<void> read_import(ConfigFile& file, Genesis& genesis) {
  constexpr std::uint64_t kLastBlockMax = std::uint64_t{1} << 60;
  if (file.keys("import").empty()) return {};
  ImportedHistory& history = genesis.imported.emplace();
  if (!file.find("import", "last_block")) return std::unexpected(file.error_at("import", "last_block", "is missing"));
  TRY(read_number(file, "import", "last_block", history.last_block, kLastBlockMax));
  for (const auto& [key, member] : kImportHashes) {
    const auto hash = fixed_from_hex<Hash::kSize>(file.text_or("import", key, ""));
    if (!hash) return std::unexpected(file.error_at("import", key, "must be a hash of 32 bytes in hex"));
    history.*member = *hash;
  }
  if (const auto good = check_can_import(genesis); !good)
    return std::unexpected(file.error_at("import", "last_block", "is not allowed: " + good.error().text));
  return {};
}

std::string import_text(const std::optional<ImportedHistory>& history) {
  if (!history) return {};
  std::string text = fmt::format("\n[import]\nlast_block = {}\n", history->last_block);
  for (const auto& [key, member] : kImportHashes) text += fmt::format("{} = {}\n", key, to_hex0x((*history).*member));
  return text;
}

std::map<std::string, std::string> entries_of(std::string_view text) {
  std::map<std::string, std::string> entries{{"consensus.consensus_type", "pbft"}};
  std::string section;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    const std::size_t equals = line.find(" = ");
    if (line.starts_with('[')) section = line.substr(1, line.size() - 2);
    else if (equals != line.npos) entries[fmt::format("{}.{}", section, line.substr(0, equals))] = line.substr(equals + 3);
  }
  return entries;
}

}  // namespace

Result<Genesis> Genesis::parse(std::string_view saved, const std::string& name) {
  auto file = TRY(ConfigFile::parse(saved, name));
  Genesis genesis;
  TRY(read_chain(file, genesis.config));
  TRY(read_limits(file, genesis));
  TRY(read_members(file, genesis.config));
  TRY(read_consensus(file, genesis.config));
  TRY(read_features(file, genesis.config.features));
  TRY(read_balances(file, genesis.balances));
  TRY(read_committee(file, genesis));
  TRY(read_import(file, genesis));
  TRY(read_adjusted_limits(file, genesis.config));
  TRY(file.check_all_read());
  if (auto good = check_config(genesis.config); !good) return fail(Code::bad_config, "{}: {}", name, good.error().text);
  return genesis;
}

Result<Genesis> Genesis::load(const std::string& path) {
  const auto saved = read_small_file(path);
  return saved ? parse(*saved, path) : pass(saved);
}

std::string Genesis::to_text() const {
  std::string text = fmt::format(
      "[chain]\nsm_crypto = {}\nchain_id = {}\ngroup_id = {}\ntimestamp_ms = {}\n\n[web3]\nchain_id = {}\n\n[consensus]\n"
      "tx_count_limit = {}\nleader_period = {}\n",
      config.suite == Suite::sm, config.chain_id, config.group_id, timestamp_ms, config.web3_chain_id,
      config.tx_count_limit, config.leader_period);
  // A key that a genesis need not have is written only where it says something: the text stays what it was.
  if (config.empty_blocks != 0) text += fmt::format("empty_blocks = {}\n", config.empty_blocks);
  if (config.empty_block_period_ms != 0)
    text += fmt::format("empty_block_period_ms = {}\n", config.empty_block_period_ms);
  text += consensus_text(config);
  for (std::size_t i = 0; i < config.observers.size(); ++i)
    text += fmt::format("observer.{} = {}\n", i, to_hex(config.observers[i]));
  text +=
      fmt::format("\n[tx]\ngas_limit = {}\nblock_gas_limit = {}\ngas_price = {}\nblock_limit = {}\n",
                  config.tx_gas_limit, config.block_gas_limit, config.gas_price.to_decimal(), config.block_limit_span);
  for (const std::string_view key : {kCodeSizeLimitKey, kDeclaredGasLimitKey})
    if (const std::uint64_t limit = adjusted_limit(config, key)) text += fmt::format("{} = {}\n", key, limit);
  text += "\n[features]\n";
  for (const NamedFeature& each : kFeatures)
    if (config.features.has(each.feature) && !is_consensus_kind(each)) text += fmt::format("{} = 1\n", each.name);
  text += "\n[alloc]\n";
  for (const auto& [address, balance] : balances)
    text += fmt::format("{} = {}\n", to_hex0x(address), balance.to_decimal());
  return text + committee_text(committee) + import_text(imported);
}

BlockHeader genesis_header(const Genesis& genesis, const Hash& state_root) {
  BlockHeader header{.number = genesis.number(), .state_root = state_root, .timestamp_ms = genesis.timestamp_ms};
  if (genesis.imported) header.parent_hash = genesis.imported->history_hash;
  for (const Sealer& sealer : genesis.config.sealers) {
    header.sealer_list.push_back(sealer.node);
    header.weights.push_back(static_cast<std::int64_t>(sealer.weight));
  }
  header.extra_data = to_bytes(genesis.to_text());
  return header;
}

Result<void> check_can_import(const Genesis& genesis) {
  const Features features = genesis.config.features;
  const auto needs = [](std::string_view what) {
    return fail(Code::bad_config, "a group with imported history {}", what);
  };
  if (genesis.config.suite != Suite::standard) return needs("cannot use SM cryptography");
  if (!features.has(Feature::state_trie) || !features.has(Feature::ethereum_header))
    return needs("needs the features state_trie and ethereum_header");
  if (features.has(Feature::native_rules)) return needs("cannot use native_rules");
  if (!genesis.balances.empty()) return needs("cannot fund accounts in [alloc]");
  return {};
}

std::string genesis_difference(std::string_view here, std::string_view there) {
  const auto ours = entries_of(here), theirs = entries_of(there);
  for (const auto& [key, value] : ours) {
    const auto other = theirs.find(key);
    if (other == theirs.end()) return fmt::format("{}: {} here, absent there", key, value);
    if (other->second != value) return fmt::format("{}: {} here, {} there", key, value, other->second);
  }
  for (const auto& [key, value] : theirs)
    if (!ours.contains(key)) return fmt::format("{}: absent here, {} there", key, value);
  return here == there ? "" : "the genesis files differ, although all keys match";
}

}  // namespace hanse
