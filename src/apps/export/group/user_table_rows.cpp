// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/group/user_table_rows.hpp"

#include "apps/export/model/values.hpp"
#include "base/display/clean_text.hpp"
#include "base/hex.hpp"
#include "codec/json_writer.hpp"

namespace hanse::exporter {
namespace {

// With the names and the key, a row stays within 12 MiB.
constexpr std::size_t kUserValueBytesMax = 11U << 20;

struct FieldsJson {
  std::string text;
  std::string raw;  // the values that are not clean text, in hex
  bool is_lossy = false;
};

std::string clean_json_string(std::string_view bytes) { return JsonWriter().text(clean_text(bytes)).take(); }

void append_json_member(std::string& members, std::string_view name, std::string_view json) {
  if (!members.empty()) members += ',';
  members.append(clean_json_string(name)).append(":").append(json);
}

FieldsJson fields_json(const port::ExportedRow& row) {
  FieldsJson members;
  std::size_t bytes_left = kUserValueBytesMax;
  for (const auto& [name, value] : row.values) {
    const bool is_clean = is_clean_text(value);
    const std::size_t raw_size = is_clean ? 0 : 2 * value.size();
    const std::string text = value.size() + raw_size <= bytes_left ? clean_json_string(value) : "";
    const bool fits = !text.empty() && text.size() + raw_size <= bytes_left;
    members.is_lossy |= !is_clean || !fits;
    append_json_member(members.text, name, fits ? std::string_view(text) : "null");
    if (!fits) continue;
    bytes_left -= text.size() + raw_size;
    if (!is_clean) append_json_member(members.raw, name, JsonWriter().hex(as_bytes(value)).take());
  }
  return members;
}

}  // namespace

TablePtr make_user_table(std::uint64_t generation) {
  using enum ColumnType;
  Table table{.name = "user_table_rows", .kind = TableKind::mirror, .block_column = 1};
  if (generation > 1) table.name += fmt::format("_{}", generation);
  table.columns = {{"key_hash", hex},   {"block_number", integer}, {"table_name", text},
                   {"key_field", text}, {"key_text", text},        {"key_bytes", bytes},
                   {"fields", json},    {"raw_fields", json},      {"lossy", boolean}};
  return std::make_shared<const Table>(std::move(table));
}

void add_user_table_row(const port::ExportedRow& row, Rows& rows) {
  // A table's name cannot contain a colon.
  rows.add_text(to_hex0x(sha256(as_bytes(row.table + ':' + (row.id.empty() ? row.key : to_hex(row.id))))));
  rows.add_integer(row.block);
  rows.add_text(clean_text(row.table));
  rows.add_text(clean_text(row.key_field));
  rows.add_text(clean_text(row.key));
  rows.add_text(row.key);
  const FieldsJson json = fields_json(row);
  for (const std::string* members : {&json.text, &json.raw}) {
    if (members->empty()) rows.add_null();
    else rows.add_text(fmt::format("{{{}}}", *members));
  }
  rows.add_integer(json.is_lossy || !is_clean_text(row.key) ? 1 : 0);
  rows.end_row(row.is_deletion);
}

}  // namespace hanse::exporter
