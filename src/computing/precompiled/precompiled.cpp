// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/precompiled.hpp"

#include <algorithm>
#include <map>

#include "base/released_wording.hpp"
#include "computing/precompiled/contract.hpp"
#include "computing/precompiled/governance/committee.hpp"
#include "computing/precompiled/permissions/permission_gate.hpp"
#include "computing/precompiled/permissions/sender_rules.hpp"
#include "computing/precompiled/privacy/privacy_contracts.hpp"
#include "computing/precompiled/tables/table_rows.hpp"
#include "protocol/rotation.hpp"
#include "protocol/status.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::uint64_t kCallGas = 100, kWordGas = 6;  // the latter for the input: it is copied, and perhaps hashed
constexpr std::size_t kSelector = 4;

struct BuiltIn {
  Feature feature;
  std::optional<Address> conflict_key;
  std::map<std::uint32_t, Function> functions;  // by selector
  const Function* fallback = nullptr;           // for every other selector

  const Function* find(BytesView input) const {
    if (input.size() < kSelector) return nullptr;
    const auto found = functions.find(read_be<std::uint32_t>(input.data()));
    return found == functions.end() ? fallback : &found->second;
  }
};
using BuiltIns = std::map<Address, BuiltIn>;

std::uint32_t selector_of(Suite suite, std::string_view signature) {
  return read_be<std::uint32_t>(hash_of(suite, as_bytes(signature)).bytes.data());
}

BuiltIns all(Suite suite) {
  BuiltIns contracts;
  for (const Contract& contract :
       {system_config(),    tables(),           table_manager(),   consensus(),           contract_auth(),
        key_value_tables(), crypto_tools(),     dag_transfer(),    file_system(),         cast_tools(),
        sharding(),         balance(),          account_manager(), committee_manager(),   committee_info(),
        proposal_manager(), cpu_heavy(),        small_bank(),      sealers_acts(),        working_sealer_manager(),
        paillier(),         group_signatures(), ring_signatures(), discrete_log_proofs(), confidential()}) {
    BuiltIn& one =
        contracts.emplace(contract.address, BuiltIn{contract.feature, contract.conflict_key, {}}).first->second;
    for (const Function& function : contract.functions) {
      if (function.signature == kFallback) one.fallback = &function;
      else one.functions.emplace(selector_of(suite, function.signature), function);
    }
  }
  return contracts;
}
const BuiltIns& contracts_of(Suite suite) {
  static const BuiltIns standard = all(Suite::standard), sm = all(Suite::sm);
  return suite == Suite::standard ? standard : sm;
}

// CpuHeavy and SmallBank stand at 128 addresses each, from this one on.
Address first_of(const Address& address) {
  const std::uint32_t number = read_be<std::uint32_t>(address.bytes.data() + 16), first = number & ~127u;
  return (first == 0x5200 || first == 0x6200) && address == built_in(number) ? built_in(first) : address;
}

// Each table has an address, and all have one code. Nearly every address is another's, and its first bytes say so.
const BuiltIn* contract_at(const BuiltIns& all, const Address& address) {
  const bool is_low = read_be<std::uint64_t>(address.bytes.data()) == 0;
  if (!is_low && !is_table(address)) return nullptr;
  const auto found = all.find(is_low ? first_of(address) : kTables);
  return found == all.end() ? nullptr : &found->second;
}

// Receipts hash the revert data, so the group's features select the wording.
vm::Answer reverted(const GroupConfig& config, std::uint64_t gas_used, const Error& error) {
  const std::string_view why =
      config.features.has(Feature::messages_v2) ? std::string_view(error.text) : released_text_of(error);
  return {vm::Answered::reverted, gas_used, error_output(config.suite, why), {}};
}

vm::Answer run(const BuiltIn& contract, const vm::Callee& callee, vm::Evm& evm, const GroupConfig& config) {
  const std::uint64_t call_gas = kCallGas + callee.input.size() / 32 * kWordGas;
  if (call_gas > callee.gas) return {vm::Answered::failed, callee.gas, {}, {}};
  const Function* function = contract.find(callee.input);
  const bool has_value = !callee.value.is_zero();
  // Other versions, which run the call as well, do not know it.
  const bool is_too_new =
      function != nullptr && function->rules > 0 && committee_rules(evm.journal()) < function->rules;
  const auto unknown = [&] { return reverted(config, call_gas, no_such_function().error()); };
  if (function == nullptr || is_too_new || (function->is_later && has_value)) return unknown();
  if (has_value)
    return reverted(config, call_gas,
                    literal_error(Code::refused, "the contract is not payable; call it with a value of 0"));
  Call call(callee, evm, config, call_gas);
  const auto done = function->run(call);
  if (!done && done.error().code == Code::unknown_method) return unknown();
  const std::uint64_t gas_used = call.gas_used();
  if (gas_used > callee.gas) return {vm::Answered::failed, callee.gas, {}, {}};
  if (!done) return reverted(config, gas_used, done.error());
  return {vm::Answered::ok, gas_used, std::move(call.results), std::move(call.remark)};
}

// A Stylus constructor is an ordinary function. If the deployment skipped it, its first caller would own the contract.
bool calls_stylus_constructor(const GroupConfig& config, const vm::Callee& frame) {
  constexpr std::uint32_t kStylusConstructor = 0x5585258d;
  return frame.input.size() >= kSelector && read_be<std::uint32_t>(frame.input.data()) == kStylusConstructor &&
         config.features.has(Feature::explicit_grants);
}

}  // namespace

vm::Contracts contracts(const GroupConfig& config) {
  const auto& all = contracts_of(config.suite);
  vm::Contracts contracts{
      .route =
          [&all, features = config.features](const Address& at) {
            const BuiltIn* found = contract_at(all, at);
            return found != nullptr && features.has(found->feature) ? vm::Route::native : vm::Route::evm;
          },
      .run = [&all, &config](const vm::Callee& callee,
                             vm::Evm& evm) { return run(*contract_at(all, callee.to), callee, evm, config); },
  };
  if (is_governed(config)) {
    // A governor could otherwise choose the working sealers by freezing the accounts of their node keys.
    contracts.permits = [&config](const vm::Callee& frame, bool creates, vm::Evm& evm) {
      if (!creates && calls_stylus_constructor(config, frame))
        return vm::Permission{.refusal = number_of(TransactionStatus::permission_denied),
                              .output = error_output(config.suite, "a constructor runs only during deployment")};
      const bool claims_seat =
          config.rotation && frame.to == kWorkingSealerManager && frame.from == entrant_account(config);
      return claims_seat ? vm::Permission{} : permission_of(frame, creates, evm);
    };
    contracts.created = [features = config.features](const Address& contract, vm::Evm& evm) {
      record_contract(features, evm.journal(), contract, evm.origin());
    };
    if (config.features.has(Feature::execution_v2))
      contracts.may_delegate = [](const Address& authority, vm::Evm& evm) {
        return !sender_rejection(authority, moment_of(evm), evm.journal());
      };
  }
  return contracts;
}

std::optional<std::vector<Address>> conflict_keys(Suite suite, const Transaction& call) {
  const BuiltIn* contract = call.to ? contract_at(contracts_of(suite), *call.to) : nullptr;
  if (contract == nullptr) return std::nullopt;
  std::vector<Address> met;
  if (is_table(*call.to)) met.push_back(*call.to);
  if (contract->conflict_key) met.push_back(*contract->conflict_key);
  const Function* function = contract->find(call.input);
  if (function == nullptr) return met;
  abi::Reader arguments(BytesView(call.input).subspan(kSelector));
  if (function->names_account)
    if (const auto account = arguments.number()) met.push_back(address_in(*account));
  for (std::size_t i = 0; i < function->rows_named; ++i) {
    const auto name = arguments.text();
    if (!name) break;  // it will be reverted
    met.push_back(Address::of(as_bytes(name->substr(name->size() - std::min(name->size(), Address::kSize)))));
  }
  return met;
}

}  // namespace hanse::precompiled
