// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a table is called with, at its own address: rows by key and by conditions, or the values of a key-value table.
// Numbers that stand for refusals and texts of errors are the original's, which clients show.
#include "codec/tars.hpp"
#include "computing/precompiled/tables/conditions.hpp"
#include "computing/precompiled/tables/ordered_keys.hpp"
#include "computing/precompiled/tables/path_owners.hpp"

namespace hanse::precompiled {
namespace {

constexpr std::uint32_t kLimitMax = 500;

enum Answer : int {
  one_row = 1,
  key_too_long = -50005,
  value_too_long = -50006,
  key_exists = -51506,
  nothing_to_update = -51507,
  nothing_to_remove = -51508,
};

Result<Table> opened(Call& call, bool is_key_value) {
  auto table = called_table(call);
  if (table && table->info.is_key_value != is_key_value) return fail(Code::not_supported, "the contract has no such function");
  return table;
}

Result<std::uint32_t> small_number(abi::Reader& arguments) {
  const auto number = TRY(arguments.number());
  if (!number.fits_u64() || number.limbs[0] > std::numeric_limits<std::uint32_t>::max())
    return fail(Code::bad_encoding, "an argument has more than 32 bits");
  return static_cast<std::uint32_t>(number.limbs[0]);
}

Result<void> store(Call& call, const Table& table, std::string_view order, const Row& row) {
  return call.set_row(table.path, as_bytes(order), tars::encode(row));
}

// One above the place of a value; 0: the key. None: there is no such field.
Result<std::optional<std::size_t>> field_named(Call& call, const TableInfo& info, std::string_view name) {
  TRY(call.charge(kFieldGas * info.value_fields.size()));
  if (name == info.key_field) return 0;
  const auto found = std::ranges::find(info.value_fields, name);
  if (found == info.value_fields.end()) return std::nullopt;
  return static_cast<std::size_t>(found - info.value_fields.begin()) + 1;
}

// (uint8,[string,]string)[]: the older form only compares keys.
template <bool kNamesField>
Result<Conditions> conditions_of(Call& call, const TableInfo& info) {
  constexpr auto kLast = static_cast<std::uint32_t>(kNamesField ? Comparison::contains : Comparison::at_most);
  auto list = TRY(call.list(call.arguments));
  if (list.size == 0) return fail(Code::bad_request, "Condition is empty");
  Conditions conditions;
  for (std::size_t i = 0; i < list.size; ++i) {
    auto one = TRY(list.items.tuple());
    const auto comparison = TRY(small_number(one));
    const auto field = kNamesField ? one.text() : Result<std::string_view>(info.key_field);
    const auto value = one.text();
    if (!field || !value) return pass(field ? value : field);
    const auto place = TRY(field_named(call, info, *field));
    if (!place) return fail(Code::bad_request, "Table condition fields not found");
    if (comparison > kLast) return fail(Code::bad_request, "{} ConditionOP not exist!", comparison);
    Condition& condition = conditions.emplace_back(static_cast<Comparison>(comparison), *place, *value);
    if (*place > 0 || !info.is_numeric || condition.comparison >= Comparison::starts_with) continue;
    condition.order = TRY(order_of(info, *value));
  }
  std::ranges::stable_partition(conditions, [](const Condition& one) { return one.field == 0; });
  return conditions;
}

Result<Limit> limit_of(Call& call) {
  const auto offset = small_number(call.arguments), count = small_number(call.arguments);
  if (!offset || !count) return pass(offset ? count : offset);
  if (*count > kLimitMax || *offset + *count < *offset) return fail(Code::too_large, "Limit overflow.");
  return Limit{*offset, *count};
}

struct Change {
  std::size_t place;
  std::string_view value;
};
// (string,string)[]: the field and its new value.
Result<std::vector<Change>> changes_of(Call& call, const TableInfo& info) {
  auto list = TRY(call.list(call.arguments));
  std::vector<Change> changes;
  for (std::size_t i = 0; i < list.size; ++i) {
    auto one = TRY(list.items.tuple());
    const auto name = one.text(), value = one.text();
    if (!name || !value) return pass(name ? value : name);
    TRY(check_size(*value, kValueSizeMax, value_too_long));
    const auto field = TRY(field_named(call, info, *name));
    if (!field) return fail(Code::bad_request, "Table update fields not found");
    if (*field == 0) return fail(Code::bad_request, "Table update fields cannot contains key field");
    changes.push_back({*field - 1, *value});
  }
  return changes;
}

// Arguments may name one long text many times, so that a row is bounded as a whole.
Result<void> put(Call& call, Row& row, const std::vector<Change>& changes) {
  std::size_t size = 0;
  for (const std::string& value : row.values) size += value.size();
  for (const auto& [place, value] : changes) {
    TRY(call.charge(kFieldGas + value.size() / 8));
    size += value.size() - row.values[place].size();
    if (size > kRowsSizeMax) return fail(Code::too_large, "the row exceeds {} bytes", kRowsSizeMax);
    row.values[place] = value;
  }
  return {};
}

abi::Tail entry(std::string_view key, const Row& row) {
  const std::vector<abi::Value> values(row.values.begin(), row.values.end());
  return abi::tuple({key, abi::list(values)});
}

struct Keyed {
  Table table;
  std::string_view key;
  std::string order;
};
Result<Keyed> by_key(Call& call) {
  auto table = TRY(opened(call, false));
  const auto key = TRY(call.arguments.text());
  auto order = TRY(order_of(table.info, key));
  return Keyed{std::move(table), key, std::move(order)};
}

Result<void> select_key(Call& call) {
  const auto asked = TRY(by_key(call));
  const auto row = TRY(row_at(call, asked.table, asked.order));
  return set_results(call, {row ? entry(asked.key, *row) : entry("", {})});
}

Result<void> update_key(Call& call) {
  const auto asked = TRY(by_key(call));
  const auto changes = TRY(changes_of(call, asked.table.info));
  auto row = TRY(row_at(call, asked.table, asked.order));
  if (!row) return answer(call, nothing_to_update);
  TRY(put(call, *row, changes));
  TRY(store(call, asked.table, asked.order, *row));
  return answer(call, one_row);
}

Result<void> erase(Call& call, const Table& table, std::string_view order) {
  TRY(call.set_row(table.path, as_bytes(order), std::nullopt));
  return OrderedKeys(call, table.path).erase(order);
}

Result<void> remove_key(Call& call) {
  const auto asked = TRY(by_key(call));
  const auto row = TRY(row_at(call, asked.table, asked.order));
  if (!row) return answer(call, nothing_to_remove);
  TRY(erase(call, asked.table, asked.order));
  return answer(call, one_row);
}

Result<void> insert(Call& call) {
  const auto table = TRY(opened(call, false));
  auto added = TRY(call.arguments.tuple());
  const auto key = TRY(added.text());
  const auto order = TRY(order_of(table.info, key));
  auto values = TRY(call.list(added));
  if (values.size != table.info.value_fields.size())
    return fail(Code::bad_request, "Table insert entry fields number mismatch");
  if (key.empty()) return fail(Code::bad_request, "Table insert entry key is empty");
  TRY(check_size(key, kKeySizeMax, key_too_long));
  std::vector<Change> changes;
  for (std::size_t i = 0; i < values.size; ++i) {
    const auto value = TRY(values.items.text());
    TRY(check_size(value, kValueSizeMax, value_too_long));
    changes.push_back({i, value});
  }
  Row row{std::vector<std::string>(values.size)};
  TRY(put(call, row, changes));
  const auto there = TRY(row_at(call, table, order));
  if (there) return answer(call, key_exists);
  TRY(store(call, table, order, row));
  TRY(OrderedKeys(call, table.path).insert(order));
  return answer(call, one_row);
}

template <bool kNamesField>
Result<void> count(Call& call) {
  const auto table = TRY(opened(call, false));
  const auto conditions = TRY(conditions_of<kNamesField>(call, table.info));
  return answer(call, TRY(count_matches(call, table, conditions)));
}

struct Matched {
  Table table;
  std::vector<Match> matches;
  std::vector<Change> changes;
};
// Conditions, limit and, for an update, the changes.
template <bool kNamesField>
Result<Matched> by_conditions(Call& call, bool has_changes) {
  auto table = TRY(opened(call, false));
  const auto conditions = TRY(conditions_of<kNamesField>(call, table.info));
  const auto limit = TRY(limit_of(call));
  auto changes = TRY(has_changes ? changes_of(call, table.info) : std::vector<Change>());
  auto found = TRY(matches(call, table, conditions, limit));
  return Matched{std::move(table), std::move(found), std::move(changes)};
}

template <bool kNamesField>
Result<void> select(Call& call) {
  const auto found = TRY(by_conditions<kNamesField>(call, false));
  std::vector<abi::Value> entries;
  for (const auto& [order, row] : found.matches) entries.push_back(entry(key_of(found.table.info, order), row));
  return set_results(call, {abi::list(entries)});
}

template <bool kNamesField>
Result<void> update(Call& call) {
  auto found = TRY(by_conditions<kNamesField>(call, true));
  for (auto& [order, row] : found.matches) {
    TRY(put(call, row, found.changes));
    TRY(store(call, found.table, order, row));
  }
  return answer(call, static_cast<std::int64_t>(found.matches.size()));
}

template <bool kNamesField>
Result<void> remove(Call& call) {
  const auto found = TRY(by_conditions<kNamesField>(call, false));
  for (const Match& match : found.matches) TRY(erase(call, found.table, match.order));
  return answer(call, static_cast<std::int64_t>(found.matches.size()));
}

Result<void> set(Call& call) {
  const auto table = TRY(opened(call, true));
  const auto key = call.arguments.text(), value = call.arguments.text();
  if (!key || !value) return pass(key ? value : key);
  if (key->empty()) return fail(Code::bad_request, "Table insert entry key is empty");
  TRY(check_size(*key, kKeySizeMax, key_too_long));
  TRY(check_size(*value, kValueSizeMax, key_too_long));
  TRY(call.row(table.path, as_bytes(*key)));  // kept for whoever undoes it
  TRY(call.set_row(table.path, as_bytes(*key), to_bytes(*value)));
  return answer(call, one_row);
}

Result<void> get(Call& call) {
  const auto table = TRY(opened(call, true));
  const auto key = TRY(call.arguments.text());
  const auto value = TRY(call.row(table.path, as_bytes(key)));
  return set_results(call, {U256(value.has_value()), value ? as_text(*value) : std::string_view()});
}

template <Result<void> (*change)(Call&)>
Result<void> as_writer(Call& call) {
  if (call.config.features.has(Feature::explicit_grants)) TRY(check_writer(call, TRY(called_table_path(call))));
  return change(call);
}

constexpr Function kFunctions[] = {
    {"select(string)", 0, select_key},
    {"select((uint8,string)[],(uint32,uint32))", 0, select<false>},
    {"select((uint8,string,string)[],(uint32,uint32))", 0, select<true>},
    {"count((uint8,string)[])", 0, count<false>},
    {"count((uint8,string,string)[])", 0, count<true>},
    {"insert((string,string[]))", 0, as_writer<insert>},
    {"update(string,(string,string)[])", 0, as_writer<update_key>},
    {"update((uint8,string)[],(uint32,uint32),(string,string)[])", 0, as_writer<update<false>>},
    {"update((uint8,string,string)[],(uint32,uint32),(string,string)[])", 0, as_writer<update<true>>},
    {"remove(string)", 0, as_writer<remove_key>},
    {"remove((uint8,string)[],(uint32,uint32))", 0, as_writer<remove<false>>},
    {"remove((uint8,string,string)[],(uint32,uint32))", 0, as_writer<remove<true>>},
    {"set(string,string)", 0, as_writer<set>},
    {"get(string)", 0, get},
};

}  // namespace

Contract tables() { return {kTables, kFunctions, Feature::system_contracts}; }
Contract key_value_tables() { return {built_in(0x1009), kFunctions, Feature::system_contracts}; }

}  // namespace hanse::precompiled
