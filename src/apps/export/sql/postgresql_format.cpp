// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/sql/postgresql_format.hpp"

#include <algorithm>
#include <bit>

#include "apps/export/model/values.hpp"
#include "apps/export/sql/connection.hpp"
#include "base/hex.hpp"

namespace hanse::exporter::sql {
namespace {

constexpr std::int64_t kYear2000Ms = 946'684'800'000;
constexpr char kJsonbVersion = 1;

template <class Field>
void append_big_endian(std::string& out, std::integral auto value) {
  static_assert(std::endian::native == std::endian::little);
  const Field swapped = std::byteswap(static_cast<Field>(value));
  out.append(reinterpret_cast<const char*>(&swapped), sizeof swapped);
}

template <class Field>
void append_integer_field(std::string& out, std::int64_t value) {
  append_big_endian<std::uint32_t>(out, sizeof(Field));
  append_big_endian<Field>(out, value);
}

// A numeric is the count of its digits in base 10,000, the first digit's exponent, the sign, the scale and the digits.
void append_numeric_field(std::string& out, std::string_view decimal) {
  const bool is_negative = decimal.starts_with('-');
  if (is_negative) decimal.remove_prefix(1);
  const std::size_t count = (decimal.size() + 3) / 4;
  append_big_endian<std::uint32_t>(out, 8 + (2 * count));
  append_big_endian<std::uint16_t>(out, count);
  append_big_endian<std::uint16_t>(out, count - 1);
  append_big_endian<std::uint16_t>(out, is_negative ? 0x4000 : 0);
  append_big_endian<std::uint16_t>(out, 0);
  int digit = 0;
  for (; !decimal.empty(); decimal.remove_prefix(1)) {
    digit = (digit * 10) + (decimal.front() - '0');
    if (decimal.size() % 4 == 1) append_big_endian<std::uint16_t>(out, std::exchange(digit, 0));
  }
}

void append_copy_field(std::string& out, const Rows& rows, std::size_t row, std::size_t column) {
  switch (rows.table().columns[column].type) {
    case ColumnType::boolean:
      append_integer_field<std::uint8_t>(out, rows.integer(row, column));
      break;
    case ColumnType::integer:
      append_integer_field<std::uint64_t>(out, rows.integer(row, column));
      break;
    case ColumnType::timestamp:
      append_integer_field<std::uint64_t>(out, (rows.integer(row, column) - kYear2000Ms) * 1000);
      break;
    case ColumnType::big_integer:
      append_numeric_field(out, rows.text(row, column));
      break;
    case ColumnType::json:
      append_big_endian<std::uint32_t>(out, rows.text(row, column).size() + 1);
      out += kJsonbVersion;
      out += rows.text(row, column);
      break;
    default:
      append_big_endian<std::uint32_t>(out, rows.text(row, column).size());
      out += rows.text(row, column);
  }
}

void append_literal(std::string& out, const Rows& rows, std::size_t row, std::size_t column) {
  switch (rows.table().columns[column].type) {
    case ColumnType::boolean:
      out += rows.integer(row, column) != 0 ? "true" : "false";
      break;
    case ColumnType::integer:
      out += std::to_string(rows.integer(row, column));
      break;
    case ColumnType::timestamp:
      out += '\'';
      append_timestamp(out, rows.integer(row, column));
      out += '\'';
      break;
    case ColumnType::bytes:
      out += R"(E'\\x)";
      out += to_hex(as_bytes(rows.text(row, column)));
      out += '\'';
      break;
    default:
      // An escape string is safe whatever standard_conforming_strings is, even if a pooler loses session settings.
      out += "E'";
      for (const char character : rows.text(row, column)) {
        if (character == '\'' || character == '\\') out += character;
        out += character;
      }
      out += '\'';
  }
}

// A server's error has the form "FATAL:  28P01: text", with the severity in the server's language.
std::string_view find_sqlstate(std::string_view line) {
  const std::size_t start = line.find(":  ");
  if (start == std::string_view::npos) return {};
  const std::string_view rest = line.substr(start + 3);
  return rest.find(": ") == 5 ? rest.substr(0, 5) : std::string_view();
}

Code classify_connect_attempt(std::string_view line) {
  if (const std::string_view state = find_sqlstate(line); !state.empty()) return classify_sqlstate(state);
  if (line.contains("no password supplied") || line.contains("authentication method")) return Code::refused;
  if (line.starts_with("invalid ")) return Code::bad_config;
  return is_tls_rejection(line) ? Code::bad_certificate : Code::unreachable;
}

}  // namespace

std::string_view postgresql_type(ColumnType type) {
  switch (type) {
    case ColumnType::boolean:
      return "boolean";
    case ColumnType::integer:
      return "bigint";
    case ColumnType::timestamp:
      return "timestamptz";
    case ColumnType::big_integer:
      return "numeric(78, 0)";
    case ColumnType::hex:
      return R"(text COLLATE "C")";
    case ColumnType::bytes:
      return "bytea";
    case ColumnType::text:
      return "text";
    case ColumnType::json:
      return "jsonb";
  }
  std::unreachable();
}

void append_literal_row(std::string& out, const Rows& rows, std::size_t row, std::size_t column_count) {
  for (std::size_t column = 0; column < column_count; ++column) {
    out += column == 0 ? '(' : ',';
    if (rows.is_null(row, column)) out += "NULL";
    else append_literal(out, rows, row, column);
  }
  out += ')';
}

void append_copy_row(std::string& out, const Rows& rows, std::size_t row) {
  append_big_endian<std::uint16_t>(out, rows.table().columns.size());
  for (std::size_t column = 0; column < rows.table().columns.size(); ++column) {
    if (rows.is_null(row, column)) append_big_endian<std::int32_t>(out, -1);
    else append_copy_field(out, rows, row, column);
  }
}

Code classify_sqlstate(std::string_view state) {
  static constexpr std::pair<std::string_view, Code> kPrefixes[] = {
      {"08", Code::unreachable},     // connection exception
      {"23505", Code::corrupt},      // unique violation: the table has rows beyond the cursor
      {"25006", Code::unreachable},  // read-only transaction, as during a failover
      {"25P03", Code::timeout},      // idle in a transaction
      {"25P04", Code::timeout},      // transaction timeout
      {"28", Code::refused},         // invalid authorisation
      {"3D", Code::bad_config},      // unknown database
      {"40", Code::timeout},         // deadlock or serialisation failure
      {"42501", Code::refused},      // insufficient privilege
      {"42P01", Code::corrupt},      // unknown table
      {"42", Code::bad_config},      // unknown column, reserved name
      {"53100", Code::io},           // disk full
      {"53", Code::unreachable},     // out of connections or memory
      {"55P03", Code::timeout},      // lock not available
      {"57", Code::unreachable},     // start-up, shutdown or cancellation
  };
  for (const auto& [prefix, code] : kPrefixes) {
    if (state.starts_with(prefix)) return code;
  }
  return Code::io;
}

// The message has a line for each address that libpq tried. It stops at the first server that rejects the login.
Error parse_connect_error(std::string_view message) {
  Code code = Code::unreachable;
  std::string text;
  while (!message.empty()) {
    const std::string_view line = message.substr(0, message.find('\n'));
    message.remove_prefix(std::min(message.size(), line.size() + 1));
    if (line.starts_with('\t') || line.starts_with("LOCATION:")) continue;
    if (code == Code::unreachable) code = classify_connect_attempt(line);
    if (!text.empty()) text += "; ";
    text += line;
  }
  return database_failure(code, text).error();
}

}  // namespace hanse::exporter::sql
