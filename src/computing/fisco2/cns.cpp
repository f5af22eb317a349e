// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// CNS, the contract name service: it maps a name and a version to an address and an ABI. A record never changes.
#include "base/hex.hpp"
#include "codec/tars.hpp"
#include "computing/fisco2/json_rows.hpp"
#include "computing/fisco2/table_store.hpp"
#include "computing/fisco2/writers.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

constexpr std::string_view kRecordTable = "fisco2_cns";  // hash(name) hash(version) → CnsRecord
constexpr std::size_t kCnsNameSizeMax = 128;             // Also of a version.

struct CnsRecord {
  std::string address;  // As it was registered.
  std::string abi;
  static void fields(auto& self, auto&& field) {
    field(1, self.address);
    field(2, self.abi);
  }
};

// Lists the versions of each name. The records are stored separately, so that a lookup reads only one ABI.
const TableSchema& version_table() {
  static const TableSchema table{std::string(kCnsList), {"name", "version"}};
  return table;
}

Bytes record_key(Suite suite, std::string_view name, std::string_view version) {
  Bytes key = to_bytes(hash_of(suite, as_bytes(name)));
  append(key, hash_of(suite, as_bytes(version)));
  return key;
}

Result<std::optional<CnsRecord>> find_record(Context& call, std::string_view name, std::string_view version) {
  const auto encoded = TRY(call.row(kRecordTable, record_key(call.config.suite, name, version)));
  if (!encoded) return std::nullopt;
  return TRY(tars::decode<CnsRecord>(*encoded));
}

Result<std::string_view> read_trimmed(Context& call) { return trimmed(TRY(call.arguments.text())); }

// Writes nothing if there is no such record.
Result<void> write_record(Context& call, JsonRows& json, std::string_view name, std::string_view version) {
  const auto record = TRY(find_record(call, name, version));
  if (!record) return {};
  json.add({{"name", std::string(name)},
            {"version", std::string(version)},
            {"address", record->address},
            {"abi", record->abi}});
  if (json.size() > state::kReceiptSizeMax)
    return call.revert(ReturnCode::result_too_large, "the result exceeds 16 MiB; select one version");
  return {};
}

Result<void> register_contract(Context& call) {
  const auto name = TRY(read_trimmed(call));
  const auto version = TRY(read_trimmed(call));
  const auto address = TRY(read_trimmed(call));
  const auto contract_abi = TRY(call.arguments.text());
  if (name.size() > kCnsNameSizeMax) return call.revert(ReturnCode::key_too_long, "a name has at most 128 bytes");
  if (version.size() > kCnsNameSizeMax)
    return call.return_code(ReturnCode::version_too_long, "a version has at most 128 bytes");
  if (!fixed_from_hex<Address::kSize>(address))
    return call.return_code(ReturnCode::invalid_address, "an address has 40 hex digits");
  if (TRY(find_record(call, name, version)))
    return call.return_code(ReturnCode::version_exists, "this name and version are already registered");
  const bool is_operator = !call.has_rules_v2() || committee_lets_deploy(call);
  if (!is_operator || !TRY(may_write(call, kCnsList))) return return_denied(call, kCnsList);
  const CnsRecord record{std::string(address), std::string(contract_abi)};
  TRY(call.set_row(kRecordTable, record_key(call.config.suite, name, version), tars::encode(record)));
  const Entry entry{{"version", std::string(version)}};
  return answer(call, TRY(insert_row(call, version_table(), name, entry)));
}

Result<void> select_by_name(Context& call) {
  const auto name = TRY(read_trimmed(call));
  JsonRows json;
  const auto add_version = [&](const std::vector<Field>& fields) {
    return write_record(call, json, name, fields.back().value);
  };
  TRY(select_rows(call, version_table(), name, {}, add_version));
  return set_results(call, {json.finish()});
}

Result<void> select_by_version(Context& call) {
  const auto name = TRY(read_trimmed(call));
  const auto version = TRY(read_trimmed(call));
  JsonRows json;
  TRY(write_record(call, json, name, version));
  return set_results(call, {json.finish()});
}

// Returns the zero address if there is no such record.
Result<void> get_contract_address(Context& call) {
  const auto name = TRY(read_trimmed(call));
  const auto version = TRY(read_trimmed(call));
  const auto record = TRY(find_record(call, name, version));
  if (!record) return answer(call, 0);
  const Address address = TRY(fixed_from_hex<Address::kSize>(record->address));
  return set_results(call, {U256::from_be(address)});
}

}  // namespace

Methods cns_methods() {
  return {
      {"insert(string,string,string,string)", Access::write, register_contract},
      {"selectByName(string)", Access::read, select_by_name},
      {"selectByNameAndVersion(string,string)", Access::read, select_by_version},
      {"getContractAddress(string,string)", Access::read, get_contract_address},
  };
}

}  // namespace hanse::precompiled::fisco2
