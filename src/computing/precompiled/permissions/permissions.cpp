// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/permissions/permissions.hpp"

#include "codec/tars.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::size_t kRuleSize = Selector::kSize + 1;

// Returns the offset of the method's rule, or the offset at which to insert it.
std::size_t rule_offset(BytesView rules, const Selector& method) {
  std::size_t first = 0, end = rules.size() / kRuleSize;
  while (first < end) {
    const std::size_t middle = (first + end) / 2;
    if (Selector::of(rules.subspan(middle * kRuleSize)) < method) first = middle + 1;
    else end = middle;
  }
  return first * kRuleSize;
}

bool has_rule_at(BytesView rules, std::size_t offset, const Selector& method) {
  return offset < rules.size() && Selector::of(rules.subspan(offset)) == method;
}

bool is_delegation(BytesView code) {
  constexpr std::uint8_t kMark[] = {0xef, 0x01, 0x00};
  return code.size() == 23 && equal(code.first(3), kMark);
}

Result<std::int64_t> done(const Result<void>& result) { return result ? Result<std::int64_t>(0) : pass(result); }

}  // namespace

AccessRule Permissions::rule_of(const Selector& method) const {
  const std::size_t offset = rule_offset(rules, method);
  return has_rule_at(rules, offset, method) ? static_cast<AccessRule>(rules[offset + Selector::kSize])
                                            : AccessRule::none;
}

Result<void> Permissions::set_rule(const Selector& method, AccessRule rule) {
  const std::size_t offset = rule_offset(rules, method);
  const auto at = rules.begin() + static_cast<std::ptrdiff_t>(offset);
  const bool is_there = has_rule_at(rules, offset, method);
  if (is_there && rule == AccessRule::none) {
    rules.erase(at, at + kRuleSize);
  } else if (is_there) {
    rules[offset + Selector::kSize] = static_cast<std::uint8_t>(rule);
  } else if (rule != AccessRule::none) {
    if (rules.size() >= kMethodRulesMax * kRuleSize)
      return fail(Code::refused, "a contract can have access rules for at most {} methods", kMethodRulesMax);
    Bytes added = to_bytes(method);
    added.push_back(static_cast<std::uint8_t>(rule));
    rules.insert(at, added.begin(), added.end());
  }
  return {};
}

Bytes method_right_key(const Address& contract, const Selector& method, AccessRule rule, const Address& account) {
  Bytes key = to_bytes(contract);
  append(key, method);
  append(key, deploy_right_key(rule, account));
  return key;
}

Bytes deploy_right_key(AccessRule rule, const Address& account) {
  Bytes key{static_cast<std::uint8_t>(rule)};
  append(key, account);
  return key;
}

bool admits(AccessRule rule, const std::optional<BytesView>& right) {
  const bool is_opened = right && equal(*right, Bytes{1});
  switch (rule) {
    case AccessRule::none:
      return true;
    case AccessRule::allow_list:
      return is_opened;
    case AccessRule::deny_list:
      return !right || is_opened;
  }
  return false;
}

Result<bool> is_contract(Call& call, const Address& address) {
  const auto account = TRY(call.account(address));
  return account->code && !is_delegation(account->code->bytes);
}

Result<Permissions> permissions_of(Call& call, const Address& address) {
  const auto row = TRY(call.row(kPermissionTable, address));
  return row ? tars::decode<Permissions>(*row) : Permissions{};
}

Result<void> set_permissions(Call& call, const Address& address, const Permissions& permissions) {
  Bytes row = tars::encode(permissions);
  TRY(call.set_row(kPermissionTable, address, row.empty() ? std::nullopt : std::optional(std::move(row))));
  return call.set_restricted(address, permissions.status != AccountStatus::normal || !permissions.rules.empty());
}

Result<AccessRule> deploy_rule(Call& call) {
  const auto row = TRY(call.row(kDeployRightTable, {}));
  return row ? static_cast<AccessRule>(row->at(0)) : AccessRule::none;
}

Result<void> check_deploy_rule(Call& call, std::uint32_t rule) {
  if (rule > static_cast<std::uint32_t>(AccessRule::deny_list))
    return fail(Code::bad_request, "deploy auth type must be 0, 1 or 2.");
  const auto present = TRY(deploy_rule(call));
  return static_cast<std::uint32_t>(present) == rule ? fail(Code::refused, "the current deploy auth type is the same")
                                                     : Result<void>();
}

Result<std::int64_t> set_deploy_rule(Call& call, std::uint32_t rule) {
  if (rule > static_cast<std::uint32_t>(AccessRule::deny_list)) return kNoSuchRule;
  const Bytes row{static_cast<std::uint8_t>(rule)};
  return done(call.set_row(kDeployRightTable, {}, rule == 0 ? std::nullopt : std::optional(row)));
}

// Does nothing if deployment is unrestricted, because no list is in use.
Result<std::int64_t> set_deploy_right(Call& call, const Address& account, bool is_open) {
  const auto rule = TRY(deploy_rule(call));
  if (rule == AccessRule::none) return 0;
  return done(call.set_row(kDeployRightTable, deploy_right_key(rule, account), Bytes{is_open}));
}

Result<void> check_admin(Call& call, const Address& contract, const Address& admin) {
  const auto there = TRY(is_contract(call, contract));
  if (!there) return fail(Code::not_found, "Contract address not found.");
  const auto permissions = TRY(permissions_of(call, contract));
  return permissions.admin == admin ? fail(Code::refused, "the account is already the admin of the contract")
                                    : Result<void>();
}

Result<std::int64_t> set_admin(Call& call, const Address& contract, const Address& admin) {
  TRY(check_admin(call, contract, admin));
  auto permissions = TRY(permissions_of(call, contract));
  permissions.admin = admin;
  return done(set_permissions(call, contract, permissions));
}

Result<void> check_account_status(Call& call, const Address& account, std::uint32_t status) {
  if (status > static_cast<std::uint32_t>(AccountStatus::abolished))
    return fail(Code::bad_request, "Unrecognized status type.");
  const auto contract = TRY(is_contract(call, account));
  if (contract) return fail(Code::refused, "the address belongs to a contract, not an account ({})", kIsContract);
  const auto permissions = TRY(permissions_of(call, account));
  const bool is_final = permissions.status == AccountStatus::abolished;
  return is_final ? fail(Code::refused, "Account already abolish, should not set any status.") : Result<void>();
}

Result<std::int64_t> set_account_status(Call& call, const Address& account, std::uint32_t status) {
  TRY(check_account_status(call, account, status));
  return done(set_permissions(call, account, {.status = static_cast<AccountStatus>(status)}));
}

}  // namespace hanse::precompiled
