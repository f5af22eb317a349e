// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/xlsx_xml.hpp"

#include <bit>
#include <chrono>

#include "apps/tabular/plain_decimal.hpp"
#include "base/lower_case.hpp"
#include "base/parse_int.hpp"
#include "base/text_encoding.hpp"

namespace hanse::tabular {
namespace {

// Excel counts lengths in UTF-16 code units.
constexpr std::size_t kCellLengthMax = 32'767;
constexpr std::size_t kSheetNameLengthMax = 31;
constexpr int kExactDigitsMax = 15;

constexpr std::string_view kXmlDeclaration = R"(<?xml version="1.0" encoding="UTF-8" standalone="yes"?>)";
constexpr std::string_view kMainSchema = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
constexpr std::string_view kPackageSchema = "http://schemas.openxmlformats.org/package/2006";
constexpr std::string_view kRelationSchema = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

// Indexes into the list of make_styles(). Style kIntegerStyle + n shows n decimals.
constexpr std::size_t kHeaderStyle = 1;
constexpr std::size_t kTextStyle = 2;
constexpr std::size_t kIntegerStyle = 3;
constexpr std::size_t kDateStyle = kIntegerStyle + kExactDigitsMax;
constexpr std::size_t kTimeStyle = kDateStyle + 1;

// Returns valid UTF-8 without the two non-characters that XML forbids. Text that is too long ends in an ellipsis.
std::string fit_text(std::string_view text, std::size_t length_max) {
  std::string out;
  std::size_t length = 0;
  std::size_t size_before_ellipsis = 0;
  while (!text.empty()) {
    std::string_view character = text.substr(0, std::max(1, std::countl_one(static_cast<unsigned char>(text[0]))));
    const bool is_valid = is_utf8(character);
    text.remove_prefix(is_valid ? character.size() : 1);
    if (!is_valid || character == "\xEF\xBF\xBE" || character == "\xEF\xBF\xBF") character = "\uFFFD";
    length += character.size() == 4 ? 2 : 1;
    if (length > length_max) return out.substr(0, size_before_ellipsis).append("…");
    out += character;
    if (length < length_max) size_before_ellipsis = out.size();
  }
  return out;
}

bool is_verbatim_in_xml(unsigned char c) {
  return c >= ' ' && c < 0x80 && c != '<' && c != '>' && c != '&' && c != '"' && c != '_';
}

void append_xml_text(std::string& out, std::string_view raw) {
  if (raw.size() <= kCellLengthMax && std::ranges::all_of(raw, is_verbatim_in_xml)) {
    out += raw;
    return;
  }
  const std::string text = fit_text(raw, kCellLengthMax);
  const auto is_hex_digit = [](unsigned char c) { return std::isxdigit(c) != 0; };
  for (std::string_view rest = text; !rest.empty(); rest.remove_prefix(1)) {
    const unsigned c = static_cast<unsigned char>(rest[0]);
    // Excel decodes _xHHHH_, so text that resembles this escape is escaped itself.
    const bool resembles_escape =
        rest.starts_with("_x") && rest.size() > 6 && std::ranges::all_of(rest.substr(2, 4), is_hex_digit);
    if (c == '<' || c == '>' || c == '&' || c == '"' || c == '\r') out += fmt::format("&#{};", c);
    else if (resembles_escape || (c < ' ' && c != '\t' && c != '\n')) out += fmt::format("_x{:04X}_", c);
    else out += rest[0];
  }
}

void append_column_letters(std::string& out, std::size_t column) {
  if (column >= 26) append_column_letters(out, (column / 26) - 1);
  out += static_cast<char>('A' + (column % 26));
}

void append_xml_cell(std::string& out, std::string_view row, std::size_t column, std::size_t style,
                     std::string_view text) {
  if (text.empty()) return;
  out += R"(<c r=")";
  append_column_letters(out, column);
  out.append(row).append(R"(" s=")").append(std::to_string(style));
  if (style >= kIntegerStyle) {
    out.append(R"("><v>)").append(text).append("</v></c>");
    return;
  }
  out += R"(" t="inlineStr"><is>)";
  out += trimmed(text).size() == text.size() ? "<t>" : R"(<t xml:space="preserve">)";
  append_xml_text(out, text);
  out += "</t></is></c>";
}

std::size_t style_for_number(std::string_view text) {
  if (!is_plain_decimal(text) || std::ranges::count_if(text, is_ascii_digit) > kExactDigitsMax) return kTextStyle;
  return kIntegerStyle + (text.contains('.') ? text.size() - text.find('.') - 1 : 0);
}

// Returns Excel's day number, or nothing if the text is not a date from March 1900 on.
std::optional<double> day_number_of(std::string_view text) {
  if (text.size() != 10 && text.size() < 19) return std::nullopt;
  const auto part = [&](std::size_t start, std::size_t size) {
    return start < text.size() ? parse_int<std::uint16_t>(text.substr(start, size)).value_or(0) : 0;
  };
  const auto date = std::chrono::year(part(0, 4)) / part(5, 2) / part(8, 2);
  if (!date.ok() || date < std::chrono::year(1900) / 3 / 1) return std::nullopt;
  const auto days = static_cast<double>(std::chrono::sys_days(date).time_since_epoch().count() + 25'569);
  return days + (((part(11, 2) * 3600) + (part(14, 2) * 60) + part(17, 2)) / 86'400.0);
}

std::string make_styles() {
  constexpr int kTextFormat = 49;  // keeps a cell from becoming a formula when the user edits it
  constexpr int kFirstCustomFormat = 164;
  const auto style = [](int format, int font) {
    return fmt::format(R"(<xf numFmtId="{}" fontId="{}" fillId="0" borderId="0" xfId="0" )"
                       R"(applyNumberFormat="1" applyFont="1"/>)",
                       format, font);
  };
  std::string formats;
  std::string styles = style(0, 0) + style(kTextFormat, 1) + style(kTextFormat, 0);
  for (int decimals = 0; decimals < kExactDigitsMax; ++decimals) {
    formats +=
        fmt::format(R"(<numFmt numFmtId="{}" formatCode="{:.{}f}"/>)", kFirstCustomFormat + decimals, 0.0, decimals);
    styles += style(kFirstCustomFormat + decimals, 0);
  }
  int count = kExactDigitsMax;
  for (const char* code : {R"(yyyy\-mm\-dd)", R"(yyyy\-mm\-dd\ hh:mm:ss)"}) {
    formats += fmt::format(R"(<numFmt numFmtId="{}" formatCode="{}"/>)", kFirstCustomFormat + count, code);
    styles += style(kFirstCustomFormat + count++, 0);
  }
  return fmt::format(
      R"({}<styleSheet xmlns="{}"><numFmts count="{}">{}</numFmts><fonts count="2">)"
      R"(<font><sz val="11"/><name val="Calibri"/></font><font><b/><sz val="11"/><name val="Calibri"/></font></fonts>)"
      R"(<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/>)"
      R"(</fill></fills><borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>)"
      R"(<cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>)"
      R"(<cellXfs count="{}">{}</cellXfs><cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/>)"
      R"(</cellStyles></styleSheet>)",
      kXmlDeclaration, kMainSchema, count, formats, kTimeStyle + 1, styles);
}

std::string make_relation(std::size_t id, std::string_view type, std::string_view target) {
  return fmt::format(R"(<Relationship Id="rId{}" Type="{}/{}" Target="{}"/>)", id, kRelationSchema, type, target);
}

std::string make_relations_part(std::string_view relations) {
  return fmt::format(R"({}<Relationships xmlns="{}/relationships">{}</Relationships>)", kXmlDeclaration, kPackageSchema,
                     relations);
}

std::string make_content_type(std::string_view part, std::string_view type) {
  return fmt::format(R"(<Override PartName="/xl/{}" )"
                     R"(ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.{}+xml"/>)",
                     part, type);
}

}  // namespace

std::string make_sheet_name(std::string_view wanted, std::span<const std::string> taken) {
  std::string base(wanted.empty() ? "Sheet" : wanted);
  for (char& c : base) {
    if (static_cast<unsigned char>(c) < ' ' || std::string_view("[]:*?/\\'").contains(c)) c = '_';
  }
  for (std::size_t number = 1;; ++number) {
    const std::string suffix = number == 1 ? "" : fmt::format(" ({})", number);
    std::string name = fit_text(base, kSheetNameLengthMax - suffix.size()) + suffix;
    const auto is_same = [&](std::string_view other) { return in_lower_case(other) == in_lower_case(name); };
    if (!is_same("History") && std::ranges::none_of(taken, is_same)) return name;  // Excel reserves "History"
  }
}

void append_sheet_start(std::string& out, std::span<const XlsxColumn> columns) {
  out += fmt::format(R"({}<worksheet xmlns="{}">)", kXmlDeclaration, kMainSchema);
  out += R"(<sheetViews><sheetView workbookViewId="0">)"
         R"(<pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews><cols>)";
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const std::size_t automatic = std::max<std::size_t>(columns[i].name.size() + 4, 18);
    const std::size_t width = std::min<std::size_t>(columns[i].width == 0 ? automatic : columns[i].width, 255);
    out += fmt::format(R"(<col min="{0}" max="{0}" width="{1}" customWidth="1"/>)", i + 1, width);
  }
  out += R"(</cols><sheetData><row r="1">)";
  for (std::size_t i = 0; i < columns.size(); ++i) append_xml_cell(out, "1", i, kHeaderStyle, columns[i].name);
  out += "</row>";
}

void append_sheet_row(std::string& out, std::size_t row, std::span<const XlsxColumn> columns,
                      std::span<const std::string_view> cells) {
  const std::string number = std::to_string(row);
  out.append(R"(<row r=")").append(number).append(R"(">)");
  for (std::size_t i = 0; i < cells.size(); ++i) {
    if (const auto day = i < columns.size() && columns[i].is_time ? day_number_of(cells[i]) : std::nullopt) {
      append_xml_cell(out, number, i, cells[i].size() == 10 ? kDateStyle : kTimeStyle, fmt::to_string(*day));
      continue;
    }
    const bool is_number = i < columns.size() && columns[i].is_number;
    append_xml_cell(out, number, i, is_number ? style_for_number(cells[i]) : kTextStyle, cells[i]);
  }
  out += "</row>";
}

void append_sheet_end(std::string& out, std::size_t row_count, std::size_t column_count) {
  out += R"(</sheetData><ignoredErrors><ignoredError numberStoredAsText="1" sqref="A1:)";
  append_column_letters(out, column_count - 1);
  out.append(std::to_string(row_count)).append(R"("/></ignoredErrors></worksheet>)");
}

std::vector<std::pair<std::string, std::string>> make_workbook_parts(std::span<const std::string> sheets) {
  std::string types = R"(<Default Extension="xml" ContentType="application/xml"/><Default Extension="rels" )"
                      R"(ContentType="application/vnd.openxmlformats-package.relationships+xml"/>)";
  types += make_content_type("workbook.xml", "sheet.main") + make_content_type("styles.xml", "styles");
  std::string relations = make_relation(sheets.size() + 1, "styles", "styles.xml");
  std::string workbook =
      fmt::format(R"({}<workbook xmlns="{}" xmlns:r="{}">)", kXmlDeclaration, kMainSchema, kRelationSchema);
  workbook += "<bookViews><workbookView/></bookViews><sheets>";
  for (std::size_t id = 1; id <= sheets.size(); ++id) {
    const std::string part = fmt::format("worksheets/sheet{}.xml", id);
    types += make_content_type(part, "worksheet");
    relations += make_relation(id, "worksheet", part);
    workbook += R"(<sheet name=")";
    append_xml_text(workbook, sheets[id - 1]);
    workbook += fmt::format(R"(" sheetId="{0}" r:id="rId{0}"/>)", id);
  }
  workbook += "</sheets></workbook>";
  return {
      {"[Content_Types].xml",
       fmt::format(R"({}<Types xmlns="{}/content-types">{}</Types>)", kXmlDeclaration, kPackageSchema, types)},
      {"_rels/.rels", make_relations_part(make_relation(1, "officeDocument", "xl/workbook.xml"))},
      {"xl/_rels/workbook.xml.rels", make_relations_part(relations)},
      {"xl/workbook.xml", workbook},
      {"xl/styles.xml", make_styles()},
  };
}

}  // namespace hanse::tabular
