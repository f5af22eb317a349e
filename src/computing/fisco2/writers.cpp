// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/writers.hpp"

#include "base/hex.hpp"
#include "computing/fisco2/json_rows.hpp"
#include "computing/fisco2/table_store.hpp"
#include "computing/precompiled/governance/committee.hpp"
#include "computing/precompiled/permissions/permission_gate.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

// Indexes the rows of access_table(), so that a check costs the same for any number of writers.
constexpr std::string_view kGrantTable = "fisco2_writers";  // account(20) list → 01

const TableSchema& access_table() {
  static const TableSchema table{std::string(kPermissionList), {"table_name", "address", "enable_num"}};
  return table;
}

Bytes grant_key(std::string_view list, const Address& account) {
  Bytes key = to_bytes(account);
  append(key, as_bytes(list));
  return key;
}

Result<bool> is_listed(Context& call, std::string_view list, const Address& account) {
  return TRY(call.row(kGrantTable, grant_key(list, account))).has_value();
}

// A committee has these powers itself, and its decisions would ignore the lists.
bool is_committee_power(std::string_view list) {
  return list == kDeployerList || list == kPermissionList || list == kConsensusList || list == kConfigList;
}

std::string list_name(std::string_view table) {
  return is_committee_power(table) || table == kCnsList ? std::string(table) : user_table_name(table);
}

std::string describe_denial(const Context& call, std::string_view list) {
  return fmt::format("permission denied: {} is not a writer of {}", to_hex0x(call.origin), list);
}

Result<void> add_writer(Context& call, const std::string& list, const Address& account) {
  if (is_governed(call.config) && is_committee_power(list))
    return call.return_code(ReturnCode::committee_decides, "the committee decides this; use hanse proposal new");
  if (TRY(is_listed(call, list, account)))
    return call.return_code(ReturnCode::writer_exists, "the account is already on the list");
  TRY(call.set_row(kGrantTable, grant_key(list, account), Bytes{1}));
  const Entry entry{{"address", to_hex0x(account)}, {"enable_num", std::to_string(call.number + 1)}};
  return answer(call, TRY(insert_row(call, access_table(), list, entry)));
}

Result<void> remove_writer(Context& call, const std::string& list, const Address& account) {
  if (!TRY(is_listed(call, list, account)))
    return call.return_code(ReturnCode::no_such_writer, "the account is not on the list");
  TRY(call.set_row(kGrantTable, grant_key(list, account), std::nullopt));
  Condition condition{.count = 1};
  add_comparison(condition, "address", Comparison::eq, to_hex0x(account));
  return answer(call, TRY(remove_rows(call, access_table(), list, condition)));
}

// (string table, string account)
template <Result<void> (*change)(Context&, const std::string&, const Address&)>
Result<void> change_writers(Context& call) {
  const auto table = TRY(call.arguments.text());
  const auto account = fixed_from_hex<Address::kSize>(TRY(call.arguments.text()));
  if (table.size() > kTableNameSizeMax)
    return call.return_code(ReturnCode::list_name_too_long, "a table name has at most 48 bytes");
  if (!account) return call.return_code(ReturnCode::invalid_address, "an address has 40 hex digits");
  if (is_governed(call.config)) {
    const Committee committee = TRY(committee_of(call));
    const Governor* governor = governor_for(committee, call.callee.from);
    if (governor == nullptr || governor->weight == 0)
      return call.return_code(ReturnCode::permission_denied, "only a governor can change a list of writers");
    if (call.has_rules_v2() && governor->signers_needed > 1)
      return call.return_code(ReturnCode::permission_denied, "this governor needs several signers");
  } else if (!TRY(may_write(call, kPermissionList))) {
    return return_denied(call, kPermissionList);
  }
  return change(call, list_name(table), *account);
}

Result<void> list_writers(Context& call) {
  const std::string list = list_name(TRY(call.arguments.text()));
  JsonRows json;
  const auto add_row = [&](const std::vector<Field>& fields) {
    json.add(fields);
    return Result<void>();
  };
  TRY(select_rows(call, access_table(), list, {}, add_row));
  return set_results(call, {json.finish()});
}

Result<void> reject_contract_writers(Context& call) {
  return call.revert(ReturnCode::not_supported,
                     "lists of a contract's writers are not supported; in a group with a committee, use "
                     "setMethodAuthType and openMethodAuth at 0x1005");
}

Result<void> list_contract_writers(Context& call) { return set_results(call, {std::string_view("[]")}); }

}  // namespace

Result<bool> may_write(Context& call, std::string_view list) {
  if (!TRY(has_rows(call, access_table(), list))) return true;
  return is_listed(call, list, call.origin);
}

bool committee_lets_deploy(Context& call) {
  return !is_governed(call.config) || permission_of(call.callee, true, call.evm).refusal == 0;
}

Result<void> return_denied(Context& call, std::string_view list) {
  return call.return_code(ReturnCode::permission_denied, describe_denial(call, list));
}

std::unexpected<Error> revert_denied(Context& call, std::string_view list) {
  return call.revert(ReturnCode::permission_denied, describe_denial(call, list));
}

Methods permission_methods() {
  return {
      {"insert(string,string)", Access::write, change_writers<add_writer>},
      {"remove(string,string)", Access::write, change_writers<remove_writer>},
      {"queryByName(string)", Access::read, list_writers},
      {"grantWrite(address,address)", Access::write, reject_contract_writers},
      {"revokeWrite(address,address)", Access::write, reject_contract_writers},
      {"queryPermission(address)", Access::read, list_contract_writers},
  };
}

}  // namespace hanse::precompiled::fisco2
