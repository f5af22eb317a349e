// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// ContractLifeCycle on Hanse's permissions. A contract's only manager is its administrator, and the committee
// appoints that account.
#include "computing/fisco2/votes.hpp"
#include "computing/precompiled/permissions/permissions.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

struct ManagedContract {
  Address address;
  bool exists = false;
  Address manager = {};  // Zero if it has none.
  bool is_frozen = false;
};

Result<ManagedContract> read_contract(Context& call) {
  const Address address = TRY(next_account(call));
  if (!TRY(is_contract(call, address))) return ManagedContract{address};
  const Permissions permissions = TRY(permissions_of(call, address));
  return ManagedContract{address, true, permissions.admin.value_or(Address()),
                         permissions.status != AccountStatus::normal};
}

Result<void> return_no_contract(Context& call) {
  return call.return_code(ReturnCode::no_such_contract, "there is no contract at this address");
}

template <bool freezes>
Result<void> change_contract(Context& call) {
  const ManagedContract contract = TRY(read_contract(call));
  if (!contract.exists) return return_no_contract(call);
  if (contract.manager != call.callee.from)
    return call.return_code(ReturnCode::not_a_manager,
                            "only the contract's manager can do this; the committee appoints one with grantManager");
  if (contract.is_frozen == freezes)
    return freezes ? call.return_code(ReturnCode::contract_frozen, "the contract is already frozen")
                   : call.return_code(ReturnCode::contract_available, "the contract is not frozen");
  const bool is_done = TRY(run_function(call, contract_auth(), "setContractStatus(address,bool)",
                                        {U256::from_be(contract.address), U256(freezes ? 1 : 0)}));
  return is_done ? answer(call, 1) : Result<void>();
}

template <bool grants>
Result<void> change_manager(Context& call) {
  const ManagedContract contract = TRY(read_contract(call));
  const Address account = TRY(next_account(call));
  if (!contract.exists) return return_no_contract(call);
  if (!grants && contract.manager != account)
    return call.return_code(ReturnCode::no_such_manager, "the account is not the contract's manager");
  if (grants && contract.manager == account)
    return call.return_code(ReturnCode::manager_exists, "the account is already the contract's manager");
  if (grants && contract.manager != Address())
    return call.revert(ReturnCode::not_supported, "a contract has one manager; revoke the current one first");
  const ProposedChange change{
      .type = ProposalType::administrator, .account = grants ? account : Address(), .contract = contract.address};
  return request_changes(call, {change}, ReturnCode::not_a_manager);
}

// Clients compare these results with those of 2.x.
Result<void> get_contract_status(Context& call) {
  const ManagedContract contract = TRY(read_contract(call));
  std::string_view status = "The contract is available.";
  if (!contract.exists) status = "The address is nonexistent.";
  if (contract.is_frozen) status = "The contract has been frozen. You can invoke this contract after unfreezing it.";
  return set_results(call, {U256(), status});
}

Result<void> list_managers(Context& call) {
  const ManagedContract contract = TRY(read_contract(call));
  const std::int64_t code = contract.exists ? 0 : std::to_underlying(ReturnCode::no_such_contract);
  const std::span managers(&contract.manager, contract.manager == Address() ? 0 : 1);
  return set_results(call, {abi::signed_number(code), address_list(managers)});
}

}  // namespace

Methods life_cycle_methods() {
  return {
      {"freeze(address)", Access::write, change_contract<true>},
      {"unfreeze(address)", Access::write, change_contract<false>},
      {"grantManager(address,address)", Access::write, change_manager<true>},
      {"revokeManager(address,address)", Access::write, change_manager<false>},
      {"getStatus(address)", Access::read, get_contract_status},
      {"listManager(address)", Access::read, list_managers},
  };
}

}  // namespace hanse::precompiled::fisco2
