// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "computing/fisco2/table_store.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include "codec/tars.hpp"
#include "computing/precompiled/tables/table_rows.hpp"

namespace hanse::precompiled::fisco2 {
namespace {

constexpr std::size_t kValueFieldsSizeMax = 1024;
constexpr std::uint64_t kRangeGas =
    20;  // For each row that is compared with a range, besides 1 per byte of its bounds.
constexpr std::uint64_t kComparedRowGas = 2'100;  // Besides 1 per byte.
constexpr std::uint64_t kSelectedByteGas = 31;
constexpr std::uint64_t kFieldNameGas = 20;  // For each byte of a new table's field names.

// The state entries of one key.
class RowList {
 public:
  RowList(Context& call, const TableSchema& table, std::string_view key)
      : call_(call),
        state_table_(std::string(kRowTablePrefix) + table.name),
        key_(key),
        key_hash_(hash_of(call.config.suite, as_bytes(key))) {}

  Result<ListHead> read_head() {
    const auto encoded = TRY(call_.row(state_table_, key_hash_));
    if (!encoded) return ListHead();
    return tars::decode<ListHead>(*encoded);
  }
  Result<void> write_head(ListHead head) {
    if (head.first == head.end) return call_.set_row(state_table_, key_hash_, std::nullopt);
    head.key = key_;
    return call_.set_row(state_table_, key_hash_, tars::encode(head));
  }

  // With Feature::fisco2_rules_v2, a row that is only compared costs less, because the journal does not keep it.
  Result<StoredRow> read_row(std::uint64_t sequence) {
    const auto encoded = TRY(call_.has_rules_v2() ? peek_row(sequence) : call_.row(state_table_, row_key(sequence)));
    auto row = TRY(tars::decode<StoredRow>(encoded ? BytesView(*encoded) : BytesView()));
    if (row.values.empty()) return fail(Code::corrupt, "a row of the table is missing");
    row.values.front() = key_;
    return row;
  }
  // Pays the rest of the usual price for the row that was read last.
  Result<void> select_last_row() { return call_.charge(last_row_size_ * kSelectedByteGas); }
  Result<void> write_row(std::uint64_t sequence, StoredRow row) {
    row.values.front().clear();
    return call_.set_row(state_table_, row_key(sequence), tars::encode(row));
  }
  Result<void> erase_row(std::uint64_t sequence) {
    return call_.set_row(state_table_, row_key(sequence), std::nullopt);
  }

 private:
  Result<std::optional<Bytes>> peek_row(std::uint64_t sequence) {
    TRY(call_.charge(kComparedRowGas));
    auto encoded = TRY(call_.journal.peek_row(state_table_, row_key(sequence)));
    last_row_size_ = encoded ? encoded->size() : 0;
    TRY(call_.charge(last_row_size_));
    return encoded;
  }

  Bytes row_key(std::uint64_t sequence) const {
    Bytes key = to_bytes(key_hash_);
    append_be(key, sequence);
    return key;
  }

  Context& call_;
  std::string state_table_;
  std::string_view key_;
  Hash key_hash_;
  std::size_t last_row_size_ = 0;  // Set only by peek_row().
};

Result<std::optional<std::size_t>> find_column(Context& call, const TableSchema& table, std::string_view name) {
  TRY(call.charge(table.columns.size()));
  const auto at = std::ranges::find(table.columns, name);
  if (at == table.columns.end()) return std::nullopt;
  return static_cast<std::size_t>(at - table.columns.begin());
}

// Calls `visit(sequence, row, is_selected)` for each row of the list, until the condition's limit is reached. Returns
// the number of selected rows.
Result<std::int64_t> scan(Context& call, const TableSchema& table, RowList& list, const ListHead& head,
                          const Condition& condition,
                          const std::function<Result<void>(std::uint64_t, StoredRow&, bool)>& visit) {
  std::vector<std::size_t> columns;
  std::uint64_t row_gas = 0;
  for (const Range& range : condition.ranges) {
    const auto column = TRY(find_column(call, table, range.name));
    if (!column) return 0;
    columns.push_back(*column);
    row_gas += kRangeGas + range.lower.value.size() + range.upper.value.size();
  }
  std::uint64_t matched = 0;
  std::uint64_t selected = 0;
  for (std::uint64_t sequence = head.first; sequence != head.end && selected != condition.count;) {
    TRY(call.charge(row_gas));
    StoredRow row = TRY(list.read_row(sequence));
    bool is_match = true;
    for (std::size_t i = 0; is_match && i < columns.size(); ++i)
      is_match = row.is_set(columns[i]) && matches(condition.ranges[i], row.values[columns[i]]);
    if (is_match) ++matched;
    const bool is_selected = is_match && matched > condition.offset;
    if (is_selected) {
      ++selected;
      TRY(list.select_last_row());
    }
    const std::uint64_t next = row.next;
    TRY(visit(sequence, row, is_selected));
    sequence = next;
  }
  return static_cast<std::int64_t>(selected);
}

// The values of an entry by column, which borrow from the entry.
using Assignments = std::vector<std::pair<std::size_t, std::string_view>>;

Result<Assignments> resolve_entry(Context& call, const TableSchema& table, const Entry& entry) {
  Assignments assignments;
  for (const Field& field : entry) {
    const auto column = TRY(find_column(call, table, field.name));
    if (!column) return call.revert(ReturnCode::invalid_name, fmt::format("the table has no field {:.64}", field.name));
    if (field.value.size() > kValueSizeMax)
      return call.revert(ReturnCode::value_too_long, "a value must be shorter than 16 MiB");
    assignments.emplace_back(*column, field.value);
  }
  return assignments;
}

void assign_fields(const Assignments& assignments, StoredRow& row) {
  std::vector<bool> is_assigned(row.values.size());
  for (const auto& [column, value] : assignments) {
    row.values[column] = value;
    is_assigned[column] = true;
  }
  std::erase_if(row.unset, [&](std::uint32_t column) { return is_assigned[column]; });
}

}  // namespace

bool is_valid_name(std::string_view name) {
  const auto is_allowed = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '$' || c == '_' ||
           c == '@';
  };
  return !name.empty() && std::ranges::all_of(name, is_allowed);
}

std::string join_value_fields(const TableSchema& table) {
  std::string joined;
  for (std::size_t i = 1; i < table.columns.size(); ++i) joined.append(i > 1 ? "," : "").append(table.columns[i]);
  return joined;
}

std::vector<Field> catalogue_row(const TableSchema& table) {
  return {{"table_name", table.name}, {"key_field", table.columns.front()}, {"value_field", join_value_fields(table)}};
}

std::vector<Field> set_fields_of(const TableSchema& table, StoredRow row) {
  std::vector<Field> fields;
  fields.reserve(row.values.size());
  for (std::size_t i = 0; i < std::min(row.values.size(), table.columns.size()); ++i)
    if (row.is_set(i)) fields.push_back({table.columns[i], std::move(row.values[i])});
  return fields;
}

Result<TableSchema> make_schema(Context& call, std::string_view name, std::string_view key_field,
                                std::string_view value_fields) {
  if (name.size() > kTableNameSizeMax)
    return call.revert(ReturnCode::name_too_long, "a table name has at most 48 bytes");
  if (!is_valid_name(name))
    return call.revert(ReturnCode::invalid_name, "a table name consists of letters, digits, $, _ and @");
  TRY(call.charge(value_fields.size() * kFieldNameGas));
  const auto too_long = [&] {
    return call.revert(ReturnCode::field_names_too_long, "the list of value fields has at most 1,024 bytes");
  };
  if (std::cmp_greater(std::ranges::count(value_fields, ','), kValueFieldsSizeMax)) return too_long();
  TableSchema table{user_table_name(name), {std::string(trimmed(key_field))}};
  for (const auto field : std::views::split(value_fields, ','))
    table.columns.emplace_back(trimmed({field.begin(), field.end()}));
  if (table.columns.size() == 1) return call.revert(ReturnCode::invalid_name, "a table needs at least one value field");
  std::set<std::string_view> seen;
  for (const std::string& column : table.columns) {
    if (column.size() > kFieldNameSizeMax)
      return call.revert(ReturnCode::field_name_too_long, "a field name has at most 64 bytes");
    if (!is_valid_name(column) || column.starts_with('_'))
      return call.revert(ReturnCode::invalid_name,
                         "a field name consists of letters, digits, $, _ and @, and does not start with _");
    if (!seen.insert(column).second)
      return call.revert(ReturnCode::duplicate_field, fmt::format("the field {} is listed twice", column));
  }
  if (join_value_fields(table).size() > kValueFieldsSizeMax) return too_long();
  return table;
}

Result<std::optional<TableSchema>> find_table(Context& call, std::string_view stored_name) {
  const auto encoded = TRY(call.row(kSchemaTable, as_bytes(stored_name)));
  if (!encoded) return std::nullopt;
  return TRY(tars::decode<TableSchema>(*encoded));
}

Result<void> store_table(Context& call, const TableSchema& table) {
  return call.set_row(kSchemaTable, as_bytes(table.name), tars::encode(table));
}

Result<bool> has_rows(Context& call, const TableSchema& table, std::string_view key) {
  const ListHead head = TRY(RowList(call, table, key).read_head());
  return head.first != head.end;
}

Result<void> select_rows(Context& call, const TableSchema& table, std::string_view key, const Condition& condition,
                         const RowVisitor& visit) {
  RowList list(call, table, key);
  const ListHead head = TRY(list.read_head());
  const auto report = [&](std::uint64_t, StoredRow& row, bool is_selected) {
    return is_selected ? visit(set_fields_of(table, std::move(row))) : Result<void>();
  };
  TRY(scan(call, table, list, head, condition, report));
  return {};
}

Result<std::int64_t> insert_row(Context& call, const TableSchema& table, std::string_view key, const Entry& entry) {
  if (key.size() > kKeySizeMax) return call.revert(ReturnCode::key_too_long, "a key has at most 255 bytes");
  const Assignments assignments = TRY(resolve_entry(call, table, entry));
  RowList list(call, table, key);
  ListHead head = TRY(list.read_head());
  const std::uint64_t sequence = head.end++;
  StoredRow row{head.end, std::vector<std::string>(table.columns.size())};
  for (std::uint32_t column = 1; call.has_rules_v2() && column < table.columns.size(); ++column)
    row.unset.push_back(column);
  assign_fields(assignments, row);
  TRY(list.write_row(sequence, std::move(row)));
  TRY(list.write_head(std::move(head)));
  return 1;
}

Result<std::int64_t> update_rows(Context& call, const TableSchema& table, std::string_view key, const Entry& entry,
                                 const Condition& condition) {
  if (find_field(entry, table.columns.front()).value_or(key) != key)
    return call.revert(ReturnCode::key_changed, "an update cannot change the key; remove the row and insert it again");
  const Assignments assignments = TRY(resolve_entry(call, table, entry));
  RowList list(call, table, key);
  const ListHead head = TRY(list.read_head());
  return scan(call, table, list, head, condition, [&](std::uint64_t sequence, StoredRow& row, bool is_selected) {
    if (!is_selected) return Result<void>();
    assign_fields(assignments, row);
    return list.write_row(sequence, std::move(row));
  });
}

Result<std::int64_t> remove_rows(Context& call, const TableSchema& table, std::string_view key,
                                 const Condition& condition) {
  RowList list(call, table, key);
  const ListHead head = TRY(list.read_head());
  std::uint64_t first = head.first;
  // The last row that stays. It is rewritten once, after all the removed rows that follow it.
  std::optional<StoredRow> kept;
  std::uint64_t kept_sequence = 0;
  bool is_relinked = false;
  const auto unlink = [&](std::uint64_t sequence, StoredRow& row, bool is_selected) -> Result<void> {
    if (is_selected) {
      (kept ? kept->next : first) = row.next;
      is_relinked = kept.has_value();
      return list.erase_row(sequence);
    }
    if (is_relinked) TRY(list.write_row(kept_sequence, *kept));
    kept = std::move(row);
    kept_sequence = sequence;
    is_relinked = false;
    return {};
  };
  const std::int64_t count = TRY(scan(call, table, list, head, condition, unlink));
  if (is_relinked) TRY(list.write_row(kept_sequence, *kept));
  if (first != head.first) TRY(list.write_head({.first = first, .end = head.end}));
  return count;
}

}  // namespace hanse::precompiled::fisco2
