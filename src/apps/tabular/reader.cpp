// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/reader.hpp"

#include <algorithm>

#include "apps/tabular/detect.hpp"
#include "apps/tabular/format_readers.hpp"
#include "apps/tabular/plain_decimal.hpp"
#include "base/lower_case.hpp"

namespace hanse::tabular {
namespace {

using std::string_view_literals::operator""sv;

// This function and the next return what the file is and what to do about it, or nothing if the file may be readable.
std::string_view explain_binary_format(std::string_view head) {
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
  if (head.starts_with("<?xml"))
    return "an XML document, but not camt.053, camt.054, pain.001 or OFX; convert it to CSV";
  if (starts_like_json(head, '[', "{[]\"")) return "a JSON array; convert it to one object per line with jq -c '.[]'";
  if (trimmed(text.substr(0, text.find_first_of("\r\n"))) == "{") {
    return "indented JSON; convert it to one object per line with jq -c";
  }
  const auto is_binary = [](unsigned char c) { return c < '\t' || (c > '\r' && c < 0x1A); };
  if (std::ranges::count_if(head, is_binary) > 2 + (std::ssize(head) / 50)) {
    return "not a text file or a workbook; if it is text, set `format` and `encoding`";
  }
  return {};
}

Result<void> reject_if_explained(const std::string& name, std::string_view explanation) {
  if (explanation.empty()) return {};
  return fail(Code::not_supported, "cannot read {}: it is {}", name, explanation);
}

// Returns the code page that an XML declaration or an OFX header names.
std::optional<Encoding> find_declared_encoding(std::string_view head) {
  head = trimmed(head.substr(0, 400));
  const bool is_ofx = head.starts_with("OFXHEADER");
  const std::string_view key = is_ofx ? "CHARSET:" : "encoding=";
  const std::size_t at = head.find(key);
  if (at == head.npos || !(is_ofx || head.starts_with("<?xml"))) return std::nullopt;
  const std::string_view rest = head.substr(std::min(at + key.size() + (is_ofx ? 0 : 1), head.size()));
  const std::string name(rest.substr(0, rest.find_first_of("\"' \r\n")));
  const auto encoding = parse_encoding(is_digit_string(name) ? "cp" + name : name);
  return encoding && *encoding >= Encoding::gb18030 ? std::optional(*encoding) : std::nullopt;
}

// Returns a chunk that starts with the first line that is not ASCII, or nothing.
Result<std::string_view> read_non_ascii_sample(InputFile& file) {
  for (std::uint64_t offset = 0;; offset += kChunkSize) {
    const std::string_view chunk = TRY(file.read(offset));
    const std::string_view ascii(chunk.begin(), std::ranges::find_if(chunk, [](char c) { return (c & 0x80) != 0; }));
    if (ascii.size() < kChunkSize) return file.read(offset + ascii.find_last_of("\r\n") + 1);
  }
}

Result<Encoding> choose_encoding(InputFile& file, std::string_view head, std::optional<Encoding> configured) {
  // "UTF-16" is parsed as little-endian, so the byte-order mark has the last word.
  if (configured == Encoding::utf16le && head.starts_with("\xFE\xFF")) return Encoding::utf16be;
  if (configured) return *configured;
  if (const std::string unicode = detect_unicode(head); !unicode.empty()) return parse_encoding(unicode);
  const std::optional<Encoding> declared = find_declared_encoding(head);
  const std::string_view sample = TRY(read_non_ascii_sample(file));
  const std::string_view guessed = from_bridge(tables_guess_encoding(to_bridge(sample)));
  // An editor that saves a file as UTF-8 leaves the declaration unchanged.
  if (declared && guessed != "UTF-8") return *declared;
  if (!guessed.empty()) return parse_encoding(guessed);
  return fail(Code::not_supported,
              "cannot read {}: its text may be GB18030 or Windows-1252; save it as UTF-8, or set `encoding`",
              file.name());
}

std::optional<Format> configured_format(const ReadOptions& options) {
  return options.format || options.widths.empty() ? options.format : Format::fixed_width;
}

Result<InputFile> open_input(const std::string& path, const ReadOptions& options) {
  return InputFile::open(path, options.display_name.empty() ? path : options.display_name);
}

bool starts_like_workbook(std::string_view head) {
  return head.starts_with("PK\3\4") || head.starts_with("\xD0\xCF\x11\xE0");
}

}  // namespace

Result<bool> is_statement_file(const std::string& path, const ReadOptions& options) {
  if (const auto format = configured_format(options)) return is_statement(*format);
  InputFile file = TRY(open_input(path, options));
  const std::string_view head = TRY(file.read(0));
  if (starts_like_workbook(head)) return false;
  const Encoding encoding = parse_encoding(detect_unicode(head)).value_or(Encoding::windows1252);
  TextInput input(std::move(file), encoding, options.row_size_max);
  TRY(input.extend());
  return detect_statement(input.window()).has_value();
}

Result<std::unique_ptr<Reader>> open_reader(const std::string& path, const ReadOptions& options,
                                            StatementOpener open_statement) {
  InputFile file = TRY(open_input(path, options));
  const std::string name = file.name();
  const std::string_view head = TRY(file.read(0));
  TRY(reject_if_explained(name, explain_binary_format(head)));
  std::optional<Format> format = configured_format(options);
  if (format && starts_like_workbook(head) != is_workbook(*format)) {
    return fail(Code::not_supported, "cannot read {}: it is not in {} format; remove or correct `format`", name,
                name_of(*format));
  }
  if (starts_like_workbook(head)) return open_workbook(path, name, options);

  const Encoding encoding = TRY(choose_encoding(file, head, options.encoding));
  TextInput input(std::move(file), encoding, options.row_size_max);
  TRY(input.extend());
  const std::string_view text = trimmed(input.window());
  if (!format) format = detect_statement(text);
  if (format && is_statement(*format)) {
    if (open_statement == nullptr) return fail(Code::not_supported, "cannot read {}: it is a bank statement", name);
    return open_statement(std::move(input), {.format = *format, .encoding = encoding});
  }
  if (!format && text.starts_with('<') && (text.contains("CstmrCdtTrfInitn") || text.contains("CstmrPmtStsRpt")))
    format = Format::pain;
  if (format == Format::pain) return open_pain(std::move(input), encoding);
  if (format == Format::fixed_width) return open_fixed_width(std::move(input), encoding, options.widths);
  if (format != Format::csv) TRY(reject_if_explained(name, explain_text_format(text)));
  if (!format && starts_like_json(text, '{', "\"}")) format = Format::json_lines;
  if (format == Format::json_lines) return open_json_lines(std::move(input), encoding);
  return open_csv(std::move(input), encoding, options.separator);
}

}  // namespace hanse::tabular
