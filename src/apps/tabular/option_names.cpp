// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <array>

#include "apps/tabular/reader.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"

namespace hanse::tabular {
namespace {

constexpr auto kSeparatorNames = std::to_array<std::pair<char, std::string_view>>(
    {{',', "comma"}, {';', "semicolon"}, {'\t', "tab"}, {'|', "pipe"}, {' ', "space"}});

std::string normalise_option(std::string_view name) {
  std::string key = in_lower_case(name);
  std::erase_if(key, [](char c) { return c == '-' || c == '_' || c == ' '; });
  return key;
}

}  // namespace

std::string_view name_of(Format format) { return std::array{"csv", "jsonl", "xlsx"}[std::to_underlying(format)]; }

std::string_view name_of(Encoding encoding) {
  return std::array{"UTF-8", "UTF-16LE", "UTF-16BE", "GB18030", "Windows-1252"}[std::to_underlying(encoding)];
}

Result<Format> parse_format(std::string_view name) {
  const std::string key = normalise_option(name);
  if (key == "csv" || key == "tsv") return Format::csv;
  if (key == "jsonl" || key == "jsonlines" || key == "ndjson") return Format::json_lines;
  if (key == "xlsx" || key == "excel") return Format::xlsx;
  return fail(Code::bad_config, "unknown format \"{}\"; use csv, jsonl or xlsx", printable(name));
}

Result<Encoding> parse_encoding(std::string_view name) {
  const std::string key = normalise_option(name);
  if (key == "utf8" || key == "ascii") return Encoding::utf8;
  if (key == "utf16" || key == "utf16le") return Encoding::utf16le;
  if (key == "utf16be") return Encoding::utf16be;
  if (key == "gb18030" || key == "gbk" || key == "gb2312" || key == "cp936") return Encoding::gb18030;
  if (key == "windows1252" || key == "cp1252" || key == "latin1" || key == "iso88591") return Encoding::windows1252;
  return fail(Code::bad_config, "unknown encoding \"{}\"; use UTF-8, UTF-16LE, UTF-16BE, GB18030 or Windows-1252",
              printable(name));
}

Result<char> parse_separator(std::string_view name) {
  if (name == "\\t") return '\t';
  for (const auto& [separator, word] : kSeparatorNames) {
    if (in_lower_case(name) == word) return separator;
  }
  const auto is_allowed = [](unsigned char c) {
    return c < 0x80 && std::isalnum(c) == 0 && c != '"' && c != '\r' && c != '\n';
  };
  if (name.size() == 1 && is_allowed(name[0])) return name[0];
  return fail(Code::bad_config, "invalid separator \"{}\"; use comma, semicolon, tab, pipe or one ASCII symbol",
              printable(name));
}

std::string describe(const FileInfo& info) {
  if (info.format == Format::xlsx) return fmt::format("Excel workbook, sheet \"{}\"", printable(info.sheet));
  if (info.format == Format::json_lines) return fmt::format("JSON Lines, {}", name_of(info.encoding));
  for (const auto& [separator, word] : kSeparatorNames) {
    if (separator == info.separator) return fmt::format("CSV, {}, separated by {}s", name_of(info.encoding), word);
  }
  return fmt::format("CSV, {}, separated by \"{}\"", name_of(info.encoding), printable({&info.separator, 1}));
}

}  // namespace hanse::tabular
