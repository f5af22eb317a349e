// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the built-in contracts of FISCO BCOS 2.x are made of. They report every failure as a number: either the call
// returns the number and succeeds, or it reverts with the number as its only data. The explanation goes to the
// receipt's message, which is not hashed.
#pragma once

#include <functional>
#include <vector>

#include "computing/precompiled/contract.hpp"

namespace hanse::precompiled::fisco2 {

// Receipts hash these numbers. Those from -50190 to -50196 are Hanse's own; the 2.x SDKs know the others.
enum class ReturnCode : std::int32_t {
  permission_denied = -50000,
  table_exists = -50001,
  name_too_long = -50002,
  field_name_too_long = -50003,
  field_names_too_long = -50004,
  key_too_long = -50005,
  value_too_long = -50006,
  duplicate_field = -50007,
  invalid_name = -50008,
  no_such_table = -50100,
  no_such_function = -50101,
  invalid_address = -50102,
  not_supported = -50190,
  invalid_arguments = -50191,
  static_call = -50192,
  not_payable = -50193,
  no_such_object = -50194,
  not_a_number = -50195,
  result_too_large = -50196,
  writer_exists = -51000,
  no_such_writer = -51001,
  list_name_too_long = -51002,
  committee_decides = -51004,
  invalid_node_id = -51100,
  version_exists = -51200,
  version_too_long = -51201,
  invalid_setting = -51300,
  invalid_entry = -51500,
  invalid_condition = -51501,
  unknown_operator = -51502,
  key_changed = -51503,
  contract_frozen = -51900,
  contract_available = -51901,
  manager_exists = -51902,
  no_such_contract = -51904,
  not_a_manager = -51905,
  no_such_manager = -51906,
  member_exists = -52000,
  no_such_member = -52001,
  not_a_member = -52002,
  invalid_threshold = -52003,
  operator_exists = -52006,
  no_such_operator = -52007,
  not_an_account = -52009,
  account_available = -52010,
  account_frozen = -52011,
  unchanged = -52012,
};

inline Bytes encode_code(ReturnCode code) { return abi::encode({abi::signed_number(std::to_underlying(code))}); }

// One call of a 2.x contract. An error that did not come from revert() reverts with ReturnCode::invalid_arguments.
class Context : public Call {
 public:
  Context(const vm::Callee& frame, vm::Evm& evm, const GroupConfig& group, std::uint64_t gas_used)
      : Call(frame, evm, group, gas_used), evm(evm), journal(evm.journal()) {}

  // Returns an error that reverts the call with this code.
  std::unexpected<Error> revert(ReturnCode code, std::string_view why) {
    revert_code = code;
    return fail(Code::refused, "{}", why);
  }
  // Makes the code the result of a call that succeeds. The call must not have changed anything.
  Result<void> return_code(ReturnCode code, std::string_view why) {
    results = encode_code(code);
    remark = why;
    return {};
  }

  bool has_rules_v2() const { return config.features.has(Feature::fisco2_rules_v2); }

  vm::Evm& evm;
  state::Journal& journal;
  ReturnCode revert_code = ReturnCode::invalid_arguments;
};

// A `write` function changes the state, so it reverts in a static call. Temporary objects are not state.
enum class Access : std::uint8_t { read, write };

struct Method {
  std::string_view signature;
  Access access;
  std::function<Result<void>(Context&)> run;
};
using Methods = std::vector<Method>;

Methods table_factory_methods();
Methods key_value_factory_methods();
Methods table_methods();
Methods key_value_table_methods();
Methods entries_methods();
Methods entry_methods();
Methods condition_methods();
Methods crud_methods();
Methods cns_methods();
Methods permission_methods();
Methods chain_governance_methods();
Methods life_cycle_methods();
Methods system_config_methods();
Methods consensus_methods();
Methods parallel_config_methods();
Methods crypto_methods();
Methods group_signature_methods();
Methods ring_signature_methods();

}  // namespace hanse::precompiled::fisco2
