// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/reader.hpp"

#include <algorithm>

#include "apps/tabular/detect.hpp"
#include "apps/tabular/format_readers.hpp"
#include "base/lower_case.hpp"

namespace hanse::tabular {
namespace {

using std::string_view_literals::operator""sv;

// This function and the next return what the file is and what to do about it, or nothing if the file may be readable.
std::string_view explain_binary_format(std::string_view head) {
  if (head.starts_with("\xD0\xCF\x11\xE0")) {
    if (head.contains("E\0n\0c\0r\0y\0p\0t\0e\0d\0P"sv)) return "an encrypted workbook; save it without a password";
    return "an Excel 97-2003 (.xls) or encrypted workbook; save it as .xlsx without a password, or as CSV";
  }
  if (head.starts_with("\xFF\xFE\0\0"sv) || head.starts_with("\0\0\xFE\xFF"sv)) return "UTF-32 text; save it as UTF-8";
  if (head.starts_with("%PDF-")) return "a PDF document; export the data as CSV or .xlsx";
  if (head.starts_with("PAR1\x15")) return "a Parquet file; convert it to CSV";
  if (head.starts_with("SQLite format 3")) return "a SQLite database; export the table as CSV";
  for (const std::string_view magic :
       {"\x1F\x8B", "\x28\xB5\x2F\xFD", "\3757zXZ", "7z\xBC\xAF", "Rar!\x1A", "BZh91AY"}) {
    if (head.starts_with(magic)) return "a compressed file; unpack it first";
  }
  return {};
}

// Returns true if the text starts with `bracket` and, after any whitespace, one of the characters in `next`.
bool starts_like_json(std::string_view text, char bracket, std::string_view next) {
  return text.starts_with(bracket) && trimmed(text.substr(1)).find_first_of(next) == 0;
}

std::string_view explain_text_format(std::string_view text) {
  const std::string head = in_lower_case(text.substr(0, 4096));
  const bool is_markup = head.starts_with('<');
  if (head.starts_with("mime-version:") || (is_markup && (head.contains("<html") || head.contains("<table")))) {
    return "an HTML or XML document; open it in a spreadsheet and save it as .xlsx or CSV";
  }
  if (head.starts_with("<?xml")) return "an XML document; convert it to .xlsx or CSV";
  if (starts_like_json(head, '[', "{[]\"")) return "a JSON array; convert it to one object per line with jq -c '.[]'";
  if (trimmed(text.substr(0, text.find_first_of("\r\n"))) == "{") {
    return "indented JSON; convert it to one object per line with jq -c";
  }
  const auto is_binary = [](unsigned char c) { return c < '\t' || (c > '\r' && c < 0x1A); };
  if (std::ranges::count_if(head, is_binary) > 2 + (std::ssize(head) / 50)) {
    return "not a text file or an .xlsx workbook; if it is text, set `format` and `encoding`";
  }
  return {};
}

Result<void> reject_if_explained(const std::string& name, std::string_view explanation) {
  if (explanation.empty()) return {};
  return fail(Code::not_supported, "cannot read {}: it is {}", name, explanation);
}

Result<Encoding> choose_encoding(InputFile& file, std::string_view head, std::optional<Encoding> configured) {
  // "UTF-16" is parsed as little-endian, so the byte-order mark has the last word.
  if (configured == Encoding::utf16le && head.starts_with("\xFE\xFF")) return Encoding::utf16be;
  if (configured) return *configured;
  if (const std::optional<Encoding> unicode = detect_unicode(head)) return *unicode;
  return detect_encoding(file);
}

}  // namespace

Result<std::unique_ptr<Reader>> open_reader(const std::string& path, const ReadOptions& options) {
  InputFile file = TRY(InputFile::open(path, options.display_name.empty() ? path : options.display_name));
  const std::string name = file.name();
  const std::string_view head = TRY(file.read(0));
  TRY(reject_if_explained(name, explain_binary_format(head)));
  const bool is_zip = head.starts_with("PK\3\4");
  if (options.format && is_zip != (options.format == Format::xlsx)) {
    return fail(Code::not_supported, "cannot read {}: it is not in {} format; remove or correct `format`", name,
                name_of(*options.format));
  }
  if (is_zip) return open_xlsx(path, name, options);

  const Encoding encoding = TRY(choose_encoding(file, head, options.encoding));
  TextInput input(std::move(file), encoding, options.row_size_max);
  TRY(input.extend());
  const std::string_view text = trimmed(input.window());
  if (options.format != Format::csv) TRY(reject_if_explained(name, explain_text_format(text)));
  const Format format = options.format.value_or(starts_like_json(text, '{', "\"}") ? Format::json_lines : Format::csv);
  if (format == Format::json_lines) return open_json_lines(std::move(input), encoding);
  return open_csv(std::move(input), encoding, options.separator);
}

}  // namespace hanse::tabular
