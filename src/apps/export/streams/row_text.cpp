// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/streams/row_text.hpp"

#include <nlohmann/json.hpp>

#include "apps/export/model/type_names.hpp"
#include "apps/export/model/values.hpp"
#include "base/display/clean_text.hpp"
#include "base/hex.hpp"
#include "base/parse_int.hpp"
#include "codec/json_writer.hpp"

namespace hanse::exporter {
namespace {

constexpr std::size_t kScanChunkBytes = 1u << 20;

bool is_json_string(ColumnType type) { return type != ColumnType::boolean && type != ColumnType::integer; }

std::string encode_json_columns(const Rows& rows, std::size_t row, std::size_t count) {
  JsonWriter json(count * 64);
  json.begin_object();
  for (std::size_t i = 0; i < count; ++i) {
    const Column& column = rows.table().columns[i];
    json.key(column.name);
    if (rows.is_null(row, i)) json.null();
    else if (!is_json_string(column.type)) json.raw(format_cell(rows, row, i));
    else if (column.type == ColumnType::timestamp) json.text(format_cell(rows, row, i));
    else if (column.type == ColumnType::bytes) json.hex(as_bytes(rows.text(row, i)));
    else json.text(rows.text(row, i));
  }
  return json.end_object().take();
}

// Returns null unless the text is an object. Nested values are dropped.
nlohmann::json parse_flat_object(std::string_view text) {
  const auto is_shallow = [](int depth, nlohmann::json::parse_event_t, nlohmann::json&) { return depth <= 1; };
  nlohmann::json object = nlohmann::json::parse(text, is_shallow, false);
  if (!object.is_object()) return nullptr;
  return object;
}

std::optional<std::int64_t> parse_integer_cell(std::string_view text, ColumnType type) {
  if (type == ColumnType::integer) return parse_int<std::int64_t>(text);
  if (type == ColumnType::timestamp) return parse_timestamp(text);
  if (text != "true" && text != "false") return std::nullopt;
  return text == "true" ? 1 : 0;
}

std::unexpected<Error> invalid_cell(const Column& column) {
  return fail(Code::corrupt, "the value of column {} is missing or invalid", column.name);
}

}  // namespace

std::string format_cell(const Rows& rows, std::size_t row, std::size_t column) {
  switch (rows.table().columns[column].type) {
    case ColumnType::boolean:
      return rows.integer(row, column) != 0 ? "true" : "false";
    case ColumnType::integer:
      return std::to_string(rows.integer(row, column));
    case ColumnType::bytes:
      return to_hex0x(as_bytes(rows.text(row, column)));
    case ColumnType::timestamp: {
      std::string text;
      append_timestamp(text, rows.integer(row, column));
      return text;
    }
    default:
      return std::string(rows.text(row, column));
  }
}

Result<void> parse_cell(std::string_view text, const Column& column, Rows& rows) {
  if (is_stored_as_integer(column.type)) {
    const auto value = parse_integer_cell(text, column.type);
    if (!value) return invalid_cell(column);
    rows.add_integer(*value);
  } else if (column.type == ColumnType::bytes) {
    const auto bytes = from_hex(text);
    if (!bytes) return invalid_cell(column);
    rows.add_text(as_text(*bytes));
  } else {
    if (!is_clean_text(text)) return invalid_cell(column);
    rows.add_text(text);
  }
  return {};
}

std::string encode_json_row(const Rows& rows, std::size_t row) {
  return encode_json_columns(rows, row, rows.table().columns.size());
}

std::string encode_json_key(const Rows& rows, std::size_t row) {
  return encode_json_columns(rows, row, rows.table().key_size);
}

Result<void> decode_json_row(std::string_view json, Rows& rows) {
  const nlohmann::json object = parse_flat_object(json);
  for (const Column& column : rows.table().columns) {
    const auto value = object.find(column.name);
    if (value == object.end()) return invalid_cell(column);
    if (value->is_null()) rows.add_null();
    else if (value->is_string() != is_json_string(column.type)) return invalid_cell(column);
    else if (value->is_string()) TRY(parse_cell(value->get_ref<const std::string&>(), column, rows));
    else TRY(parse_cell(value->dump(), column, rows));
  }
  rows.end_row();
  return {};
}

std::string shrink_json_row(std::string json, std::size_t size_max) {
  if (json.size() <= size_max) return json;
  nlohmann::json object = parse_flat_object(json);
  std::multimap<std::size_t, std::string, std::greater<>> columns_by_size;
  for (const auto& member : object.items()) columns_by_size.emplace(member.value().dump().size(), member.key());
  std::size_t size = json.size() + std::string_view(R"(,"$omitted":[])").size();
  for (const auto& [value_size, name] : columns_by_size) {
    if (size <= size_max) break;
    object[name] = nullptr;
    object["$omitted"].push_back(name);
    size = size - value_size + name.size() + std::string_view(R"(null"",)").size();
  }
  return object.dump();
}

std::string encode_definition(const Table& table) {
  JsonWriter json;
  json.begin_object().key("kind").text(table.kind == TableKind::mirror ? "mirror" : "history");
  json.key("key_size").number(std::uint64_t{table.key_size});
  json.key("columns").begin_array();
  for (const Column& column : table.columns)
    json.begin_object().key("name").text(column.name).key("type").text(stored_type_name(column.type)).end_object();
  return json.end_array().end_object().take();
}

Result<void> check_definition(const Table& table, std::string_view stored) {
  if (stored == encode_definition(table)) return {};
  return fail(Code::bad_config,
              "table {} was exported with different columns; restore the configuration or export to a new destination",
              table.name);
}

Result<void> check_sink_revision(std::uint64_t stored, std::uint64_t expected) {
  if (stored == expected) return {};
  return fail(Code::in_use, "the export is at revision {} instead of {}, so another exporter has written to it", stored,
              expected);
}

Result<void> check_scannable(const Table& table) {
  if (table.kind == TableKind::history) return {};
  return fail(Code::not_supported, "this sink stores {} as a change log; use an SQL sink to read its current rows",
              table.name);
}

Result<void> visit_if_full(Rows& rows, const RowVisitor& visit) {
  if (rows.memory_bytes() < kScanChunkBytes) return {};
  return visit(std::exchange(rows, Rows(rows.table_ptr())));
}

}  // namespace hanse::exporter
