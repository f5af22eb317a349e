// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <array>
#include <ranges>

#include "apps/tabular/reader.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"

namespace hanse::tabular {
namespace {

constexpr auto kSeparatorNames = std::to_array<std::pair<char, std::string_view>>(
    {{',', "comma"}, {';', "semicolon"}, {'\t', "tab"}, {'|', "pipe"}, {' ', "space"}});

// The name in options and the name in descriptions, in Format's order.
constexpr auto kFormatNames =
    std::to_array<std::pair<std::string_view, std::string_view>>({{"csv", "CSV"},
                                                                  {"jsonl", "JSON Lines"},
                                                                  {"fixed", "fixed-width text"},
                                                                  {"pain", "ISO 20022 pain"},
                                                                  {"xlsx", "Excel workbook"},
                                                                  {"xls", "Excel 97-2003 workbook"},
                                                                  {"ods", "OpenDocument workbook"},
                                                                  {"camt", "ISO 20022 camt"},
                                                                  {"mt940", "MT940"},
                                                                  {"bai2", "BAI2"},
                                                                  {"ofx", "OFX"}});
constexpr std::size_t kSeparatorSizeMax = 8;

// The encodings of the WHATWG Encoding Standard, which encoding_rs implements. The first five are in Encoding's order.
constexpr auto kEncodingNames = std::to_array<std::string_view>(
    {"UTF-8",          "UTF-16LE",     "UTF-16BE",     "GB18030",      "Windows-1252", "Windows-874",
     "Windows-1250",   "Windows-1251", "Windows-1253", "Windows-1254", "Windows-1255", "Windows-1256",
     "Windows-1257",   "Windows-1258", "ISO-8859-2",   "ISO-8859-3",   "ISO-8859-4",   "ISO-8859-5",
     "ISO-8859-6",     "ISO-8859-7",   "ISO-8859-8",   "ISO-8859-10",  "ISO-8859-13",  "ISO-8859-14",
     "ISO-8859-15",    "ISO-8859-16",  "KOI8-R",       "KOI8-U",       "IBM866",       "Macintosh",
     "x-mac-cyrillic", "Big5",         "EUC-JP",       "ISO-2022-JP",  "Shift_JIS",    "EUC-KR"});
// Names after normalise_option() and with "cp" replaced by "windows".
constexpr auto kEncodingAliases =
    std::to_array<std::pair<std::string_view, std::string_view>>({{"ascii", "utf8"},
                                                                  {"utf16", "utf16le"},
                                                                  {"gbk", "gb18030"},
                                                                  {"gb2312", "gb18030"},
                                                                  {"windows936", "gb18030"},
                                                                  {"latin1", "windows1252"},
                                                                  {"iso88591", "windows1252"},
                                                                  {"latin2", "iso88592"},
                                                                  {"iso88599", "windows1254"},
                                                                  {"tis620", "windows874"},
                                                                  {"windows866", "ibm866"},
                                                                  {"windows932", "shiftjis"},
                                                                  {"sjis", "shiftjis"},
                                                                  {"windows949", "euckr"},
                                                                  {"windows950", "big5"}});

std::string normalise_option(std::string_view name) {
  std::string key = in_lower_case(name);
  std::erase_if(key, [](char c) { return c == '-' || c == '_' || c == ' '; });
  return key;
}

}  // namespace

std::string_view name_of(Format format) { return kFormatNames.at(std::to_underlying(format)).first; }

std::string_view name_of(Encoding encoding) { return kEncodingNames.at(std::to_underlying(encoding)); }

Result<Format> parse_format(std::string_view name) {
  const std::string key = normalise_option(name);
  if (key == "tsv") return Format::csv;
  if (key == "jsonlines" || key == "ndjson") return Format::json_lines;
  if (key == "excel") return Format::xlsx;
  if (key == "camt.053" || key == "camt.054") return Format::camt;
  for (std::size_t i = 0; i < kFormatNames.size(); ++i)
    if (key == kFormatNames[i].first) return static_cast<Format>(i);
  return fail(Code::bad_config, "unknown format \"{}\"; use one of: {}", printable(name),
              fmt::join(std::views::keys(kFormatNames), ", "));
}

Result<Encoding> parse_encoding(std::string_view name) {
  std::string key = normalise_option(name);
  if (key.starts_with("cp")) key.replace(0, 2, "windows");
  for (const auto& [alias, standard] : kEncodingAliases)
    if (key == alias) key = standard;
  for (std::size_t i = 0; i < kEncodingNames.size(); ++i)
    if (normalise_option(kEncodingNames[i]) == key) return static_cast<Encoding>(i);
  return fail(Code::bad_config, "unknown encoding \"{}\"; use one of: {}", printable(name),
              fmt::join(kEncodingNames, ", "));
}

Result<std::string> parse_separator(std::string_view name) {
  if (name == "\\t") return "\t";
  for (const auto& [separator, word] : kSeparatorNames) {
    if (in_lower_case(name) == word) return std::string(1, separator);
  }
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) == 0 && c != '"' && c != '\r' && c != '\n'; };
  if (!name.empty() && name.size() <= kSeparatorSizeMax && is_utf8(name) && std::ranges::all_of(name, is_allowed))
    return std::string(name);
  return fail(Code::bad_config, "invalid separator \"{}\"; use comma, semicolon, tab, pipe or up to {} symbols",
              printable(name), kSeparatorSizeMax);
}

std::string describe(const FileInfo& info) {
  const std::string_view format = kFormatNames.at(std::to_underlying(info.format)).second;
  if (is_workbook(info.format)) return fmt::format("{}, sheet \"{}\"", format, printable(info.sheet));
  if (info.format != Format::csv) return fmt::format("{}, {}", format, name_of(info.encoding));
  for (const auto& [separator, word] : kSeparatorNames) {
    if (info.separator == std::string(1, separator))
      return fmt::format("CSV, {}, separated by {}s", name_of(info.encoding), word);
  }
  return fmt::format("CSV, {}, separated by \"{}\"", name_of(info.encoding), printable(info.separator));
}

}  // namespace hanse::tabular
