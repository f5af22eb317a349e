// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a workbook says about a cell besides its value: merged ranges, uncomputed formulas and units.
#include "apps/tabular/test_files.hpp"
#include "apps/tabular/test_workbook.hpp"
#include "testing/source_dir.hpp"

namespace hanse::tabular {
namespace {

std::string little_endian(std::initializer_list<std::size_t> words) {
  std::string bytes;
  for (const std::size_t word : words) bytes += {static_cast<char>(word), static_cast<char>(word >> 8)};
  return bytes;
}

std::string biff_record(std::size_t type, const std::string& data) { return little_endian({type, data.size()}) + data; }

std::string ods_row(std::string_view cells, std::string_view attributes = "") {
  return fmt::format("<table:table-row {}>{}</table:table-row>", attributes, cells);
}

std::string ods_number(int value, std::string_view attributes = "") {
  return fmt::format(R"(<table:table-cell office:value="{}" {}/>)", value, attributes);
}

class CellDetails : public FileTest {
 protected:
  // The table is the second sheet, after an empty one.
  std::string read_ods(std::string_view table, std::string_view automatic_styles = "", std::string styles = "") {
    const std::string content = fmt::format(
        R"(<office:document-content>{}<table:table table:name="E"/><table:table table:name="S">{}</table:table>)"
        "</office:document-content>",
        automatic_styles, table);
    save_zip(path_, {{"mimetype", "application/vnd.oasis.opendocument.spreadsheet"},
                     {"META-INF/manifest.xml", "<manifest:manifest/>"},
                     {"styles.xml", std::move(styles)},
                     {"content.xml", content}});
    return read_rows();
  }

  // Replaces the stream of a sample file, which has 4,096 bytes and follows the container's header.
  std::string read_xls(const std::string& globals, const std::string& cells) {
    const std::string end = biff_record(0x000A, "");
    std::string stream = biff_record(0x0809, little_endian({0x0600, 0x0005})) + globals;
    stream += biff_record(0x0085, little_endian({stream.size() + 17, 0, 0, 1}) + "S") + end;
    stream += biff_record(0x0809, little_endian({0x0600, 0x0010})) + cells + end;
    stream.resize(4096);
    const std::ifstream sample(std::filesystem::path(kSourceDir) / "fuzz/corpus/tabular_file/payment.xls");
    return rows_of((std::ostringstream() << sample.rdbuf()).str().replace(512, stream.size(), stream));
  }

  // Reads 5, -5 and 0 in a number format. The file spells the format out unless `code` is empty.
  std::string read_in_format(std::string_view code, int id = 164) {
    ZipEntries entries = make_test_workbook(
        R"(<sheetData><row><c s="1"><v>5</v></c><c s="1"><v>-5</v></c><c s="1"><v>0</v></c></row></sheetData>)");
    entries["xl/styles.xml"] = fmt::format(R"(<styleSheet><numFmts><numFmt numFmtId="{}" formatCode='{}'/></numFmts>)"
                                           R"(<cellXfs><xf/><xf numFmtId="{}"/></cellXfs></styleSheet>)",
                                           code.empty() ? 999 : id, code, id);
    save_zip(path_, entries);
    return read_rows();
  }
};

TEST_F(CellDetails, RepeatsMergedOdsCellsDownwards) {
  const std::string merged = ods_number(7, R"(table:number-rows-spanned="2" table:number-columns-spanned="2")");
  const std::string gap = R"(<table:table-cell table:number-columns-repeated="2"/>)";
  const std::string covered = R"(<table:covered-table-cell table:number-columns-repeated="2"/>)";
  EXPECT_EQ(read_ods(ods_row(gap, R"(table:number-rows-repeated="2")") + ods_row(gap + merged) +
                     ods_row(gap + covered + ods_number(8)) + ods_row(ods_number(9))),
            "3[][][#7]4[][][^#7][][#8]5[#9]");
}

TEST_F(CellDetails, ReportsUncomputedXlsxFormulas) {
  const std::pair<std::string_view, std::string_view> cases[] = {
      {"<c><f>1+1</f><v/></c>", "1[!#UNCOMPUTED]"},
      {"<c><f>1+1</f><v></v></c>", "1[!#UNCOMPUTED]"},
      {R"(<c t="str"><f>A2</f></c><c><v>1</v></c>)", "1[!#UNCOMPUTED][#1]"},
      {R"(<c s="1"/><c><f t="shared" si="0"/></c>)", "1[][!#UNCOMPUTED]"},
      {"<x:c>\n<x:f>1+1</x:f>\n</x:c>", "1[!#UNCOMPUTED]"},
      {R"(<c t="str"><f>""</f><v></v></c>)", ""},
      {R"(<c t="str"><f>""</f><v/></c><c><f>0</f><v>0</v></c><c><f>1</f></c>)", "1[][#0][!#UNCOMPUTED]"},
  };
  for (const auto& [cells, rows] : cases) {
    save_zip(path_, make_test_workbook(fmt::format("<sheetData><row>{}</row></sheetData>", cells)));
    EXPECT_EQ(read_rows(), rows) << cells;
  }
}

TEST_F(CellDetails, FindsAnUncomputedFormulaAcrossAChunkBoundary) {
  for (std::size_t size = 65'480; size < 65'520; ++size) {
    const std::string padding(size, ' ');
    save_zip(path_, make_test_workbook("<sheetData><row>" + padding + "<c><f>1</f><v></v></c></row></sheetData>"));
    EXPECT_EQ(read_rows(), "1[!#UNCOMPUTED]") << size;
  }
}

TEST_F(CellDetails, DistrustsTheZeroThatXlsxWriterStoresForAFormula) {
  const auto read = [&](std::string_view settings) {
    ZipEntries entries = make_test_workbook(
        "<sheetData><row><c><f>1+1</f><v>0</v></c><c><f>1+1</f><v>2</v></c><c><v>0</v></c></row></sheetData>");
    std::string& workbook = entries["xl/workbook.xml"];
    workbook.insert(workbook.find("</workbook>"), settings);
    save_zip(path_, entries);
    return read_rows();
  };
  EXPECT_EQ(read(R"(<calcPr calcId="124519" fullCalcOnLoad="1"/>)"), "1[!#UNCOMPUTED][#2][#0]");
  EXPECT_EQ(read(R"(<calcPr calcId="124519"/>)"), "1[#0][#2][#0]");
  EXPECT_EQ(read(R"(<calcPr calcId="191029" fullCalcOnLoad="1"/>)"), "1[#0][#2][#0]");
}

TEST_F(CellDetails, ReportsUncomputedOdsFormulas) {
  const std::string uncomputed = R"(<table:table-cell table:formula="of:=1"/>)";
  const std::string typed = R"(<table:table-cell table:formula="of:=1" office:value-type="string"/>)";
  // LibreOffice writes no type for the empty string, but a paragraph.
  const std::string empty = R"(<table:table-cell table:formula="of:=A1"><text:p/></table:table-cell>)"
                            R"(<table:table-cell table:formula="of:=A1" office:string-value=""/>)";
  EXPECT_EQ(read_ods(ods_row(typed)), "1[!#UNCOMPUTED]");
  EXPECT_EQ(read_ods(ods_row(uncomputed, R"(table:number-rows-repeated="2")") +
                     ods_row(empty + ods_number(1, R"(table:formula="of:=1")") + uncomputed) + ods_row(uncomputed)),
            "1[!#UNCOMPUTED]2[!#UNCOMPUTED]3[][][#1][!#UNCOMPUTED]4[!#UNCOMPUTED]");
}

TEST_F(CellDetails, DistrustsTheEmptyStringThatXlwtStoresForAFormula) {
  const std::string formula = biff_record(0x0006, little_endian({0, 0, 0, 3, 0, 0, 0xFFFF, 0, 0, 0, 0}));
  EXPECT_EQ(read_xls(biff_record(0x005C, "None    "), formula), "1[!#UNCOMPUTED]");
  EXPECT_EQ(read_xls(biff_record(0x005C, little_endian({4}) + '\0' + "None "), formula), "");
}

TEST_F(CellDetails, ReadsTheUnitOfAnXlsxFormat) {
  const std::array<std::string_view, 4> cases[] = {
      // The format, and the units of 5, -5 and 0.
      {"General", "", "", ""},
      {"0.00%;[Red]-0.0E+00", "", "", ""},
      {R"(+# ?/4;\-#,##0)", "", "", ""},
      {"$#,##0.00", "$", "$", "$"},
      {R"(General\ \k\r;@)", "kr", "kr", "kr"},
      {R"([$USD]\ 0;[Red]\-[$USD]\ 0)", "USD", "USD", "USD"},
      {R"x([$-409]0" (US$)")x", "US$", "US$", "US$"},
      {R"(0\ [$€-407]"Cr";0\ [$€-407]" Dr")", "€ Cr", "€ Dr", "€ Cr"},
      {R"x(_("$"* #,##0_);_("$"* \(#,##0\);_("$"* "-"??_);_(@_))x", "$", "$", "$"},
      {R"(0"a;b";0_€*x;"nil")", "a;b", "", "nil"},
      {R"(\-0 £;0 £)", "£ -", "£", "£"},
      {R"("Fr." 0.\-)", "Fr.", "Fr.", "Fr."},
      {"(0);+0", "-", "+", ""},
      {R"([>=5]0"k";[&lt;-9]0"m";0"u")", "k", "u", "u"},
  };
  const auto cell = [](int value, std::string_view unit) {
    return fmt::format("[#{}{}{}]", value, unit.empty() ? "" : "|", unit);
  };
  for (const auto& [code, positive, negative, zero] : cases)
    EXPECT_EQ(read_in_format(code), "1" + cell(5, positive) + cell(-5, negative) + cell(0, zero)) << code;
}

TEST_F(CellDetails, GivesABuiltInFormatAUnitOnlyIfTheFileSpellsItOut) {
  for (int id : {5, 6, 7, 8, 37, 40, 41, 42, 43, 44}) EXPECT_EQ(read_in_format("", id), "1[#5][#-5][#0]") << id;
  EXPECT_EQ(read_in_format(R"x("$"#,##0_);\("$"#,##0\))x", 5), "1[#5|$][#-5|$][#0|$]");
}

TEST_F(CellDetails, ReadsTheUnitOfAnXlsFormat) {
  const std::string globals =
      biff_record(0x041E, little_endian({164, 2}) + '\1' + little_endian({'0', 0x20AC})) +
      biff_record(0x041E, little_endian({165, 2}) + '\0' + "\xA3#") + biff_record(0x00E0, little_endian({0, 5})) +
      biff_record(0x00E0, little_endian({0, 164})) + biff_record(0x00E0, little_endian({0, 165}));
  // Number, RK, and MulRk with three cells. An RK value of 6 is the integer 1.
  const std::string cells = biff_record(0x0203, little_endian({0, 0, 1, 0, 0, 0, 0x4000})) +
                            biff_record(0x027E, little_endian({0, 1, 2, 6, 0})) +
                            biff_record(0x00BD, little_endian({1, 0, 1, 6, 0, 0, 6, 0, 1, 6, 0, 2}));
  EXPECT_EQ(read_xls(globals, cells), "1[#2|€][#1|£]2[#1|€][#1][#1|€]");
}

TEST_F(CellDetails, ReadsTheUnitOfAnOdsStyle) {
  const std::string styles = R"(<office:styles>
      <number:currency-style style:name="P"><number:number/><number:currency-symbol>$</number:currency-symbol>
        <number:fill-character>x</number:fill-character><number:text>C&amp;r</number:text></number:currency-style>
      <number:currency-style style:name="N"><number:text>-</number:text><number:number/><number:text>Dr</number:text>
        <style:map style:condition="value()&gt;=0" style:apply-style-name="P"/></number:currency-style>
      <style:style style:name="Money" style:family="table-cell" style:data-style-name="N"/></office:styles>)";
  const std::string automatic =
      R"(<style:style style:name="ce1" style:family="table-cell" style:parent-style-name="Money"/>)";
  const std::string columns = R"(<table:table-column table:number-columns-repeated="2"/>)"
                              R"(<table:table-column table:default-cell-style-name="ce1"/>)";
  const std::string rows =
      ods_row(ods_number(1, R"(office:currency="USD" table:number-rows-spanned="2")") +
              ods_number(2, R"(table:number-columns-repeated="3")")) +
      ods_row("<table:covered-table-cell/>" + ods_number(3, R"(table:style-name="ce1" office:currency="CAD")") +
              ods_number(4, R"(table:style-name="Default")")) +
      ods_row(ods_number(-5), R"(table:default-cell-style-name="Money")");
  EXPECT_EQ(read_ods(columns + rows, automatic, styles),
            "1[#1|USD][#2][#2|$ C&r][#2]2[^#1|USD][#3|CAD C&r][#4]3[#-5|Dr]");
}

}  // namespace
}  // namespace hanse::tabular
