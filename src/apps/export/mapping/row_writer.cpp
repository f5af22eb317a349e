// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/row_writer.hpp"

#include "apps/export/model/values.hpp"
#include "base/check.hpp"
#include "base/display/clean_text.hpp"
#include "codec/json_writer.hpp"

namespace hanse::exporter::mapping {
namespace {

using Kind = abi::Type::Kind;

constexpr auto kHexPairs = [] {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::array<std::array<char, 2>, 256> pairs{};
  for (std::size_t i = 0; i < pairs.size(); ++i) pairs[i] = {kDigits[i / 16], kDigits[i % 16]};
  return pairs;
}();

// Returns true for a tuple whose members have distinct names that are short and need no escaping.
bool has_json_keys(const abi::Type& type) {
  if (type.kind != Kind::tuple) return false;
  const auto needs_escaping = [](std::uint8_t c) { return c < ' ' || c == '"' || c == '\\'; };
  std::vector<std::string_view> names;
  for (const abi::Type& member : type.children) {
    if (member.name.empty() || member.name.size() > kNameSizeMax) return false;
    if (std::ranges::any_of(as_bytes(member.name), needs_escaping)) return false;
    names.emplace_back(member.name);
  }
  std::ranges::sort(names);
  return std::ranges::adjacent_find(names) == names.end();
}

// Stops early once the text exceeds `size_max`.
struct JsonValueWriter {
  std::size_t size_max = 0;
  bool& is_lossy;
  JsonWriter json = {};

  void write(const abi::View& value) {
    const Kind kind = value.type().kind;
    if (kind == Kind::unsigned_int || kind == Kind::signed_int) {
      abi::DecimalBuffer buffer;
      json.text(abi::format_decimal(value.word(), kind == Kind::signed_int, buffer));
    } else if (kind == Kind::boolean) {
      json.boolean(value.int64() != 0);
    } else if (kind == Kind::string) {
      const std::string text = clean_text(as_text(value.bytes()));
      is_lossy |= text != as_text(value.bytes());
      json.text(text);
    } else if (value.type().children.empty()) {
      json.hex(value.bytes());
    } else {
      write_items(value);
    }
  }

  void write_items(const abi::View& value) {
    const bool is_object = has_json_keys(value.type());
    if (is_object) json.begin_object();
    else json.begin_array();
    for (std::size_t i = 0; i < value.size() && json.size() <= size_max; ++i) {
      if (is_object) json.key(value.type().children[i].name);
      write(value.item(i));
    }
    if (is_object) json.end_object();
    else json.end_array();
  }
};

}  // namespace

HexText::HexText(BytesView bytes) : size_(2 + (2 * bytes.size())) {
  CHECK(bytes.size() <= Hash::kSize);
#pragma GCC unroll 4
  for (std::size_t i = 0; i < bytes.size(); ++i) std::memcpy(&text_[2 + (2 * i)], kHexPairs[bytes[i]].data(), 2);
}

RowWriter& RowWriter::context(const TransactionContext& tx) { return integer(tx.block_time).literal(tx.hash.view()); }

RowWriter& RowWriter::context(const LogContext& log) {
  return integer(log.tx.block_time).integer(log.tx.index).literal(log.tx.hash.view()).literal(log.address.view());
}

RowWriter& RowWriter::null() {
  rows_.add_null();
  return *this;
}

RowWriter& RowWriter::integer(std::int64_t value) {
  rows_.add_integer(value);
  return *this;
}

RowWriter& RowWriter::literal(std::string_view text) {
  rows_.add_text(text);
  return *this;
}

RowWriter& RowWriter::decimal(BytesView word, bool is_signed) {
  abi::DecimalBuffer buffer;
  return literal(abi::format_decimal(word, is_signed, buffer));
}

RowWriter& RowWriter::bytes(BytesView bytes) {
  if (bytes.size() > size_left_) {
    mark_lossy();
    return null();
  }
  size_left_ -= bytes.size();
  return literal(as_text(bytes));
}

RowWriter& RowWriter::text(std::string_view text) {
  if (text.size() > size_left_ || is_clean_text(text)) return bytes(as_bytes(text));
  mark_lossy();
  return bytes(as_bytes(clean_text(text)));
}

RowWriter& RowWriter::value(const abi::View& value) {
  switch (column_type_of(value.type())) {
    case ColumnType::big_integer:
      return decimal(value.word(), value.type().kind == Kind::signed_int);
    case ColumnType::hex:
      return hex(value.bytes());
    case ColumnType::bytes:
      return bytes(value.bytes());
    case ColumnType::text:
      return text(as_text(value.bytes()));
    case ColumnType::json:
      break;
    default:
      return integer(value.int64());
  }
  JsonValueWriter writer{size_left_, is_lossy_};
  writer.write(value);
  return bytes(as_bytes(writer.json.take()));
}

RowWriter& RowWriter::object(std::span<const std::string> keys, std::span<const abi::View> values) {
  JsonValueWriter writer{size_left_, is_lossy_};
  writer.json.begin_object();
  for (std::size_t i = 0; i < keys.size() && writer.json.size() <= size_left_; ++i) {
    writer.json.key(keys[i]);
    if (i < values.size()) writer.write(values[i]);
    else writer.json.null();
  }
  return bytes(as_bytes(writer.json.end_object().take()));
}

ColumnType column_type_of(const abi::Type& type) {
  switch (type.kind) {
    case Kind::unsigned_int:
      return type.size < 8 ? ColumnType::integer : ColumnType::big_integer;
    case Kind::signed_int:
      return type.size <= 8 ? ColumnType::integer : ColumnType::big_integer;
    case Kind::boolean:
      return ColumnType::boolean;
    case Kind::address:
    case Kind::fixed_bytes:
      return ColumnType::hex;
    case Kind::bytes:
      return ColumnType::bytes;
    case Kind::string:
      return ColumnType::text;
    default:
      return ColumnType::json;
  }
}

std::vector<Column> transaction_columns(const std::vector<Column>& more_key) {
  using enum ColumnType;
  std::vector<Column> columns{
      {"block_number", integer}, {"transaction_index", integer}, {"block_time", timestamp}, {"transaction_hash", hex}};
  columns.insert(columns.begin() + 2, more_key.begin(), more_key.end());
  return columns;
}

std::vector<Column> log_columns(const std::string& address_name, const std::vector<Column>& more_key) {
  using enum ColumnType;
  std::vector<Column> columns{{"block_number", integer},      {"log_index", integer},    {"block_time", timestamp},
                              {"transaction_index", integer}, {"transaction_hash", hex}, {address_name, hex}};
  columns.insert(columns.begin() + 2, more_key.begin(), more_key.end());
  return columns;
}

}  // namespace hanse::exporter::mapping
