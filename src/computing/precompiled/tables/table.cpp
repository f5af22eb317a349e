// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a table is called with, at its own address: rows by key and by conditions, or the values of a key-value table.
// Numbers that stand for refusals and texts of errors are the original's, which clients show.
#include "codec/tars.hpp"
#include "computing/precompiled/tables/conditions.hpp"
#include "computing/precompiled/tables/ordered_keys.hpp"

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
  const auto number = arguments.number();
  if (!number) return pass(number);
  if (!number->fits_u64() || number->limbs[0] > std::numeric_limits<std::uint32_t>::max())
    return fail(Code::bad_encoding, "an argument has more than 32 bits");
  return static_cast<std::uint32_t>(number->limbs[0]);
}

Result<void> store(Call& call, const Table& table, std::string_view order, const Row& row) {
  return call.set_row(table.path, as_bytes(order), tars::encode(row));
}

// One above the place of a value; 0: the key. None: there is no such field.
Result<std::optional<std::size_t>> field_named(Call& call, const TableInfo& info, std::string_view name) {
  if (const auto paid = call.charge(kFieldGas * info.value_fields.size()); !paid) return pass(paid);
  if (name == info.key_field) return 0;
  const auto found = std::ranges::find(info.value_fields, name);
  if (found == info.value_fields.end()) return std::nullopt;
  return static_cast<std::size_t>(found - info.value_fields.begin()) + 1;
}

// (uint8,[string,]string)[]: the older form only compares keys.
template <bool kNamesField>
Result<Conditions> conditions_of(Call& call, const TableInfo& info) {
  constexpr auto kLast = static_cast<std::uint32_t>(kNamesField ? Comparison::contains : Comparison::at_most);
  auto list = call.list(call.arguments);
  if (!list) return pass(list);
  if (list->size == 0) return fail(Code::bad_request, "Condition is empty");
  Conditions conditions;
  for (std::size_t i = 0; i < list->size; ++i) {
    auto one = list->items.tuple();
    if (!one) return pass(one);
    const auto comparison = small_number(*one);
    if (!comparison) return pass(comparison);
    const auto field = kNamesField ? one->text() : Result<std::string_view>(info.key_field);
    const auto value = one->text();
    if (!field || !value) return pass(field ? value : field);
    const auto place = field_named(call, info, *field);
    if (!place) return pass(place);
    if (!*place) return fail(Code::bad_request, "Table condition fields not found");
    if (*comparison > kLast) return fail(Code::bad_request, "{} ConditionOP not exist!", *comparison);
    Condition& condition = conditions.emplace_back(static_cast<Comparison>(*comparison), **place, *value);
    if (**place > 0 || !info.is_numeric || condition.comparison >= Comparison::starts_with) continue;
    auto order = order_of(info, *value);
    if (!order) return pass(order);
    condition.order = std::move(*order);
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
  auto list = call.list(call.arguments);
  if (!list) return pass(list);
  std::vector<Change> changes;
  for (std::size_t i = 0; i < list->size; ++i) {
    auto one = list->items.tuple();
    if (!one) return pass(one);
    const auto name = one->text(), value = one->text();
    if (!name || !value) return pass(name ? value : name);
    if (const auto good = check_size(*value, kValueSizeMax, value_too_long); !good) return pass(good);
    const auto field = field_named(call, info, *name);
    if (!field) return pass(field);
    if (!*field) return fail(Code::bad_request, "Table update fields not found");
    if (**field == 0) return fail(Code::bad_request, "Table update fields cannot contains key field");
    changes.push_back({**field - 1, *value});
  }
  return changes;
}

// Arguments may name one long text many times, so that a row is bounded as a whole.
Result<void> put(Call& call, Row& row, const std::vector<Change>& changes) {
  std::size_t size = 0;
  for (const std::string& value : row.values) size += value.size();
  for (const auto& [place, value] : changes) {
    if (const auto paid = call.charge(kFieldGas + value.size() / 8); !paid) return paid;
    size += value.size() - row.values[place].size();
    if (size > kRowsSizeMax) return fail(Code::too_large, "the row has more than {} bytes", kRowsSizeMax);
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
  auto table = opened(call, false);
  if (!table) return pass(table);
  const auto key = call.arguments.text();
  if (!key) return pass(key);
  auto order = order_of(table->info, *key);
  if (!order) return pass(order);
  return Keyed{std::move(*table), *key, std::move(*order)};
}

Result<void> select_key(Call& call) {
  const auto asked = by_key(call);
  if (!asked) return pass(asked);
  const auto row = row_at(call, asked->table, asked->order);
  if (!row) return pass(row);
  call.results = abi::encode({*row ? entry(asked->key, **row) : entry("", {})});
  return {};
}

Result<void> update_key(Call& call) {
  const auto asked = by_key(call);
  if (!asked) return pass(asked);
  const auto changes = changes_of(call, asked->table.info);
  if (!changes) return pass(changes);
  auto row = row_at(call, asked->table, asked->order);
  if (!row) return pass(row);
  if (!*row) return answer(call, nothing_to_update);
  if (const auto changed = put(call, **row, *changes); !changed) return changed;
  if (const auto stored = store(call, asked->table, asked->order, **row); !stored) return stored;
  return answer(call, one_row);
}

Result<void> erase(Call& call, const Table& table, std::string_view order) {
  if (const auto erased = call.set_row(table.path, as_bytes(order), std::nullopt); !erased) return erased;
  return OrderedKeys(call, table.path).erase(order);
}

Result<void> remove_key(Call& call) {
  const auto asked = by_key(call);
  if (!asked) return pass(asked);
  const auto row = row_at(call, asked->table, asked->order);
  if (!row) return pass(row);
  if (!*row) return answer(call, nothing_to_remove);
  if (const auto erased = erase(call, asked->table, asked->order); !erased) return erased;
  return answer(call, one_row);
}

Result<void> insert(Call& call) {
  const auto table = opened(call, false);
  if (!table) return pass(table);
  auto added = call.arguments.tuple();
  if (!added) return pass(added);
  const auto key = added->text();
  if (!key) return pass(key);
  const auto order = order_of(table->info, *key);
  if (!order) return pass(order);
  auto values = call.list(*added);
  if (!values) return pass(values);
  if (values->size != table->info.value_fields.size())
    return fail(Code::bad_request, "Table insert entry fields number mismatch");
  if (key->empty()) return fail(Code::bad_request, "Table insert entry key is empty");
  if (const auto good = check_size(*key, kKeySizeMax, key_too_long); !good) return good;
  std::vector<Change> changes;
  for (std::size_t i = 0; i < values->size; ++i) {
    const auto value = values->items.text();
    if (!value) return pass(value);
    if (const auto good = check_size(*value, kValueSizeMax, value_too_long); !good) return good;
    changes.push_back({i, *value});
  }
  Row row{std::vector<std::string>(values->size)};
  if (const auto filled = put(call, row, changes); !filled) return filled;
  const auto there = row_at(call, *table, *order);
  if (!there) return pass(there);
  if (*there) return answer(call, key_exists);
  if (const auto stored = store(call, *table, *order, row); !stored) return stored;
  if (const auto listed = OrderedKeys(call, table->path).insert(*order); !listed) return listed;
  return answer(call, one_row);
}

template <bool kNamesField>
Result<void> count(Call& call) {
  const auto table = opened(call, false);
  if (!table) return pass(table);
  const auto conditions = conditions_of<kNamesField>(call, table->info);
  if (!conditions) return pass(conditions);
  const auto count = count_matches(call, *table, *conditions);
  return count ? answer(call, *count) : pass(count);
}

struct Matched {
  Table table;
  std::vector<Match> matches;
  std::vector<Change> changes;
};
// Conditions, limit and, for an update, the changes.
template <bool kNamesField>
Result<Matched> by_conditions(Call& call, bool has_changes) {
  auto table = opened(call, false);
  if (!table) return pass(table);
  const auto conditions = conditions_of<kNamesField>(call, table->info);
  if (!conditions) return pass(conditions);
  const auto limit = limit_of(call);
  if (!limit) return pass(limit);
  auto changes = has_changes ? changes_of(call, table->info) : std::vector<Change>();
  if (!changes) return pass(changes);
  auto found = matches(call, *table, *conditions, *limit);
  if (!found) return pass(found);
  return Matched{std::move(*table), std::move(*found), std::move(*changes)};
}

template <bool kNamesField>
Result<void> select(Call& call) {
  const auto found = by_conditions<kNamesField>(call, false);
  if (!found) return pass(found);
  std::vector<abi::Value> entries;
  for (const auto& [order, row] : found->matches) entries.push_back(entry(key_of(found->table.info, order), row));
  call.results = abi::encode({abi::list(entries)});
  return {};
}

template <bool kNamesField>
Result<void> update(Call& call) {
  auto found = by_conditions<kNamesField>(call, true);
  if (!found) return pass(found);
  for (auto& [order, row] : found->matches) {
    if (const auto changed = put(call, row, found->changes); !changed) return changed;
    if (const auto stored = store(call, found->table, order, row); !stored) return stored;
  }
  return answer(call, static_cast<std::int64_t>(found->matches.size()));
}

template <bool kNamesField>
Result<void> remove(Call& call) {
  const auto found = by_conditions<kNamesField>(call, false);
  if (!found) return pass(found);
  for (const Match& match : found->matches)
    if (const auto erased = erase(call, found->table, match.order); !erased) return erased;
  return answer(call, static_cast<std::int64_t>(found->matches.size()));
}

Result<void> set(Call& call) {
  const auto table = opened(call, true);
  if (!table) return pass(table);
  const auto key = call.arguments.text(), value = call.arguments.text();
  if (!key || !value) return pass(key ? value : key);
  if (key->empty()) return fail(Code::bad_request, "Table insert entry key is empty");
  if (const auto good = check_size(*key, kKeySizeMax, key_too_long); !good) return good;
  if (const auto good = check_size(*value, kValueSizeMax, key_too_long); !good) return good;
  if (const auto before = call.row(table->path, as_bytes(*key)); !before) return pass(before);   // kept for whoever undoes it
  if (const auto stored = call.set_row(table->path, as_bytes(*key), to_bytes(*value)); !stored) return stored;
  return answer(call, one_row);
}

Result<void> get(Call& call) {
  const auto table = opened(call, true);
  if (!table) return pass(table);
  const auto key = call.arguments.text();
  if (!key) return pass(key);
  const auto value = call.row(table->path, as_bytes(*key));
  if (!value) return pass(value);
  call.results = abi::encode({U256(value->has_value()), *value ? as_text(**value) : std::string_view()});
  return {};
}

constexpr Function kFunctions[] = {
    {"select(string)", 0, select_key},
    {"select((uint8,string)[],(uint32,uint32))", 0, select<false>},
    {"select((uint8,string,string)[],(uint32,uint32))", 0, select<true>},
    {"count((uint8,string)[])", 0, count<false>},
    {"count((uint8,string,string)[])", 0, count<true>},
    {"insert((string,string[]))", 0, insert},
    {"update(string,(string,string)[])", 0, update_key},
    {"update((uint8,string)[],(uint32,uint32),(string,string)[])", 0, update<false>},
    {"update((uint8,string,string)[],(uint32,uint32),(string,string)[])", 0, update<true>},
    {"remove(string)", 0, remove_key},
    {"remove((uint8,string)[],(uint32,uint32))", 0, remove<false>},
    {"remove((uint8,string,string)[],(uint32,uint32))", 0, remove<true>},
    {"set(string,string)", 0, set},
    {"get(string)", 0, get},
};

}  // namespace

Contract tables() { return {kTables, kFunctions, Feature::system_contracts}; }
Contract key_value_tables() { return {built_in(0x1009), kFunctions, Feature::system_contracts}; }

}  // namespace hanse::precompiled
