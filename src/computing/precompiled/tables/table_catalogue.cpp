// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// TableManager: makes tables and says what they are. Texts of its errors are the original's, which clients show.
#include <set>

#include "computing/precompiled/tables/files.hpp"
#include "computing/precompiled/tables/path_owners.hpp"
#include "computing/precompiled/tables/table_rows.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::size_t kTablePathSizeMax = 50, kFieldsSizeMax = 1024;  // the latter: names of all values, with commas

enum Refusal : int {
  no_refusal = 0,
  table_exists = -50001,
  path_too_long = -50002,
  field_too_long = -50003,
  field_twice = -50007,
  no_such_table = -50100,
};

bool is_letter_or_digit(char c) { return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool consists_of(std::string_view text, std::string_view more) {
  return std::ranges::all_of(text, [&](char c) { return is_letter_or_digit(c) || more.contains(c); });
}

Result<void> check_field(std::string_view field) {
  if (field.size() > kFieldNameSizeMax)
    return fail(Code::too_large, "errorCode: {}table field name length overflow {}", +field_too_long,
                kFieldNameSizeMax);
  if (field.empty() || field.front() == '_' || !consists_of(field, "$_@"))
    return fail(Code::bad_request, "invalid field: {}", field);
  return {};
}

Result<void> check_fields(const TableInfo& info) {
  TRY(check_field(info.key_field));
  std::set<std::string_view> seen;
  std::size_t size = 0;
  for (const std::string& field : info.value_fields) {
    TRY(check_field(field));
    if (!seen.insert(field).second) return fail(Code::bad_request, "duplicated field: {}", field);
    size += field.size() + (seen.size() > 1);
    if (size > kFieldsSizeMax)
      return fail(Code::too_large, "total table field name length overflow {}", kFieldsSizeMax);
  }
  return seen.empty() ? fail(Code::bad_request, "invalid field: ") : Result<void>();
}

Result<void> create(Call& call, std::string_view name, const TableInfo& info) {
  if (!consists_of(name, "_/"))
    return fail(
        Code::bad_request,
        "Invalid table name \"{}\", the table name must be letters or numbers, and only supports \"{{_, /}}\" as "
        "special character set",
        name);
  TRY(check_fields(info));
  const std::string path = table_path(name);
  if (path.size() > kTablePathSizeMax)
    return fail(Code::too_large, "errorCode: {} tableName length overflow {}", +path_too_long, kTablePathSizeMax);
  const auto unmade = [] { return fail(Code::refused, "Create table error."); };
  if (canonical_path(path) != path) return unmade();
  const auto there = TRY(file_at(call, path));
  if (there) return answer(call, table_exists);
  const Address address = table_address(call.config.suite, path);
  const bool created = TRY(call.create(address, table_code(path, info.is_key_value)));
  if (!created) return unmade();
  const bool added = TRY(add_file(call, path, {FileType::link, address, {}}));
  if (!added) return unmade();
  TRY(set_table_info(call, path, info));
  TRY(record_owner(call, path));
  return answer(call, no_refusal);
}

Result<std::vector<std::string>> fields_of(Call& call, abi::Reader& arguments) {
  auto list = TRY(call.list(arguments));
  std::vector<std::string> fields;
  for (std::size_t i = 0; i < list.size; ++i) {
    const auto field = TRY(list.items.text());
    TRY(check_size(field, kFieldNameSizeMax, field_too_long));
    fields.emplace_back(trimmed(field));
  }
  return fields;
}

// createTable(string,([uint8,]string,string[]))
template <bool kWithOrder>
Result<void> create_table(Call& call) {
  const auto name = TRY(call.arguments.text());
  auto described = TRY(call.arguments.tuple());
  TableInfo info;
  if constexpr (kWithOrder) {
    const auto order = TRY(described.number());
    if (order > U256(1)) return fail(Code::bad_request, "{} KeyOrder not exist!", order.to_decimal());
    info.is_numeric = !order.is_zero();
  }
  const auto key = TRY(described.text());
  auto values = TRY(fields_of(call, described));
  info.key_field = std::string(trimmed(key));
  info.value_fields = std::move(values);
  return create(call, name, info);
}

Result<void> create_key_value_table(Call& call) {
  const auto name = call.arguments.text(), key = call.arguments.text(), value = call.arguments.text();
  if (!name || !key || !value) return pass(!name ? name : !key ? key : value);
  return create(
      call, *name,
      {.is_key_value = true, .key_field = std::string(trimmed(*key)), .value_fields = {std::string(trimmed(*value))}});
}

Result<void> append_columns(Call& call) {
  const auto name = TRY(call.arguments.text());
  const auto added = TRY(fields_of(call, call.arguments));
  const std::string path = table_path(name);
  auto info = TRY(table_info(call, path));
  if (!info || info->is_key_value) return answer(call, no_such_table);
  TRY(check_writer(call, path));
  std::vector<std::string>& fields = info->value_fields;
  std::set<std::string_view> known(fields.begin(), fields.end());
  known.insert(info->key_field);
  for (const std::string& field : added)
    if (!known.insert(field).second) return answer(call, field_twice);
  fields.insert(fields.end(), added.begin(), added.end());
  TRY(check_fields(*info));
  TRY(set_table_info(call, path, *info));
  return answer(call, no_refusal);
}

Result<void> open_table(Call& call) {
  const auto name = TRY(call.arguments.text());
  Address address;
  if (const auto path = canonical_path(table_path(name))) {
    const auto file = TRY(file_at(call, *path));
    if (file) address = file->address.value_or(Address{});
  }
  return set_results(call, {U256::from_be(address)});
}

// ([uint8,]string,string[]); all empty: there is no such table.
template <bool kWithOrder>
Result<void> describe(Call& call) {
  const auto name = TRY(call.arguments.text());
  const auto found = TRY(table_info(call, table_path(name)));
  const TableInfo info = found.value_or(TableInfo{});
  const std::vector<abi::Value> fields(info.value_fields.begin(), info.value_fields.end());
  if constexpr (kWithOrder)
    call.results = abi::encode({abi::tuple({U256(info.is_numeric), info.key_field, abi::list(fields)})});
  else call.results = abi::encode({abi::tuple({info.key_field, abi::list(fields)})});
  return {};
}

constexpr Function kCatalogueFunctions[] = {
    {"createTable(string,(string,string[]))", 0, create_table<false>},
    {"createTable(string,(uint8,string,string[]))", 0, create_table<true>},
    {"createKVTable(string,string,string)", 0, create_key_value_table},
    {"appendColumns(string,string[])", 0, append_columns},
    {"openTable(string)", 0, open_table},
    {"desc(string)", 0, describe<false>},
    {"descWithKeyOrder(string)", 0, describe<true>},
};

}  // namespace

// Tables are files, so that its calls meet those of the file system.
Contract table_manager() {
  return {built_in(0x1002), kCatalogueFunctions, Feature::system_contracts, built_in(0x100e)};
}

}  // namespace hanse::precompiled
