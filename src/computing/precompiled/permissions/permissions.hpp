// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the state says about permissions in a governed group: the administrator, status and method rules of each
// contract, the status of accounts, and who may deploy. ContractAuth (0x1005), AccountManager (0x10003) and passed
// proposals change it; permission_gate.hpp asks before each frame. Rows: docs/internals/storage/keys.md.
#pragma once

#include "computing/precompiled/governance/committee.hpp"

namespace hanse::precompiled {

enum class AccountStatus : std::uint8_t { normal = 0, frozen = 1, abolished = 2 };  // Clients depend on these numbers.
enum class AccessRule : std::uint8_t { none = 0, allow_list = 1, deny_list = 2 };   // Clients depend on these numbers.

constexpr std::int64_t kNotAuthorised = -50000, kNoSuchRule = -51003, kIsContract = -51900;

// Dispatches to `governed` if the group has a committee, otherwise to `open`.
template <Result<void> (*governed)(Call&), Result<void> (*open)(Call&)>
Result<void> either(Call& call) {
  return is_governed(call.config) ? governed(call) : open(call);
}

using Selector = FixedBytes<4>;  // of a method

// The permissions of an address, stored separately from its account.
struct Permissions {
  std::optional<Address> admin;  // of a contract
  AccountStatus status = AccountStatus::normal;
  BlockNumber frozen_until = 0;     // The last block of a freeze by individual governors, or 0.
  Bytes rules;                      // of a contract's methods: selector(4) rule(1), in order
  std::int64_t frozen_until_s = 0;  // With `frozen_until`, the Deadline of that freeze.

  static void fields(auto& self, auto&& field) {
    field(1, self.admin), field(2, self.status), field(3, self.frozen_until), field(4, self.rules);
    field(5, self.frozen_until_s);
  }
  Deadline end_of_freeze() const { return {frozen_until, frozen_until_s}; }
  AccountStatus status_at(const Moment& now) const {
    return frozen_until != 0 && end_of_freeze().has_passed(now) ? AccountStatus::normal : status;
  }
  AccessRule rule_of(const Selector& method) const;
  Result<void> set_rule(const Selector& method, AccessRule rule);  // Fails with refused beyond kMethodRulesMax.
};
constexpr std::size_t kMethodRulesMax = 1000;  // of a contract

constexpr std::string_view kPermissionTable = "permissions";     // address(20) → Permissions
constexpr std::string_view kMethodRightTable = "method rights";  // see method_right_key
constexpr std::string_view kDeployRightTable = "deploy rights";  // empty → rule(1); see deploy_right_key

// Each rule has a list of its own. The value of a right is one byte: 1, opened, or 0, closed.
Bytes method_right_key(const Address& contract, const Selector& method, AccessRule rule, const Address& account);
Bytes deploy_right_key(AccessRule rule, const Address& account);
// Returns true if the rule admits an account with this stored right. An unset right was neither opened nor closed.
bool admits(AccessRule rule, const std::optional<BytesView>& right);

// A delegation (EIP-7702) does not make an account a contract.
Result<bool> is_contract(Call& call, const Address& address);

Result<Permissions> permissions_of(Call& call, const Address& address);
Result<void> set_permissions(Call& call, const Address& address, const Permissions& permissions);
Result<AccessRule> deploy_rule(Call& call);

// These implement proposals; the trailing comments give the ProposalType. A setter returns the code that execResult
// reports, and an error reverts the call. Each check tests whether the change can be applied to the current state.
// 21; fails with refused if the rule is already in force
Result<void> check_deploy_rule(Call& call, std::uint32_t rule);
Result<std::int64_t> set_deploy_rule(Call& call, std::uint32_t rule);
Result<std::int64_t> set_deploy_right(Call& call, const Address& account, bool is_open);  // 22
Result<void> check_admin(Call& call, const Address& contract, const Address& admin);      // 31
Result<std::int64_t> set_admin(Call& call, const Address& contract, const Address& admin);
Result<void> check_account_status(Call& call, const Address& account, std::uint32_t status);  // 61
Result<std::int64_t> set_account_status(Call& call, const Address& account, std::uint32_t status);

}  // namespace hanse::precompiled
