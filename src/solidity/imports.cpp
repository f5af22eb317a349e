// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "solidity/imports.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "base/text_encoding.hpp"

namespace hanse::solidity {
namespace {

bool is_identifier_character(unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == '$'; }

bool is_string_literal(std::string_view token) { return token.starts_with('"') || token.starts_with('\''); }

// Returns the comment, string literal, word or single character with which the text starts.
std::string_view first_token(std::string_view text) {
  if (text.starts_with("//")) return text.substr(0, text.find('\n'));
  if (text.starts_with("/*")) return text.substr(0, std::min(text.find("*/", 2), text.size()) + 2);
  std::size_t size = 1;
  if (is_string_literal(text)) {
    while (size < text.size() && text[size] != text.front()) size += text[size] == '\\' ? 2 : 1;
    return text.substr(0, size + 1);
  }
  if (is_identifier_character(text.front()))
    while (size < text.size() && is_identifier_character(text[size])) ++size;
  return text.substr(0, size);
}

}  // namespace

std::string Remapping::text() const {
  const bool needs_colon = !context.empty() || prefix.contains(':');
  return fmt::format("{}{}{}={}", context, needs_colon ? ":" : "", prefix, target);
}

Result<Remapping> parse_remapping(std::string_view text) {
  const std::size_t sign = text.find('=');
  const std::string_view left = trimmed(text.substr(0, sign));
  const std::size_t colon = left.find(':');
  Remapping remapping{.prefix = std::string(left)};
  if (colon != left.npos) remapping = {std::string(left.substr(0, colon)), std::string(left.substr(colon + 1))};
  if (sign == text.npos || remapping.prefix.empty())
    return fail(Code::bad_config, "invalid remapping \"{:.100}\": expected PREFIX=TARGET", printable(text));
  remapping.target = trimmed(text.substr(sign + 1));
  if (remapping.prefix.ends_with('/') && !remapping.target.empty() && !remapping.target.ends_with('/'))
    remapping.target += '/';
  return remapping;
}

std::vector<std::string> import_paths(std::string_view source) {
  std::vector<std::string> paths;
  bool is_in_import = false;
  while (!source.empty()) {
    const std::string_view token = first_token(source);
    source.remove_prefix(token.size());
    if (token == "import") is_in_import = true;
    if (is_in_import && is_string_literal(token)) paths.emplace_back(token.substr(1, token.size() - 2));
    if (token == ";" || is_string_literal(token)) is_in_import = false;
  }
  return paths;
}

bool is_relative_import(std::string_view path) { return path.starts_with("./") || path.starts_with("../"); }

std::string source_unit_name(std::string_view importer, std::string_view path) {
  if (!is_relative_import(path)) return std::string(path);
  std::filesystem::path name = std::filesystem::path(importer).parent_path();
  for (const std::filesystem::path& segment : std::filesystem::path(path)) {
    if (segment == "..") name = name.parent_path();
    else if (segment != ".") name /= segment;
  }
  return name;
}

std::string remap(const std::vector<Remapping>& remappings, std::string_view importer, const std::string& name) {
  const auto rank = [](const Remapping& one) { return std::pair(one.context.size(), one.prefix.size()); };
  const Remapping* best = nullptr;
  for (const Remapping& one : remappings) {
    const bool applies = importer.starts_with(one.context) && name.starts_with(one.prefix);
    if (applies && (best == nullptr || rank(one) >= rank(*best))) best = &one;
  }
  return best == nullptr ? name : best->target + name.substr(best->prefix.size());
}

}  // namespace hanse::solidity
