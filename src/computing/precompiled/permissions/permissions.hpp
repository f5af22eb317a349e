// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the state says about permissions in a governed group: the administrator, status and method rules of each
// contract, the status of accounts, and who may deploy. ContractAuth (0x1005), AccountManager (0x10003) and passed
// proposals change it; permission_gate.hpp asks before each frame. Rows: docs/STORAGE.md, "Rows of built-in contracts".
#pragma once

#include "computing/precompiled/governance/committee.hpp"

namespace hanse::precompiled {

enum class AccountStatus : std::uint8_t { normal = 0, frozen = 1, abolished = 2 };  // numbers of the clients
enum class AccessRule : std::uint8_t { none = 0, allow_list = 1, deny_list = 2 };   // the same

constexpr std::int64_t kNotAuthorised = -50000, kNoSuchRule = -51003, kIsContract = -51900;

// A function of a contract that answers in another way where nobody governs.
template <Result<void> (*governed)(Call&), Result<void> (*open)(Call&)>
Result<void> either(Call& call) {
  return is_governed(call.config) ? governed(call) : open(call);
}

using Selector = FixedBytes<4>;  // of a method

// Beside its account, of an address.
struct Permissions {
  std::optional<Address> admin;  // of a contract
  AccountStatus status = AccountStatus::normal;
  BlockNumber frozen_until = 0;  // the last block in which single governors may have frozen an account; 0: none has
  Bytes rules;                   // of a contract's methods: selector(4) rule(1), in order

  static void fields(auto& self, auto&& field) {
    field(1, self.admin), field(2, self.status), field(3, self.frozen_until), field(4, self.rules);
  }
  AccountStatus status_at(BlockNumber number) const {
    return frozen_until != 0 && number > frozen_until ? AccountStatus::normal : status;
  }
  AccessRule rule_of(const Selector& method) const;
  Result<void> set_rule(const Selector& method, AccessRule rule);  // refused: there are too many
};
constexpr std::size_t kMethodRulesMax = 1000;  // of a contract

constexpr std::string_view kPermissionTable = "permissions";     // address(20) → Permissions
constexpr std::string_view kMethodRightTable = "method rights";  // see method_right_key
constexpr std::string_view kDeployRightTable = "deploy rights";  // empty → rule(1); see deploy_right_key

// Each rule has a list of its own. The value of a right is one byte: 1, opened, or 0, closed.
Bytes method_right_key(const Address& contract, const Selector& method, AccessRule rule, const Address& account);
Bytes deploy_right_key(AccessRule rule, const Address& account);
// Whether a rule lets somebody pass whose right is `right`; none: it was neither opened nor closed.
bool admits(AccessRule rule, const std::optional<BytesView>& right);

// A delegation (EIP-7702) does not make an account a contract.
Result<bool> is_contract(Call& call, const Address& address);

Result<Permissions> permissions_of(Call& call, const Address& address);
Result<void> set_permissions(Call& call, const Address& address, const Permissions& permissions);
Result<AccessRule> deploy_rule(Call& call);

// What proposals change, by their type. The number is the code that execResult tells; an error reverts. Each `check`
// says whether the change could be made as things stand.
Result<void> check_deploy_rule(Call& call, std::uint32_t rule);  // 21; refused: it holds already
Result<std::int64_t> set_deploy_rule(Call& call, std::uint32_t rule);
Result<std::int64_t> set_deploy_right(Call& call, const Address& account, bool is_open);  // 22
Result<void> check_admin(Call& call, const Address& contract, const Address& admin);      // 31
Result<std::int64_t> set_admin(Call& call, const Address& contract, const Address& admin);
Result<void> check_account_status(Call& call, const Address& account, std::uint32_t status);  // 61
Result<std::int64_t> set_account_status(Call& call, const Address& account, std::uint32_t status);

}  // namespace hanse::precompiled
