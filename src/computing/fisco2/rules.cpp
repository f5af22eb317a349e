// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/rules.hpp"

#include <limits>
#include <map>
#include <set>

#include "computing/fisco2/objects.hpp"
#include "computing/fisco2/writers.hpp"
#include "computing/precompiled/permissions/permission_gate.hpp"
#include "protocol/status.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

constexpr std::uint64_t kBaseGas = 100;
constexpr std::uint64_t kInputWordGas = 6;
constexpr std::size_t kSelectorSize = 4;

struct Listing {
  Address address;
  Methods methods = {};
  std::vector<Contract> shared = {};  // Hanse's contracts at this address, which keep their other functions.
  std::string_view replacement = {};  // If set, unknown functions are not supported, and this text says what to use.
  Feature feature = Feature::fisco2_rules;
  bool needs_committee = false;  // And Feature::fisco2_rules_v2.
};

std::vector<Listing> listings() {
  constexpr std::string_view kOnlyOldTables =
      "this group has only the tables of FISCO BCOS 2.x; use createTable and openTable at 0x1001 or 0x1010, or the "
      "CRUD functions at 0x1002. The tables of 3.x need a group without --fisco2";
  return {
      {built_in(0x1000), system_config_methods(), {system_config()}, {}, Feature::membership},
      {built_in(0x1001), table_factory_methods(), {}, kOnlyOldTables},
      {built_in(0x1002), crud_methods(), {}, kOnlyOldTables},
      {built_in(0x1003), consensus_methods(), {}, {}, Feature::membership},
      {built_in(0x1004), cns_methods()},
      {built_in(0x1005), permission_methods(), {contract_auth(), sealers_acts()}},
      {built_in(0x1006), parallel_config_methods()},
      {.address = built_in(0x1007), .methods = life_cycle_methods(), .needs_committee = true},
      {.address = built_in(0x1008), .methods = chain_governance_methods(), .needs_committee = true},
      {.address = built_in(0x1009),
       .replacement =
           "GasChargeManage is not supported; use the setting tx_gas_price and the Balance contract at 0x1011"},
      {built_in(0x1010), key_value_factory_methods(), {sharding()}},
      {.address = built_in(0x1011),
       .shared = {balance()},
       .replacement =
           "WorkingSealerManager is not supported; a group with the consensus rpbft rotates its sealers itself"},
      {.address = built_in(0x5002), .replacement = "DagTransfer is not supported at 0x5002; call it at 0x100c"},
      {built_in(0x5004), group_signature_methods(), {}, {}, Feature::privacy_contracts},
      {built_in(0x5005), ring_signature_methods(), {}, {}, Feature::privacy_contracts},
      {built_in(0x5006), crypto_methods()},
      {object_address(ObjectKind::table, 0), table_methods()},
      {object_address(ObjectKind::key_value_table, 0), key_value_table_methods()},
      {object_address(ObjectKind::entries, 0), entries_methods()},
      {object_address(ObjectKind::entry, 0), entry_methods()},
      {object_address(ObjectKind::condition, 0), condition_methods()},
  };
}

// A listing, indexed by the selectors of one suite.
struct Target {
  std::map<std::uint32_t, Method> methods;
  std::set<std::uint32_t> shared;
  std::string_view replacement;
  Feature feature = Feature::fisco2_rules;
  bool needs_committee = false;
};
using AddressMap = std::map<Address, Target>;

AddressMap make_address_map(Suite suite) {
  const auto selector_of = [suite](std::string_view signature) {
    return read_be<std::uint32_t>(selector(suite, signature).data());
  };
  AddressMap map;
  for (const Listing& listing : listings()) {
    Target& target = map[listing.address];
    target.replacement = listing.replacement;
    target.feature = listing.feature;
    target.needs_committee = listing.needs_committee;
    for (const Contract& contract : listing.shared)
      for (const Function& function : contract.functions) target.shared.insert(selector_of(function.signature));
    for (const Method& method : listing.methods) {
      target.methods.emplace(selector_of(method.signature), method);
      target.shared.erase(selector_of(method.signature));
    }
  }
  return map;
}

const Target* find_target(const GroupConfig& config, const Address& address) {
  static const AddressMap standard = make_address_map(Suite::standard);
  static const AddressMap sm = make_address_map(Suite::sm);
  const AddressMap& map = config.suite == Suite::standard ? standard : sm;
  const auto found = map.find(object_class_of(address).value_or(address));
  return found != map.end() && config.features.has(found->second.feature) ? &found->second : nullptr;
}

std::optional<std::uint32_t> called_selector(const vm::Callee& callee) {
  if (callee.input.size() < kSelectorSize) return std::nullopt;
  return read_be<std::uint32_t>(callee.input.data());
}

vm::Answer revert_with(ReturnCode code, std::uint64_t gas_used, std::string_view why) {
  return {vm::Answered::reverted, gas_used, encode_code(code), fmt::format("{} ({})", why, std::to_underlying(code))};
}

vm::Answer run_target(const Target& target, const vm::Callee& callee, vm::Evm& evm, const GroupConfig& config) {
  const std::uint64_t base_gas = kBaseGas + callee.input.size() / 32 * kInputWordGas;
  if (base_gas > callee.gas) return {vm::Answered::failed, callee.gas, {}, {}};
  if (target.needs_committee && !config.features.has(Feature::fisco2_rules_v2))
    return revert_with(ReturnCode::not_supported, base_gas, "this contract needs feature_fisco2_rules_v2");
  if (target.needs_committee && committee_rules(evm.journal()) == 0)
    return revert_with(ReturnCode::not_supported, base_gas,
                       "this contract needs a committee with the newest rules; see `hanse committee --help`");
  const auto called = called_selector(callee);
  const auto found = called ? target.methods.find(*called) : target.methods.end();
  if (found == target.methods.end()) {
    if (!target.replacement.empty()) return revert_with(ReturnCode::not_supported, base_gas, target.replacement);
    return revert_with(ReturnCode::no_such_function, base_gas, "the contract has no such function");
  }
  const Method& method = found->second;
  if (!callee.value.is_zero())
    return revert_with(ReturnCode::not_payable, base_gas, "the contract is not payable; call it with a value of 0");
  if (callee.is_static && method.access == Access::write)
    return revert_with(ReturnCode::static_call, base_gas, "cannot modify state in a static call");
  Context call(callee, evm, config, base_gas);
  const auto done = method.run(call);
  if (call.gas_used() > callee.gas)
    return {vm::Answered::failed,
            callee.gas,
            {},
            fmt::format("the built-in function {} ran out of gas; a query pays for every row of its key, and "
                        "tx_gas_limit is {}",
                        method.signature, config.tx_gas_limit)};
  if (!done) return revert_with(call.revert_code, call.gas_used(), done.error().text);
  return {vm::Answered::ok, call.gas_used(), std::move(call.results), std::move(call.remark)};
}

// The price of a creation covers the two small reads. A read error stays in the journal.
bool may_deploy(vm::Evm& evm, const GroupConfig& config) {
  constexpr std::uint8_t kNoSelector[kSelectorSize] = {};
  const vm::Callee lookup{.input = kNoSelector, .gas = std::numeric_limits<std::uint64_t>::max()};
  Context call(lookup, evm, config, 0);
  return may_write(call, kDeployerList).value_or(false);
}

// A transaction without data needs no code. Nor does a contract's plain payment: 2.x has no coins, but here a contract
// can receive some, and must be able to pay them out.
bool lacks_code(const vm::Callee& frame, vm::Evm& evm) {
  const bool is_payment = frame.input.empty() && !frame.is_delegated && (frame.depth == 0 || !frame.value.is_zero());
  if (is_payment || evm.route_of(frame.to) == vm::Route::native) return false;
  const auto* account = evm.journal().peek_account(frame.to);
  return account == nullptr || (account->code_hash.is_zero() && !account->is_precompile);
}

}  // namespace

void install(const GroupConfig& config, vm::Contracts& contracts) {
  contracts.run = [&config, route = contracts.route, next = std::move(contracts.run)](const vm::Callee& callee,
                                                                                      vm::Evm& evm) {
    const Target* target = find_target(config, callee.to);
    if (target == nullptr) return next(callee, evm);
    const auto called = called_selector(callee);
    const bool is_shared = called && target->shared.contains(*called) && route(callee.to) == vm::Route::native;
    if (is_shared) return next(callee, evm);
    vm::Answer result = run_target(*target, callee, evm, config);
    // Clients see only the revert data of a read-only call. No receipt hashes it, and no contract reads it.
    if (result.status == vm::Answered::reverted && callee.depth == 0 && evm.is_question())
      result.output = error_output(config.suite, result.remark);
    return result;
  };
  contracts.route = [&config, next = std::move(contracts.route)](const Address& address) {
    return find_target(config, address) != nullptr ? vm::Route::native : next(address);
  };
  contracts.permits = [&config, next = std::move(contracts.permits)](const vm::Callee& frame, bool creates,
                                                                     vm::Evm& evm) {
    vm::Permission permission = next ? next(frame, creates, evm) : vm::Permission{};
    if (permission.refusal != 0) return permission;
    if (creates && !evm.is_question() && !may_deploy(evm, config)) {
      permission.refusal = number_of(TransactionStatus::permission_denied);
      permission.output = encode_code(ReturnCode::permission_denied);
    }
    if (!creates && lacks_code(frame, evm)) permission.refusal = number_of(TransactionStatus::call_address_error);
    return permission;
  };
}

}  // namespace hanse::precompiled::fisco2
