// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/export/mapping/names.hpp"

#include <bit>

#include "apps/export/model/table.hpp"
#include "apps/export/model/values.hpp"
#include "base/display/clean_text.hpp"
#include "base/hex.hpp"
#include "crypto/suite.hpp"

namespace hanse::exporter::mapping {
namespace {

bool is_upper(char c) { return c >= 'A' && c <= 'Z'; }
bool is_lower(char c) { return c >= 'a' && c <= 'z'; }
bool is_digit(char c) { return c >= '0' && c <= '9'; }

std::string shortened(const std::string& name) {
  return name.size() <= kNameSizeMax ? name : name.substr(0, kNameSizeMax - 9) + "_" + short_hash(name, 8);
}

// Decodes the valid multi-byte UTF-8 sequence at the start of the text.
unsigned code_point(std::string_view text) {
  const auto lead = static_cast<std::uint8_t>(text[0]);
  const int size = std::countl_one(lead);
  unsigned code = lead & (0x7fU >> size);
  for (const std::uint8_t byte : as_bytes(text.substr(1, size - 1))) code = code << 6 | (byte & 0x3fU);
  return code;
}

}  // namespace

std::string snake_case(std::string_view name) {
  const std::string text = " " + clean_text(name) + " ";
  std::string result;
  const auto end_word = [&] {
    if (!result.empty() && result.back() != '_') result += '_';
  };
  for (std::size_t i = 1; i + 1 < text.size(); ++i) {
    const char c = text[i];
    if (is_upper(c)) {
      if (!is_upper(text[i - 1]) || is_lower(text[i + 1])) end_word();
      result += static_cast<char>(c - 'A' + 'a');
    } else if (is_lower(c) || is_digit(c)) {
      result += c;
    } else {
      end_word();
      const bool is_lead_byte = static_cast<std::uint8_t>(c) >= 0xc0;
      if (is_lead_byte) result += fmt::format("u{:04x}", code_point(std::string_view(text).substr(i)));
    }
  }
  if (result.ends_with('_')) result.pop_back();
  return result;
}

std::string short_hash(std::string_view text, std::size_t digits) {
  return to_hex(keccak256(as_bytes(text))).substr(0, digits);
}

std::string table_name(std::string name) {
  constexpr std::array<std::string_view, 3> kReserved{"sqlite_", "pg_", "user_table"};
  const auto has_prefix = [&](std::string_view prefix) { return name.starts_with(prefix); };
  if (is_digit(name[0]) || std::ranges::any_of(kReserved, has_prefix)) name.insert(0, "c_");
  return shortened(name);
}

std::string add_column_name(std::string name, std::set<std::string>& used) {
  // The system columns of PostgreSQL, SQLite and InnoDB.
  constexpr std::array<std::string_view, 13> kReserved{
      "xmin",  "xmax",      "cmin",      "cmax",        "ctid",      "tableoid",  "oid",
      "rowid", "db_row_id", "db_trx_id", "db_roll_ptr", "db_mix_id", "fts_doc_id"};
  if (is_digit(name[0])) name.insert(0, "arg_");
  std::string candidate = shortened(name);
  if (std::ranges::find(kReserved, name) != kReserved.end()) candidate += '_';
  for (std::size_t number = 2; used.contains(candidate); ++number)
    candidate = shortened(fmt::format("{}_{}", name, number));
  used.insert(candidate);
  return candidate;
}

}  // namespace hanse::exporter::mapping
