// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// ContractAuth manages deploy rights and each contract's access rules, with FISCO BCOS's texts and codes. In an
// ungoverned group everything is permitted and contracts have no administrator.
#include "base/hex.hpp"
#include "computing/precompiled/permissions/permissions.hpp"
#include "computing/precompiled/tables/ordered_keys.hpp"

namespace hanse::precompiled {
namespace {

Result<void> answer_zero(Call& call) { return answer(call, 0); }  // Also encodes the zero address.
Result<void> yes(Call& call) { return answer(call, 1); }
Result<void> not_authorised(Call& call) { return answer(call, kNotAuthorised); }

Result<Address> next_address(Call& call) { return address_in(TRY(call.arguments.number())); }
Result<Selector> next_method(Call& call) {
  const auto word = call.arguments.number();
  return word ? Result<Selector>(Selector::of(word->to_be())) : pass(word);
}

// Returns empty permissions unless the contract exists. A contract that self-destructed on creation leaves an entry
// behind, and its administrator must not prepare access lists for a later contract at that address.
Result<Permissions> permissions_at(Call& call, const Address& contract) {
  const auto there = TRY(is_contract(call, contract));
  return there ? permissions_of(call, contract) : Permissions{};
}

Result<void> get_admin(Call& call) {
  const auto contract = TRY(next_address(call));
  const auto permissions = TRY(permissions_at(call, contract));
  return set_results(call, {U256::from_be(permissions.admin.value_or(Address{}))});
}

// Calls `change` with the contract in the first argument and its permissions, if the caller is its administrator.
template <class Change>
Result<void> as_admin(Call& call, const Change& change) {
  const auto contract = TRY(next_address(call));
  auto permissions = TRY(permissions_at(call, contract));
  if (permissions.admin != call.callee.from) return not_authorised(call);
  // A new contract can still self-destruct, and another owner's contract could take its address.
  if (call.is_new(contract))
    return fail(Code::refused, "the contract is still being deployed; try again in a later transaction");
  return answer(call, TRY(change(contract, permissions)));
}

Result<std::int64_t> store(Call& call, const Address& contract, const Permissions& permissions) {
  TRY(set_permissions(call, contract, permissions));
  return 0;
}

Result<void> set_method_rule(Call& call) {
  return as_admin(call, [&](const Address& contract, Permissions& permissions) -> Result<std::int64_t> {
    const auto method = next_method(call);
    const auto rule = call.arguments.number();
    if (!method || !rule) return method ? pass(rule) : pass(method);
    if (*rule > U256(static_cast<std::uint64_t>(AccessRule::deny_list))) return kNoSuchRule;
    TRY(permissions.set_rule(*method, static_cast<AccessRule>(rule->limbs[0])));
    return store(call, contract, permissions);
  });
}

// Returns the sorted index of the accounts listed under a rule, because the state cannot be scanned.
OrderedKeys listed(Call& call, const Address& contract, const Selector& method, AccessRule rule) {
  return {call, fmt::format("{}/{}/{}", to_hex(contract), to_hex(method), static_cast<int>(rule))};
}

template <bool is_open>
Result<void> set_method_right(Call& call) {
  return as_admin(call, [&](const Address& contract, const Permissions& permissions) -> Result<std::int64_t> {
    const auto method = next_method(call);
    const auto account = next_address(call);
    if (!method || !account) return method ? pass(account) : pass(method);
    const AccessRule rule = permissions.rule_of(*method);
    if (rule == AccessRule::none) return kNoSuchRule;
    const Bytes key = method_right_key(contract, *method, rule, *account);
    const auto known = TRY(call.row(kMethodRightTable, key));
    if (!known) TRY(listed(call, contract, *method, rule).insert(as_text(*account)));
    TRY(call.set_row(kMethodRightTable, key, Bytes{is_open}));
    return 0;
  });
}

Result<void> check_method_right(Call& call) {
  const auto contract = next_address(call);
  const auto method = next_method(call);
  const auto account = next_address(call);
  if (!contract || !method || !account) return pass(!contract ? contract : account);
  const auto permissions = TRY(permissions_at(call, *contract));
  const AccessRule rule = permissions.rule_of(*method);
  const auto right = call.row(kMethodRightTable, method_right_key(*contract, *method, rule, *account));
  return right ? answer(call, admits(rule, *right)) : pass(right);
}

// (uint8 rule, string[] opened, string[] closed)
Result<void> get_method_rights(Call& call) {
  const auto contract = next_address(call);
  const auto method = next_method(call);
  if (!contract || !method) return contract ? pass(method) : pass(contract);
  const auto permissions = TRY(permissions_at(call, *contract));
  const AccessRule rule = permissions.rule_of(*method);
  std::vector<std::string> accounts[2];  // closed and opened
  if (rule != AccessRule::none) {
    const auto walked = listed(call, *contract, *method, rule).walk("", [&](const std::string& key) -> Result<bool> {
      const auto account = Address::of(as_bytes(key));
      const auto right = TRY(call.row(kMethodRightTable, method_right_key(*contract, *method, rule, account)));
      accounts[admits(AccessRule::allow_list, right)].push_back(to_hex(account));
      return true;
    });
    if (!walked) return pass(walked);
  }
  const auto texts = [](const std::vector<std::string>& list) {
    return abi::list(std::vector<abi::Value>(list.begin(), list.end()));
  };
  return set_results(call, {U256(static_cast<std::uint64_t>(rule)), texts(accounts[1]), texts(accounts[0])});
}
Result<void> no_method_rights(Call& call) { return set_results(call, {U256(), abi::list({}), abi::list({})}); }

// With `is_flag`, the argument is a boolean for "frozen" instead of a status.
template <bool is_flag>
Result<void> set_contract_status(Call& call) {
  return as_admin(call, [&](const Address& contract, Permissions& permissions) -> Result<std::int64_t> {
    const auto argument = TRY(call.arguments.number());
    if (argument > U256(is_flag ? 1 : 2)) return fail(Code::bad_request, "Unrecognized status type.");
    const auto status = static_cast<AccountStatus>(argument.limbs[0]);
    if (permissions.status == AccountStatus::abolished && status != AccountStatus::abolished)
      return fail(Code::refused, "Contract already abolish, should not set any status.");
    if (status == AccountStatus::abolished && call.config.features.has(Feature::explicit_grants))
      return fail(Code::refused, "an administrator cannot abolish a contract in this group; freeze it instead");
    permissions.status = status;
    return store(call, contract, permissions);
  });
}

Result<void> contract_available(Call& call) {
  const auto contract = TRY(next_address(call));
  const auto permissions = TRY(permissions_at(call, contract));
  if (!permissions.admin) return fail(Code::not_found, "Cannot get contract status");
  return answer(call, permissions.status == AccountStatus::normal);
}
Result<void> contract_exists(Call& call) {
  const auto contract = TRY(next_address(call));
  const auto account = TRY(call.account(contract));
  return account->code_hash.is_zero() ? fail(Code::not_found, "Cannot get contract status") : yes(call);
}

Result<void> deploy_type(Call& call) { return answer(call, static_cast<std::int64_t>(TRY(deploy_rule(call)))); }

Result<void> has_deploy_right(Call& call) {
  const auto account = next_address(call);
  const auto rule = deploy_rule(call);
  if (!account || !rule) return account ? pass(rule) : pass(account);
  const auto right = call.row(kDeployRightTable, deploy_right_key(*rule, *account));
  return right ? answer(call, admits(*rule, *right)) : pass(right);
}

Result<void> committee_exists(Call&) { return fail(Code::refused, "Committee contract already exist."); }
// A transaction's revert reason must be identical in all releases, so only read-only calls get the advice.
Result<void> not_governed(Call& call) {
  constexpr std::string_view kAdvice = ": the sealers' operators can create a committee with `hanse committee new`";
  return fail(Code::not_supported, "permissions require a committee, and this group has none{}",
              call.is_question ? kAdvice : "");
}

// The committee does not act through this contract, so the functions reserved for it reject every caller.
constexpr Function kContractAuthFunctions[] = {
    {"getAdmin(address)", 0, either<get_admin, answer_zero>},
    {"resetAdmin(address,address)", 0, not_authorised},
    {"setMethodAuthType(address,bytes4,uint8)", 0, either<set_method_rule, not_authorised>, true},
    {"openMethodAuth(address,bytes4,address)", 0, either<set_method_right<true>, not_authorised>, true},
    {"closeMethodAuth(address,bytes4,address)", 0, either<set_method_right<false>, not_authorised>, true},
    {"checkMethodAuth(address,bytes4,address)", 0, either<check_method_right, yes>},
    {"getMethodAuth(address,bytes4)", 0, either<get_method_rights, no_method_rights>},
    {"setContractStatus(address,bool)", 0, either<set_contract_status<true>, not_authorised>, true},
    {"setContractStatus(address,uint8)", 0, either<set_contract_status<false>, not_authorised>, true},
    {"contractAvailable(address)", 0, either<contract_available, contract_exists>},
    {"deployType()", 0, either<deploy_type, answer_zero>},
    {"setDeployAuthType(uint8)", 0, not_authorised},
    {"openDeployAuth(address)", 0, not_authorised},
    {"closeDeployAuth(address)", 0, not_authorised},
    {"hasDeployAuth(address)", 0, either<has_deploy_right, yes>},
    {"initAuth(string)", 0, either<committee_exists, not_governed>},
};

}  // namespace

Contract contract_auth() { return {built_in(0x1005), kContractAuthFunctions, Feature::system_contracts}; }

}  // namespace hanse::precompiled
