// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/queries/export_fisco2.hpp"

#include "codec/tars.hpp"
#include "storage/ledger/state_history.hpp"

namespace hanse::node {
namespace {

namespace tables = precompiled::fisco2;

std::string prefix_of(std::string_view table, BytesView row = {}) {
  return std::string(as_text(state::table_key(table, row)));
}

std::string state_table_of(std::string_view name) {
  return std::string(tables::kRowTablePrefix) + tables::user_table_name(name);
}

// The first field is the key.
void set_exported_fields(std::vector<tables::Field> fields, port::ExportedRow& row) {
  row.key_field = std::move(fields.front().name);
  row.key = std::move(fields.front().value);
  for (tables::Field& field : std::span(fields).subspan(1))
    row.values.emplace_back(std::move(field.name), std::move(field.value));
}

}  // namespace

Result<std::vector<std::string>> fisco2_table_prefixes(Suite suite, const std::vector<std::string>& names,
                                                       const std::optional<std::string>& key) {
  Bytes first_rows;
  if (key) {
    first_rows = to_bytes(hash_of(suite, as_bytes(*key)));
    first_rows.push_back(0);  // Every sequence number starts with it.
  }
  std::vector<std::string> prefixes;
  for (const std::string& name : names) {
    if (name.size() > tables::kTableNameSizeMax || !tables::is_valid_name(name))
      return fail(Code::bad_request, "invalid table name {:.100}", name);
    prefixes.push_back(name == port::kFisco2Catalogue ? prefix_of(tables::kSchemaTable)
                                                      : prefix_of(state_table_of(name), first_rows));
  }
  // A key has the length of its table's name in front, so all tables take one range per length.
  for (std::size_t size = 1; names.empty() && size <= tables::kTableNameSizeMax; ++size) {
    const std::string example = prefix_of(state_table_of(std::string(size, 'x')));
    prefixes.push_back(example.substr(0, example.size() - size));
  }
  return prefixes;
}

Result<std::optional<port::ExportedRow>> Fisco2RowReader::read(std::string_view table, std::string_view row_key,
                                                               BlockNumber block) {
  const bool is_schema = table == tables::kSchemaTable;
  if (!is_schema && row_key.size() == Hash::kSize) return std::nullopt;  // The head of a key's list.
  const tables::TableSchema* schema =
      TRY(find_schema(is_schema ? row_key : table.substr(tables::kRowTablePrefix.size())));
  const ledger::StateAt state(view_, block);
  const auto stored = TRY(state.get(state::table_key(table, as_bytes(row_key))));
  port::ExportedRow row{
      .block = block,
      .table = is_schema ? std::string(port::kFisco2Catalogue) : schema->name.substr(tables::kUserTablePrefix.size()),
      .is_deletion = !stored,
      .id = to_bytes(row_key)};
  if (!stored) return row;
  if (is_schema) {
    set_exported_fields(tables::catalogue_row(*schema), row);
    return row;
  }
  auto content = TRY(tars::decode<tables::StoredRow>(*stored));
  const auto head = TRY(state.get(state::table_key(table, as_bytes(row_key.substr(0, Hash::kSize)))));
  if (!head || content.values.size() != schema->columns.size() || !content.is_set(0))
    return fail(Code::corrupt, "ledger: a row of {} does not match the table's definition", row.table);
  content.values.front() = TRY(tars::decode<tables::ListHead>(*head)).key;
  set_exported_fields(tables::set_fields_of(*schema, std::move(content)), row);
  return row;
}

// A table never changes its columns.
Result<const tables::TableSchema*> Fisco2RowReader::find_schema(std::string_view stored_name) {
  if (const auto known = schemas_.find(stored_name); known != schemas_.end()) return &known->second;
  const auto stored = TRY(view_->get(state::table_key(tables::kSchemaTable, as_bytes(stored_name))));
  if (!stored) return fail(Code::corrupt, "ledger: the table {} has rows but no definition", stored_name);
  auto schema = TRY(tars::decode<tables::TableSchema>(*stored));
  return &schemas_.emplace(stored_name, std::move(schema)).first->second;
}

}  // namespace hanse::node
