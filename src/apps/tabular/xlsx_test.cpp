// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <sys/resource.h>

#include <csignal>

#include "apps/tabular/test_files.hpp"
#include "apps/tabular/test_workbook.hpp"
#include "testing/source_dir.hpp"

namespace hanse::tabular {
namespace {

using Workbook = FileTest;
using Texts = std::vector<std::string>;

TEST_F(Workbook, ReadsTypedCells) {
  save_zip(path_, make_test_workbook(R"(<sheetData><row r="3"><c r="B3" t="s"><v>0</v></c><c><v>1.23E+20</v></c>
      <c><f>1/10</f><v>0.10000000000000001</v></c><c t="b"><v>1</v></c><c t="e"><v>#N/A</v></c></row></sheetData>)"));
  EXPECT_EQ(read_rows(), "3[][shared][#123000000000000000000][#0.1][?true][!#N/A]");
  EXPECT_PRED2(contains, read_rows({.row_size_max = 9}), "row 3 is longer than 9 bytes");
}

TEST_F(Workbook, ReadsDatesOfBothEpochs) {
  ZipEntries entries = make_test_workbook(R"(<sheetData><row><c s="1"><v>46022.9999999999</v></c>
      <c s="1"><v>46023.5000001</v></c><c s="1"><v>0.25</v></c><c s="1"><v>20260101</v></c></row></sheetData>)");
  save_zip(path_, entries);
  EXPECT_EQ(read_rows(), "1[@2026-01-01][@2026-01-01T12:00:00.009][@06:00:00][#20260101]");
  std::string& workbook = entries["xl/workbook.xml"];
  workbook.insert(workbook.find("<bookViews>"), R"(<workbookPr date1904="1"/>)");
  save_zip(path_, entries);
  EXPECT_EQ(read_rows(), "1[@2030-01-02][@2030-01-02T12:00:00.009][@06:00:00][#20260101]");
}

TEST_F(Workbook, RepeatsMergedCellsDownwards) {
  save_zip(path_, make_test_workbook(R"(<sheetData><row><c r="A1"><v>7</v></c></row><row><c r="C2"><v>8</v></c></row>
      <row><c r="C3"><v>9</v></c></row></sheetData><mergeCells><mergeCell ref="A1:B2"/></mergeCells>)"));
  EXPECT_EQ(read_rows(), "1[#7]2[^#7][][#8]3[][][#9]");
}

TEST_F(Workbook, RejectsOtherArchivesAndOversizedParts) {
  save_zip(path_, {{"a.csv", "1"}});
  EXPECT_PRED2(contains, read_rows(), "ZIP archive; unpack it");
  save_zip(path_, {{"word/document.xml", ""}});
  EXPECT_PRED2(contains, read_rows(), "Word document");
  save_zip(path_, make_test_workbook(std::string(std::size_t{5} << 20, 'x')));
  EXPECT_PRED2(contains, read_rows(), "more than 4 MiB");
  save_zip(path_, make_test_workbook(std::string(std::size_t{33} << 20, 'x')));
  EXPECT_PRED2(contains, read_rows(), "100 times its size");
}

TEST_F(Workbook, IgnoresDifferentTimesInTheHeadersOfAPart) {
  save_zip(path_, make_test_workbook("<sheetData><row><c><v>7</v></c></row></sheetData>"));
  std::string content = (std::ostringstream() << std::ifstream(path_).rdbuf()).str();
  content[10] ^= 1;
  EXPECT_EQ(rows_of(content), "1[#7]");
}

TEST_F(Workbook, ReadsOpenDocumentUnlessRepeatsMakeItHuge) {
  const auto read = [&](int repeats) {
    const std::string content = fmt::format(
        R"(<office:document-content><table:table table:name="S"><table:table-row table:number-rows-repeated="{0}">)"
        R"(<table:table-cell office:value-type="float" office:value="1.5" table:number-columns-repeated="{0}"/>)"
        R"(<table:table-cell office:value-type="time" office:time-value="PT09H30M15S"/></table:table-row>)"
        R"(<table:table-row table:number-rows-repeated="1000000"><table:table-cell table:number-columns-repeated="1024"/>)"
        R"(</table:table-row></table:table></office:document-content>)",
        repeats);
    save_zip(path_, {{"mimetype", "application/vnd.oasis.opendocument.spreadsheet"},
                     {"META-INF/manifest.xml", "<manifest:manifest/>"},
                     {"content.xml", content}});
    return read_rows();
  };
  EXPECT_EQ(read(2), "1[#1.5][#1.5][09:30:15]2[#1.5][#1.5][09:30:15]");
  EXPECT_PRED2(contains, read(9000), "its cells need more than");
}

TEST_F(Workbook, ReadsExcel97) {
  std::filesystem::copy_file(std::filesystem::path(kSourceDir) / "fuzz/corpus/tabular_file/payment.xls", path_);
  EXPECT_EQ(read_rows(), "1[Ref][Day][Amount]2[Müller][@2026-01-20][#-80.5]");
  EXPECT_EQ(info_.format, Format::xls);
}

TEST_F(Workbook, WritesDatesAsDates) {
  auto writer = XlsxWriter::create(path_).value();
  ASSERT_TRUE(writer.add_sheet("S", std::vector<XlsxColumn>{{.name = "t", .is_time = true}}));
  for (const char* text : {"2026-01-31", "2026-01-31T14:05:09+01:00", "not a date"})
    ASSERT_TRUE(writer.add_row(Texts{text}));
  ASSERT_TRUE(writer.finish());
  EXPECT_EQ(read_rows(), "1[t]2[@2026-01-31]3[@2026-01-31T14:05:09]4[not a date]");
}

TEST_F(Workbook, WritesAnyTextAndContinuesAFullSheet) {
  auto writer = XlsxWriter::create(path_, 3).value();
  ASSERT_TRUE(writer.add_sheet("Empty", {}));
  ASSERT_TRUE(writer.add_sheet("a_b&", std::vector<XlsxColumn>{{.name = "t"}, {.name = "n", .is_number = true}}));
  ASSERT_TRUE(writer.add_row(Texts{"=1+1", "-12.50"}));
  ASSERT_TRUE(writer.add_row(Texts{" <&\1\r\n_x0041_\xFF金 ", "1234567890123456"}));
  ASSERT_TRUE(writer.add_row(Texts{std::string(32'766, 'x') + "😀", "007"}));
  ASSERT_TRUE(writer.finish());

  EXPECT_EQ(read_rows(), "1[t][n]2[=1+1][#-12.5]3[ <&\1\r\n_x0041_\uFFFD金 ][1234567890123456]");
  EXPECT_EQ(info_.sheets, (Texts{"Empty", "a_b&", "a_b& (2)"}));
  EXPECT_EQ(read_rows({.sheet = "3"}), fmt::format("1[t][n]2[{}…][007]", std::string(32'766, 'x')));
  EXPECT_EQ(read_rows({.sheet = "empty"}), "");
  EXPECT_PRED2(contains, read_rows({.sheet = "4"}), "one of: Empty, a_b&");
}

TEST_F(Workbook, FailsWhereverTheDiskBecomesFull) {
  const auto write = [&] -> Result<void> {
    auto writer = TRY(XlsxWriter::create(path_, 2000));
    TRY(writer.add_sheet("S", std::vector<XlsxColumn>{{.name = "t"}}));
    for (int row = 0; row < 5000; ++row) TRY(writer.add_row(Texts{std::to_string(row * 7919)}));
    return writer.finish();
  };
  ASSERT_TRUE(write());
  const std::uintmax_t size = std::filesystem::file_size(path_);
  rlimit usual{};
  ASSERT_EQ(::getrlimit(RLIMIT_FSIZE, &usual), 0);
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  for (const std::uintmax_t limit : {std::uintmax_t{0}, size / 4, size / 2, size * 3 / 4, size - 100}) {
    const rlimit small{limit, usual.rlim_max};
    ::setrlimit(RLIMIT_FSIZE, &small);
    const Result<void> written = write();
    ::setrlimit(RLIMIT_FSIZE, &usual);
    EXPECT_EQ(written ? Code::internal : written.error().code, Code::io) << limit;
  }
  EXPECT_NE(std::signal(SIGXFSZ, handler), SIG_ERR);
}

}  // namespace
}  // namespace hanse::tabular
