// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// TableFactory and KVTableFactory, and the temporary objects Table and KVTable that they open. Both kinds use the same
// tables. As on 2.x, the key-value contracts revert where the others return a code or the zero address.
#include "computing/fisco2/objects.hpp"
#include "computing/fisco2/table_store.hpp"
#include "computing/fisco2/writers.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

// As on 2.x, whoever may deploy contracts may create tables.
Result<bool> may_create_table(Context& call) {
  if (!committee_lets_deploy(call)) return false;
  return may_write(call, kDeployerList);
}

template <ObjectKind kind>
Result<void> create_user_table(Context& call) {
  const auto name = TRY(call.arguments.text());
  const auto key_field = TRY(call.arguments.text());
  const auto value_fields = TRY(call.arguments.text());
  const TableSchema table = TRY(make_schema(call, name, key_field, value_fields));
  if (TRY(find_table(call, table.name))) return call.return_code(ReturnCode::table_exists, "the table already exists");
  if (!TRY(may_create_table(call))) {
    if (kind == ObjectKind::table) return return_denied(call, kDeployerList);
    return revert_denied(call, kDeployerList);
  }
  TRY(store_table(call, table));
  return answer(call, 0);
}

template <ObjectKind kind>
Result<void> open_user_table(Context& call) {
  const auto name = TRY(call.arguments.text());
  const auto table = TRY(find_table(call, user_table_name(name)));
  if (table) return return_object(call, kind, tars::encode(*table));
  if (kind == ObjectKind::table) return answer(call, 0);
  return call.revert(ReturnCode::no_such_table, fmt::format("the table {:.48} does not exist", name));
}

template <class Object>
Result<Object> load_argument(Context& call, ObjectKind kind) {
  const Address address = address_in(TRY(call.arguments.number()));
  return load_object<Object>(call, kind, address);
}

template <ObjectKind kind>
Result<void> new_entry(Context& call) {
  TRY(read_object(call, kind, call.callee.to));
  return return_object(call, ObjectKind::entry, tars::encode(Entry()));
}

Result<void> new_condition(Context& call) {
  TRY(read_object(call, ObjectKind::table, call.callee.to));
  return return_object(call, ObjectKind::condition, tars::encode(Condition()));
}

// Creates an Entry object for each matching row.
Result<Entries> select_entries(Context& call, const TableSchema& table, std::string_view key,
                               const Condition& condition) {
  Entries entries;
  const auto add_entry = [&](Entry entry) -> Result<void> {
    std::ranges::sort(entry, {}, &Field::name);
    const std::uint32_t number = TRY(create_object(call, ObjectKind::entry, tars::encode(entry)));
    if (entries.count == 0) entries.first = number;
    ++entries.count;
    return {};
  };
  TRY(select_rows(call, table, key, condition, add_entry));
  return entries;
}

Result<void> select_from_table(Context& call) {
  const auto table = TRY(load_object<TableSchema>(call, ObjectKind::table, call.callee.to));
  const auto key = TRY(call.arguments.text());
  const auto condition = TRY(load_argument<Condition>(call, ObjectKind::condition));
  const Entries entries = TRY(select_entries(call, table, key, condition));
  return return_object(call, ObjectKind::entries, tars::encode(entries));
}

Result<void> insert_into_table(Context& call) {
  const auto table = TRY(load_object<TableSchema>(call, ObjectKind::table, call.callee.to));
  const auto key = TRY(call.arguments.text());
  const auto entry = TRY(load_argument<Entry>(call, ObjectKind::entry));
  if (!TRY(may_write(call, table.name))) return return_denied(call, table.name);
  return answer(call, TRY(insert_row(call, table, key, entry)));
}

Result<void> update_table(Context& call) {
  const auto table = TRY(load_object<TableSchema>(call, ObjectKind::table, call.callee.to));
  const auto key = TRY(call.arguments.text());
  const auto entry = TRY(load_argument<Entry>(call, ObjectKind::entry));
  const auto condition = TRY(load_argument<Condition>(call, ObjectKind::condition));
  if (!TRY(may_write(call, table.name))) return return_denied(call, table.name);
  return answer(call, TRY(update_rows(call, table, key, entry, condition)));
}

Result<void> remove_from_table(Context& call) {
  const auto table = TRY(load_object<TableSchema>(call, ObjectKind::table, call.callee.to));
  const auto key = TRY(call.arguments.text());
  const auto condition = TRY(load_argument<Condition>(call, ObjectKind::condition));
  if (!TRY(may_write(call, table.name))) return return_denied(call, table.name);
  return answer(call, TRY(remove_rows(call, table, key, condition)));
}

// Returns (true, the key's first row), or (false, the zero address).
Result<void> get_by_key(Context& call) {
  const auto table = TRY(load_object<TableSchema>(call, ObjectKind::key_value_table, call.callee.to));
  const auto key = TRY(call.arguments.text());
  const Entries entries = TRY(select_entries(call, table, key, {.count = 1}));
  if (entries.count == 0) return set_results(call, {U256(), U256()});
  return set_results(call, {U256(1), U256::from_be(object_address(ObjectKind::entry, entries.first))});
}

// Fields that the entry lacks keep their values.
Result<void> set_by_key(Context& call) {
  const auto table = TRY(load_object<TableSchema>(call, ObjectKind::key_value_table, call.callee.to));
  const auto key = TRY(call.arguments.text());
  auto entry = TRY(load_argument<Entry>(call, ObjectKind::entry));
  if (!TRY(may_write(call, table.name))) return revert_denied(call, table.name);
  set_field(entry, table.columns.front(), key);
  const std::int64_t updated = TRY(update_rows(call, table, key, entry, {}));
  if (updated > 0) return answer(call, updated);
  return answer(call, TRY(insert_row(call, table, key, entry)));
}

template <ObjectKind kind>
Methods factory_methods() {
  return {{"createTable(string,string,string)", Access::write, create_user_table<kind>},
          {"openTable(string)", Access::read, open_user_table<kind>}};
}

}  // namespace

Methods table_factory_methods() { return factory_methods<ObjectKind::table>(); }
Methods key_value_factory_methods() { return factory_methods<ObjectKind::key_value_table>(); }

Methods table_methods() {
  return {
      {"newEntry()", Access::read, new_entry<ObjectKind::table>},
      {"newCondition()", Access::read, new_condition},
      {"select(string,address)", Access::read, select_from_table},
      {"insert(string,address)", Access::write, insert_into_table},
      {"update(string,address,address)", Access::write, update_table},
      {"remove(string,address)", Access::write, remove_from_table},
  };
}

Methods key_value_table_methods() {
  return {
      {"newEntry()", Access::read, new_entry<ObjectKind::key_value_table>},
      {"get(string)", Access::read, get_by_key},
      {"set(string,address)", Access::write, set_by_key},
  };
}

}  // namespace hanse::precompiled::fisco2
