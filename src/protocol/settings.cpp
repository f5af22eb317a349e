// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/settings.hpp"

#include <algorithm>
#include <array>
#include <limits>

#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "protocol/limits.hpp"
#include "protocol/payment_id.hpp"
#include "protocol/rotation.hpp"
#include "protocol/transactions/identity.hpp"

namespace hanse {
namespace {

using Number = std::int64_t;
constexpr Number kU32Max = std::numeric_limits<std::uint32_t>::max();
constexpr std::string_view kTxGasLimit = "tx_gas_limit", kBlockGasLimit = "block_gas_limit";

// A number that a member of the configuration holds, or that is only kept for who reads it (no `read`).
struct NumberKey {
  std::string_view name;
  Number min, max;
  Number (*read)(const GroupConfig&);
  void (*write)(GroupConfig&, Number);
  // The newest feature when the key came: a group without it may have members that do not know the key.
  std::optional<Feature> newest = {};
};

template <auto member>
constexpr NumberKey member_key(std::string_view name, Number min, Number max, std::optional<Feature> newest = {}) {
  return {name,
          min,
          max,
          [](const GroupConfig& config) { return static_cast<Number>(config.*member); },
          [](GroupConfig& config, Number value) {
            using Member = std::remove_reference_t<decltype(config.*member)>;
            config.*member = static_cast<Member>(value);
          },
          newest};
}

// Above the least values, which are the original's, check_config has the last word.
constexpr NumberKey kNumbers[] = {
    member_key<&GroupConfig::tx_count_limit>("tx_count_limit", 1, kTxCountLimitMax),
    member_key<&GroupConfig::tx_gas_limit>(kTxGasLimit, 100'000, kBlockGasLimitMax),
    member_key<&GroupConfig::block_gas_limit>(kBlockGasLimit, 100'000, kBlockGasLimitMax),
    member_key<&GroupConfig::leader_period>("consensus_leader_period", 1, kU32Max),
    member_key<&GroupConfig::web3_chain_id>("web3_chain_id", 1, kU32Max),
    member_key<&GroupConfig::empty_blocks>("empty_blocks", 0, kEmptyBlocksMax, Feature::block_hash_history),
    member_key<&GroupConfig::empty_block_period_ms>("empty_block_period_ms", 0, kEmptyBlockPeriodMsMax,
                                                    Feature::block_hash_history),
    {kCodeSizeLimitKey, kCodeSizeMax, kCodeSizeLimitMax,
     [](const GroupConfig& config) { return static_cast<Number>(code_size_limit(config, TransactionKind::web3)); },
     nullptr, Feature::adjustable_limits},
    {kDeclaredGasLimitKey, 100'000, std::numeric_limits<Number>::max(),
     [](const GroupConfig& config) { return static_cast<Number>(declared_gas_limit(config)); }, nullptr,
     Feature::adjustable_limits},
    {kPeriodKey, 1, kU32Max, nullptr, nullptr},
    {kSeatsKey, 1, kU32Max, nullptr, nullptr},
    {"executor_version", 0, kU32Max, nullptr, nullptr},
};

template <auto member>
constexpr NumberKey rotation_key(std::string_view name, Number max) {
  return {name, 1, max, [](const GroupConfig& config) -> Number { return (*config.rotation).*member; },
          [](GroupConfig& config, Number value) {
            (*config.rotation).*member = static_cast<std::uint32_t>(value);
            release_surplus(config);
          }};
}

// In a group that rotates these come before the keys above.
constexpr NumberKey kRotationNumbers[] = {
    rotation_key<&Rotation::seats>(kSeatsKey, kSealerCountMax),
    rotation_key<&Rotation::period>(kPeriodKey, kU32Max),
    rotation_key<&Rotation::turn_ms>(kTurnKey, kTurnMsMax),
};

// Flags of the original. `always`: what it switches on is how this ledger works. `may_be_set`: others read whether it
// is on (setting_of). `absent`: there is nothing to switch on, and who asks for it must know.
enum class Flag { always, may_be_set, absent };
struct NamedFlag {
  std::string_view name;
  Flag flag;
  std::string_view needs = {};  // another flag, first
};
constexpr std::string_view kSharding = "feature_sharding", kTimestamp = "feature_evm_timestamp";
constexpr std::string_view kTermWeightFlag = "feature_rpbft_term_weight", kPaillier = "feature_paillier";
constexpr NamedFlag kFlags[] = {
    {"feature_dmc2serial", Flag::always},
    {"feature_evm_cancun", Flag::always},
    {kTimestamp, Flag::always},  // but where the group has Feature::native_rules
    {"feature_raw_address", Flag::always},
    {"feature_balance", Flag::may_be_set},
    {"feature_balance_precompiled", Flag::may_be_set, "feature_balance"},
    {"feature_balance_policy1", Flag::absent, "feature_balance_precompiled"},
    {"feature_balance_policy2", Flag::absent},
    {kSharding, Flag::absent},          // but where the group has Feature::sharding
    {kRotationFlag, Flag::may_be_set},  // after kAllowRotation
    {kTermWeightFlag, Flag::always},    // where the group rotates
    {"feature_rpbft_vrf_type_secp256k1", Flag::absent},
    {kPaillier, Flag::always},  // both where the group has Feature::privacy_contracts
    {"feature_paillier_add_raw", Flag::always},
    {"feature_evm_address", Flag::absent},
    {"bugfix_revert", Flag::always},
    {"bugfix_statestorage_hash", Flag::always},
    {"bugfix_evm_create2_delegatecall_staticcall_codecopy", Flag::always},
    {"bugfix_event_log_order", Flag::always},
    {"bugfix_call_noaddr_return", Flag::always},
    {"bugfix_precompiled_codehash", Flag::always},
    {"bugfix_dmc_revert", Flag::always},
    {"bugfix_keypage_system_entry_hash", Flag::always},
    {"bugfix_internal_create_redundant_storage", Flag::always},
    {"bugfix_empty_abi_reset", Flag::always},
    {"bugfix_eip55_addr", Flag::always},
    {"bugfix_sharding_call_in_child_executive", Flag::always},
    {"bugfix_internal_create_permission_denied", Flag::always},
    {"bugfix_eoa_as_contract", Flag::always},
    {"bugfix_dmc_deploy_gas_used", Flag::always},
    {"bugfix_evm_exception_gas_used", Flag::always},
    {"bugfix_set_row_with_dirty_flag", Flag::always},
    {"bugfix_staticcall_noaddr_return", Flag::always},
    {"bugfix_support_transfer_receive_fallback", Flag::always},
    {"bugfix_eoa_match_failed", Flag::always},
    {"bugfix_rpbft_vrf_blocknumber_input", Flag::always},
    {"bugfix_delete_account_code", Flag::always},
    {"bugfix_policy1_empty_code_address", Flag::always},
    {"bugfix_precompiled_gasused", Flag::always},
    {"bugfix_nonce_not_increase_when_revert", Flag::always},
    {"bugfix_set_contract_nonce_when_create", Flag::always},
    {"bugfix_precompiled_gascalc", Flag::always},
    {"bugfix_method_auth_sender", Flag::always},
    {"bugfix_precompiled_evm_status", Flag::always},
    {"bugfix_delegatecall_transfer", Flag::always},
    {"bugfix_nonce_initialize", Flag::always},
    {"bugfix_v1_timestamp", Flag::always},
    {"bugfix_revert_logs", Flag::always},
};

constexpr std::string_view kVersion = "compatibility_version", kGasPrice = "tx_gas_price",
                           kAuthCheck = "auth_check_status", kBalanceTransfer = "balance_transfer";
constexpr std::string_view kTexts[] = {kVersion, kGasPrice, kAuthCheck, kBalanceTransfer};  // neither numbers nor flags
constexpr std::string_view kFisco2RulesKey = "feature_fisco2_rules_v2";
// Keys that give a group a feature which it was not founded with.
constexpr NamedFeature kSwitches[] = {{Feature::state_trie, "feature_state_trie"},
                                      {Feature::privacy_contracts, "feature_privacy_contracts"},
                                      {Feature::execution_v2, "feature_execution_v2"},
                                      {Feature::messages_v2, "feature_messages_v2"},
                                      {Feature::wasm, "feature_wasm"},
                                      {Feature::confidential_payments, "feature_confidential_payments"},
                                      {Feature::timed_governance, "feature_timed_governance"},
                                      {Feature::adjustable_limits, "feature_adjustable_limits"},
                                      {Feature::payment_ids, kPaymentIdsKey},
                                      {Feature::explicit_grants, "feature_explicit_grants"},
                                      {Feature::no_ring_signatures, "feature_no_ring_signatures"},
                                      {Feature::fisco2_rules_v2, kFisco2RulesKey},
                                      {Feature::tx_identity_v2, kIdentityV2Key}};
constexpr std::string_view kVersionAtFirst = "3.16.4";  // whose clients and contracts this ledger serves

// Of a governed group it cannot be switched off, and of another one only its sealers' owners switch it on.
std::string_view auth_check(const GroupConfig& config) { return config.features.has(Feature::governance) ? "1" : "0"; }

Flag kind_of(const GroupConfig& config, const NamedFlag& flag) {
  if (flag.name == kSharding && config.features.has(Feature::sharding)) return Flag::always;
  if (flag.name == kTimestamp && config.features.has(Feature::native_rules)) return Flag::may_be_set;
  if (flag.name.starts_with(kPaillier) && !config.features.has(Feature::privacy_contracts)) return Flag::absent;
  if (flag.name == kTermWeightFlag && !config.rotation) return Flag::absent;
  if (flag.name == kRotationFlag && config.rotation) return Flag::always;
  if (flag.name == kRotationFlag && !setting_of(config, kAllowRotation)) return Flag::absent;
  return flag.flag;
}

template <std::size_t N, class Key>
const Key* find(const Key (&keys)[N], std::string_view name) {
  const auto found = std::ranges::find(keys, name, &Key::name);
  return found == std::end(keys) ? nullptr : &*found;
}

const NumberKey* number_key(const GroupConfig& config, std::string_view name) {
  if (const NumberKey* key = find(kRotationNumbers, name); key && config.rotation) return key;
  const NumberKey* key = find(kNumbers, name);
  return key && (!key->newest || config.features.has(*key->newest)) ? key : nullptr;
}

// The sealer that a key "term_weight.<node id>" names in a group that rotates; null: it is no such key.
auto sealer_named(auto& config, std::string_view key) -> decltype(config.sealers.data()) {
  if (!config.rotation || !key.starts_with(kTermWeightKey)) return nullptr;
  for (auto* list : {&config.sealers, &config.candidates})
    for (auto& sealer : *list)
      if (key.substr(kTermWeightKey.size()) == to_hex(sealer.node)) return &sealer;
  return nullptr;
}

Result<void> change_term_weight(Sealer& sealer, std::string_view value) {
  const Number number = parse_int<Number>(value).value_or(-1);
  if (number < 0 || number > Number{kSealerWeightMax})
    return fail(Code::refused, "a term weight must be between 0 and {}", kSealerWeightMax);
  sealer.term_weight = static_cast<Weight>(number);
  return {};
}

// With the size and the period that were set beforehand.
void switch_rotation_on(GroupConfig& config, BlockNumber enabled_at) {
  Rotation rotation{.rotated_at = enabled_at - 1};
  for (const auto& [key, member] : {std::pair{kSeatsKey, &Rotation::seats}, {kPeriodKey, &Rotation::period}})
    if (const auto set = setting_of(config, key))
      rotation.*member = static_cast<std::uint32_t>(parse_int<Number>(set->value).value_or(0));
  if (config.features.has(Feature::governance))  // a single governor could set them while they meant nothing
    for (Sealer& sealer : config.sealers) sealer.term_weight = 0;
  begin_rotation(config, rotation);
}

// What it says when nobody set it.
std::optional<std::string> value_at_first(const GroupConfig& config, std::string_view key) {
  if (const NumberKey* number = number_key(config, key))
    return number->read ? std::optional(std::to_string(number->read(config))) : std::nullopt;
  if (const NamedFlag* flag = find(kFlags, key))
    return kind_of(config, *flag) == Flag::always ? std::optional<std::string>("1") : std::nullopt;
  if (const Sealer* sealer = sealer_named(config, key)) return std::to_string(sealer->term_weight);
  if (key == kVersion) return std::string(kVersionAtFirst);
  if (key == kGasPrice) return config.gas_price.to_quantity();
  if (key == kAuthCheck) return std::string(auth_check(config));
  const NamedFeature* switched = find(kSwitches, key);
  if (key == kBalanceTransfer || (switched && config.features.has(switched->feature))) return "1";
  return std::nullopt;
}

Result<void> change_number(GroupConfig& config, const NumberKey& key, std::string_view value) {
  const auto number = parse_int<Number>(value);
  if (!number) return fail(Code::refused, "The value for {} must be a valid number.", key.name);
  if (*number < key.min)
    return fail(Code::refused, "Invalid value {} ,the value for {} must be no less than {}", *number, key.name,
                key.min);
  if (*number > key.max)
    return fail(Code::refused, "Invalid value {} ,the value for {} must be no more than {}", *number, key.name,
                key.max);
  if (key.write) key.write(config, *number);
  return {};
}

Result<void> change_flag(const GroupConfig& config, const NamedFlag& flag, std::string_view value) {
  if (value != "1") return fail(Code::refused, "The value for {} must be 1.", flag.name);
  if (!flag.needs.empty() && !setting_of(config, flag.needs))
    return fail(Code::refused, "must set {} first", flag.needs);
  if (kind_of(config, flag) == Flag::absent) return fail(Code::refused, "{} is not available in this group", flag.name);
  return {};
}

using Version = std::array<Number, 3>;
// "3.16" or "3.16.4".
std::optional<Version> version_in(std::string_view text) {
  Version version{};
  std::size_t count = 0;
  for (bool more = true; more; ++count) {
    const std::size_t end = std::min(text.find('.'), text.size());
    const auto part = parse_int<Number>(text.substr(0, end));
    if (count == version.size() || !part || *part < 0 || *part > 255) return std::nullopt;
    version[count] = *part;
    more = end < text.size();
    if (more) text.remove_prefix(end + 1);
  }
  return count > 1 && version[0] == 3 ? std::optional(version) : std::nullopt;
}

// It says to clients what they may ask for. What this ledger does follows its features alone.
Result<void> change_version(const GroupConfig& config, std::string_view value) {
  const auto next = version_in(value);
  if (!next)
    return fail(
        Code::refused,
        "Invalid value for {}. The version must be in format of major_version.middle_version.minimum_version, and "
        "the minimum version is optional. The major version must between 3 to 3",
        kVersion);
  if (*next < *version_in(setting_of(config, kVersion)->value))
    return fail(Code::refused, "Set compatibility version should not lower than version nowadays.");
  return {};
}

Result<void> change_gas_price(GroupConfig& config, std::string_view value) {
  const auto price = U256::from_quantity(value);
  if (!price || price->limbs[2] != 0 || price->limbs[3] != 0)  // the EVM's own bound
    return fail(Code::refused, "Invalid value {} ,the value for {} must be a hex number like 0xa.", value, kGasPrice);
  config.gas_price = *price;
  return {};
}

// One that has a single value here.
Result<void> keep_at(std::string_view key, std::string_view value, std::string_view only) {
  if (!parse_int<Number>(value)) return fail(Code::refused, "The value for {} must be a valid number.", key);
  if (value != only) return fail(Code::refused, "{} is fixed at {} in this group", key, only);
  return {};
}

Result<void> apply(GroupConfig& config, std::string_view key, std::string_view value) {
  if (const NumberKey* number = number_key(config, key)) return change_number(config, *number, value);
  if (const NamedFlag* flag = find(kFlags, key)) return change_flag(config, *flag, value);
  if (key == kVersion) return change_version(config, value);
  if (key == kGasPrice) return change_gas_price(config, value);
  return keep_at(key, value, key == kAuthCheck ? auth_check(config) : "1");
}

bool is_known(const GroupConfig& config, std::string_view key) {
  if (key == kAllowRotation) return consensus_of(config) != ConsensusKind::raft;
  if (key == kFisco2RulesKey) return config.features.has(Feature::fisco2_rules);
  return find(kSwitches, key) || number_key(config, key) || find(kFlags, key) ||
         std::ranges::find(kTexts, key) != std::end(kTexts);
}

}  // namespace

std::optional<Setting> setting_of(const GroupConfig& config, std::string_view key) {
  const auto set = std::ranges::find(config.settings, key, &Setting::key);
  if (set != config.settings.end()) return *set;
  auto value = value_at_first(config, key);
  if (!value) return std::nullopt;
  return Setting{std::string(key), std::move(*value), 0};
}

Result<void> check_change(GroupConfig next, Features before) {
  next.features.bits &= Features::known().bits | ~before.bits;
  return check_config(next);
}

Result<void> change_setting(GroupConfig& config, std::string_view key, std::string_view value, BlockNumber enabled_at) {
  constexpr std::size_t kShown = 100;
  const Features before = config.features;
  if (Sealer* sealer = sealer_named(config, key)) return change_term_weight(*sealer, value);
  const NamedFeature* switched = find(kSwitches, key);
  const bool is_switch = key == kAllowRotation || switched != nullptr;
  if (!is_known(config, key) || (is_switch && value != "1"))  // in the words of releases without that key
    return fail(Code::refused, "unsupported key {}", key.substr(0, kShown));
  if (value.empty()) return fail(Code::refused, "The value for {} must be non-empty.", key);
  if (value.size() > kShown) return fail(Code::refused, "The value for {} is too long.", key);
  // Identities depend on the block at which this feature was first enabled.
  if (key == kIdentityV2Key && before.has(Feature::tx_identity_v2)) return {};
  if (key == kPaymentIdsKey && !before.has(Feature::execution_v2))
    return fail(Code::refused, "must set {} first", "feature_execution_v2");
  TRY(apply(config, key, value));
  if (key == kRotationFlag && !config.rotation) switch_rotation_on(config, enabled_at);
  if (switched) config.features.set(switched->feature);
  // FISCO BCOS knows no limit of a block: whoever raises that of a transaction does not think of the other.
  if (key == kTxGasLimit && config.tx_gas_limit > config.block_gas_limit && config.features.has(Feature::native_limits))
    TRY(change_setting(config, kBlockGasLimit, value, enabled_at));
  const auto at = std::ranges::lower_bound(config.settings, key, {}, &Setting::key);
  const bool is_set = at != config.settings.end() && at->key == key;
  Setting& setting = is_set ? *at : *config.settings.insert(at, Setting{std::string(key), {}, 0});
  setting.value = value;
  setting.enabled_at = enabled_at;
  return check_change(config, before);
}

bool contracts_read_ms(const GroupConfig& config) {
  return config.features.has(Feature::native_rules) &&
         std::ranges::find(config.settings, kTimestamp, &Setting::key) == config.settings.end();
}

std::vector<std::string_view> flags_to_set() {
  std::vector<std::string_view> names;
  for (const NamedFlag& flag : kFlags)
    if (flag.flag != Flag::absent) names.push_back(flag.name);
  return names;
}

std::vector<std::string_view> keys_of_settings(const GroupConfig& config) {
  std::vector<std::string_view> names(std::begin(kTexts), std::end(kTexts));
  for (const NumberKey& key : kNumbers)
    if (setting_of(config, key.name)) names.push_back(key.name);
  if (config.rotation) names.push_back(kTurnKey);
  return names;
}

}  // namespace hanse
