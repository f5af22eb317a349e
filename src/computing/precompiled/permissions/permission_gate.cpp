// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/precompiled/permissions/permission_gate.hpp"

#include "codec/abi.hpp"
#include "codec/tars.hpp"
#include "computing/precompiled/permissions/permissions.hpp"
#include "protocol/status.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::uint64_t kRightGas = 2'100;  // One access list lookup, priced as a cold storage read.

class Gate {
 public:
  Gate(const vm::Callee& frame, vm::Evm& evm) : frame_(frame), evm_(evm), journal_(evm.journal()) {}

  // The EVM has already loaded both accounts of the call.
  vm::Permission answer(bool creates) {
    if (!creates && !journal_.has_restricted()) return {};
    if (frame_.depth == 0 && !evm_.is_question() && journal_.is_restricted(frame_.from))
      if (const AccountStatus status = stored(frame_.from).status_at(moment_of(evm_)); status != AccountStatus::normal)
        return account_refused(status);
    if (creates && !evm_.is_question() && !may_create())
      return refused(TransactionStatus::permission_denied, "Create permission denied.");
    // A delegate call runs as the caller, so the target's restrictions do not apply.
    return frame_.is_delegated || !journal_.is_restricted(frame_.to) ? vm::Permission{} : check_restricted(creates);
  }

 private:
  vm::Permission refused(TransactionStatus status, std::string_view why) const {
    return {.refusal = number_of(status), .gas_used = gas_used_, .output = error_output(journal_.suite(), why)};
  }
  vm::Permission account_refused(AccountStatus status) const {
    return status == AccountStatus::frozen ? refused(TransactionStatus::account_frozen, "Account is frozen.")
                                           : refused(TransactionStatus::account_abolished, "Account is abolished.");
  }

  // Unreadable permissions count as abolished.
  Permissions stored(const Address& address) {
    const auto row = journal_.row(kPermissionTable, address);
    auto permissions = row && *row ? tars::decode<Permissions>(**row) : fail(Code::corrupt, "no permissions");
    return permissions ? std::move(*permissions) : Permissions{.status = AccountStatus::abolished};
  }
  bool is_admitted(AccessRule rule, std::string_view table, BytesView right_key) {
    const auto right = journal_.row(table, right_key);
    return right && admits(rule, *right);
  }

  // An allow list must admit the origin or the creating contract. A deny list must admit both.
  bool may_create() {
    const auto row = journal_.row(kDeployRightTable, {});
    if (!row) return false;
    if (!*row) return true;
    const AccessRule rule = static_cast<AccessRule>((**row)[0]);
    const bool origin = is_admitted(rule, kDeployRightTable, deploy_right_key(rule, evm_.origin()));
    if (frame_.depth == 0) return origin;
    const bool creator = is_admitted(rule, kDeployRightTable, deploy_right_key(rule, frame_.from));
    return rule == AccessRule::allow_list ? origin || creator : origin && creator;
  }

  // A frozen or abolished account can receive coins, but cannot become a contract or run delegated code (EIP-7702).
  vm::Permission check_restricted(bool creates) {
    const Permissions permissions = stored(frame_.to);
    const AccountStatus status = permissions.status_at(moment_of(evm_));
    if (!permissions.admin)
      return status == AccountStatus::normal || (!creates && !has_code()) ? vm::Permission{} : account_refused(status);
    if (status == AccountStatus::frozen) return refused(TransactionStatus::contract_frozen, "Contract is frozen.");
    if (status == AccountStatus::abolished)
      return refused(TransactionStatus::contract_abolished, "Contract is abolished.");
    if (evm_.is_question() || frame_.is_static || may_call(permissions)) return {.gas_used = gas_used_};
    return refused(TransactionStatus::permission_denied, "Call permission denied.");
  }

  bool has_code() {
    const auto* account = journal_.peek_account(frame_.to);
    return account == nullptr || !account->code_hash.is_zero();
  }

  // A deny list also applies to the origin, so that it cannot be bypassed through another contract.
  bool may_call(const Permissions& permissions) {
    if (frame_.input.size() < Selector::kSize) return true;
    const auto method = Selector::of(frame_.input);
    const AccessRule rule = permissions.rule_of(method);
    if (rule == AccessRule::none) return true;
    const auto check_account = [&](const Address& account) {
      gas_used_ += kRightGas;
      return is_admitted(rule, kMethodRightTable, method_right_key(frame_.to, method, rule, account));
    };
    if (!check_account(frame_.from)) return false;
    return rule == AccessRule::allow_list || frame_.depth == 0 || check_account(evm_.origin());
  }

  const vm::Callee& frame_;
  vm::Evm& evm_;
  state::Journal& journal_;
  std::uint64_t gas_used_ = 0;
};

}  // namespace

vm::Permission permission_of(const vm::Callee& frame, bool creates, vm::Evm& evm) {
  return Gate(frame, evm).answer(creates);
}

void record_contract(Features features, state::Journal& journal, const Address& contract, const Address& deployer) {
  const Address admin = features.has(Feature::explicit_grants) ? Address() : deployer;
  std::ignore = journal.set_row(kPermissionTable, contract,
                                tars::encode(Permissions{.admin = admin}));  // a fault stays in the journal
  journal.set_restricted(contract, false);
}

Bytes error_output(Suite suite, std::string_view why) {
  Bytes output = to_bytes(BytesView(hash_of(suite, as_bytes("Error(string)"))).first(Selector::kSize));
  append(output, abi::encode({why}));
  return output;
}

}  // namespace hanse::precompiled
