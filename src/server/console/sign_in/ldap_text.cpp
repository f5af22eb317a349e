// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/sign_in/ldap_text.hpp"

#include <fmt/format.h>

#include <charconv>

#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "base/split.hpp"

namespace hanse::console {
namespace {

void append_hex_escape(std::string& out, char byte) {
  out += fmt::format("\\{:02x}", static_cast<unsigned char>(byte));
}

void append_filter_value(std::string& out, std::string_view value) {
  for (const char byte : value) {
    const bool is_plain = byte >= ' ' && byte <= '~' && !std::string_view("*()\\").contains(byte);
    if (is_plain) out += byte;
    else append_hex_escape(out, byte);
  }
}

// Removes the escape that follows a backslash from the front of `rest`, and returns the byte that it stands for.
char take_escaped_byte(std::string_view& rest) {
  if (rest.empty()) return '\\';
  const std::string_view digits = rest.substr(0, 2);
  unsigned char value = 0;
  const bool is_hex = std::from_chars(digits.begin(), digits.end(), value, 16).ptr - digits.begin() == 2;
  const char byte = is_hex ? static_cast<char>(value) : rest.front();
  rest.remove_prefix(is_hex ? 2 : 1);
  return byte;
}

}  // namespace

std::string fill_ldap_filter(std::string_view filter, std::string_view user, std::string_view dn) {
  std::string filled;
  while (!filter.empty()) {
    if (filter.starts_with(kUserPlaceholder)) {
      append_filter_value(filled, user);
      filter.remove_prefix(kUserPlaceholder.size());
    } else if (filter.starts_with(kDnPlaceholder)) {
      append_filter_value(filled, dn);
      filter.remove_prefix(kDnPlaceholder.size());
    } else {
      filled += filter.front();
      filter.remove_prefix(1);
    }
  }
  return filled;
}

bool is_ldap_filter(std::string_view text) {
  if (!text.starts_with('(')) return false;
  int depth = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '(') ++depth;
    if (text[i] == ')') --depth;
    if (depth == 0) return i + 1 == text.size();
  }
  return false;
}

std::string normalise_dn(std::string_view dn) {
  std::string normal;
  std::size_t spaces = 0;   // Unescaped spaces, which count only inside a type or a value.
  bool is_at_start = true;  // The current type or value is still empty.
  bool is_in_value = false;
  while (!dn.empty()) {
    const char next = dn.front();
    dn.remove_prefix(1);
    if (next == ' ') {
      ++spaces;
      continue;
    }
    const bool is_separator = next == ',' || next == '+' || (next == '=' && !is_in_value);
    if (!is_separator && !is_at_start) normal.append(spaces, ' ');
    spaces = 0;
    is_at_start = is_separator;
    if (is_separator) {
      is_in_value = next == '=';
      normal += next;
      continue;
    }
    const char byte = next == '\\' ? take_escaped_byte(dn) : next;
    if (std::string_view(",+=\\").contains(byte)) append_hex_escape(normal, byte);
    else normal += byte;
  }
  return in_lower_case(normal);
}

// A SID has a header of 8 bytes, and then little-endian numbers of 4 bytes ([MS-DTYP] 2.4.2.2). The last number
// identifies the account within its domain.
std::string primary_group_filter(std::string_view user_sid, std::string_view group_id) {
  constexpr std::size_t kHeaderSize = 8, kNumberSize = 4;
  const auto relative_id = parse_int<std::uint32_t>(group_id);
  if (!relative_id || user_sid.size() <= kHeaderSize ||
      user_sid.size() != kHeaderSize + kNumberSize * static_cast<unsigned char>(user_sid[1]))
    return {};
  std::string filter = "(objectSid=";
  for (const char byte : user_sid.substr(0, user_sid.size() - kNumberSize)) append_hex_escape(filter, byte);
  for (std::size_t i = 0; i < kNumberSize; ++i) append_hex_escape(filter, static_cast<char>(*relative_id >> (8 * i)));
  return filter + ")";
}

std::string domain_of_dn(std::string_view dn) {
  std::string domain;
  for (const std::string& component : split(normalise_dn(dn), ',')) {
    if (!component.starts_with("dc=")) domain.clear();
    else domain += (domain.empty() ? "" : ",") + component;
  }
  return domain;
}

}  // namespace hanse::console
