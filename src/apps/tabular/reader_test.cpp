// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/csv_writer.hpp"
#include "apps/tabular/test_files.hpp"
#include "apps/tabular/text_input.hpp"
#include "base/config_list.hpp"

namespace hanse::tabular {
namespace {

using std::string_view_literals::operator""sv;
using TextFile = FileTest;
using TextCases = std::initializer_list<std::pair<std::string_view, std::string_view>>;

TEST_F(TextFile, ParsesCsv) {
  const TextCases cases = {
      {"", ""},
      {"a,b\r\n\r\n,\n1,\r2,3\n\x1A", "1[a][b]4[1][]5[2][3]"},
      {"a,b\n\"x\r\ny\",\"\"\"\"\n\"p\"\"q\",\"r\"\"\"", "1[a][b]2[x\r\ny][\"]4[p\"q][r\"]"},
      {"a, \"b,c\"\t,5\" disk,\"Big\" Co,=\"007\"", "1[a][b,c][5\" disk][\"Big\" Co][=\"007\"]"},
      {"\xEF\xBB\xBFsep=|\r\na,b,c|d", "2[a,b,c][d]"},
      {"{12-34},[x]", "1[{12-34}][[x]]"},
  };
  for (const auto& [content, rows] : cases) EXPECT_EQ(rows_of(content), rows);
}

TEST_F(TextFile, DetectsTheSeparator) {
  const TextCases cases = {
      {"id;amount\n1;2,50\n2;3,50\n", ";"},
      {"1,5;2,5;3,5\n1,5;2,5;3,5\n", ";"},
      {"Bank, Ltd\nJanuary 1, 2026\n\nid;name\n1;Doe, J\n2;Roe, R\n", ";"},
      {"Bank, Ltd\nMain St, 1\nBonn, DE\nMay 1, 2026\n\nid;amount\n1;2,50\n2;3,50\n", ";"},
      {"id;amount\n1;2,50\n2;3,50\nTotal: 6,00\nPrinted May 1, 2026\n", ";"},
      {"id,tags\n1,a|b|c|d\n2,e|f|g|h\n", ","},
      {"id\t,name\t,sum\t\n1\t,a\t,2\t\n", ","},
      {"id\tamount, net\tx\n1\t1,000\ty\n", "\t"},
      {"\"a,b,c\";\"d,e\"\n\"1,2,3\";\"4,5\"\n", ";"},
      {"H|2\n1|a|2,5\n2|b|3,5\nT|6\n", "|"},
      {"id\n1\n", ","},
  };
  for (const auto& [content, separator] : cases) {
    rows_of(content);
    EXPECT_EQ(info_.separator, separator) << content;
  }
}

TEST_F(TextFile, DetectsTheEncodingEvenIfTheFirstChunkIsAscii) {
  const TextCases cases = {
      {"Müller 金额", "Müller 金额"},
      {"\xBD\xF0\xB6\xEE", "金额"},
      {"A\xB9\xC9\xBD\xBB\xD2\xD7", "A股交易"},
      {"1\xD4\xAA 2\xD4\xAA \xBD\xE8", "1元 2元 借"},
      {"\xD5\xC5\x95\x32\x82\x36", "张𠀀"},
      {"\xC2\xED\xB3\xAC", "马超"},
      {"\xA3"
       "5",
       "£5"},
      {"M\xFCller", "Müller"},
      {"Gr\xF6\337e a\xE7\xE3o", "Größe ação"},
      {"5\xA0\x80", "5\u00A0€"},
      {"caf\xE9", "café"},
  };
  const std::string padding = std::string(kChunkSize + 10, 'x') + "\n";
  for (const auto& [saved, text] : cases) {
    EXPECT_EQ(rows_of(padding + std::string(saved)).substr(padding.size() + 2), fmt::format("2[{}]", text));
  }
}

TEST_F(TextFile, ReadsGb18030WhoseFirstLineIsAlsoValidUtf8) {
  EXPECT_EQ(rows_of("\xD6\xA3\xCE\xB0\n\xD5\xC5\xC8\xFD\n\xBD\xF0\xB6\xEE"), "1[郑伟]2[张三]3[金额]");
}

TEST_F(TextFile, NeverReadsAChineseWordAsWesternText) {
  for (const std::string word : {"A\xB9\xC9", "\xA3\xA4", "\xC0\xEE", "\xBD\xE8", "B\xC0\xE0"}) {
    const std::string rows = fmt::format("1,2026-01-02,{0},12.50\n2,2026-01-03,{0},3.00\n", word);
    EXPECT_PRED2(contains, rows_of(rows), "may be GB18030 or Windows-1252");
    EXPECT_PRED2(contains, rows_of("\xD0\xF2\xBA\xC5,\xC8\xD5\xC6\xDA,x,\xBD\xF0\xB6\xEE\n" + rows), "[金额]");
  }
}

TEST_F(TextFile, ReadsUtf16WithAndWithoutAMark) {
  for (const auto content :
       {"\xFF\xFE\0N\t\0x\0y\0"sv, "\0N\t\0x\0y\0"sv, "\xFE\xFFN\0\0\t\0x\0y"sv, "N\0\0\t\0x\0y"sv}) {
    EXPECT_EQ(rows_of(content), "1[一][xy]");
  }
  EXPECT_EQ(describe(info_), "CSV, UTF-16BE, separated by tabs");
}

TEST_F(TextFile, ReadsARowAcrossAnyChunkBoundary) {
  const std::string tail = "\r\n\"金\"\"\r\n\",b\r\nc";
  for (std::size_t size = kChunkSize - tail.size(); size <= kChunkSize; ++size) {
    const std::string rows = rows_of(std::string(size, 'x') + tail, {.separator = ","});
    EXPECT_EQ(rows.substr(size + 3), "2[金\"\r\n][b]4[c]");
  }
}

TEST_F(TextFile, SplitsAtASeparatorOfSeveralCharacters) {
  const std::string tail = "#_#\"a\nb\"#_#c#d#_#";
  for (std::size_t size = kChunkSize - tail.size(); size <= kChunkSize; ++size)
    EXPECT_EQ(rows_of(std::string(size, 'x') + tail, {.separator = "#_#"}).substr(size + 3), "[a\nb][c#d][]");
}

TEST_F(TextFile, SplitsFixedWidthLines) {
  EXPECT_EQ(rows_of("Mü  12\r\n\r\nab\nabcd34x", {.widths = {4, 2}}), "1[Mü][12]3[ab][]4[abcd][34][x]");
  EXPECT_EQ(rows_of("\xBD\xF0\xB6\xEE"
                    "12",
                    {.encoding = Encoding::gb18030, .widths = {4, 2}}),
            "1[金额][12]");
}

TEST_F(TextFile, ObeysOptions) {
  const ReadOptions options{parse_format("TSV").value(), parse_encoding("Latin-1").value(),
                            parse_separator("^").value()};
  EXPECT_EQ(rows_of("{}^é,x", options), "1[{}][Ã©,x]");
  EXPECT_PRED2(contains, rows_of("a,b", {.format = Format::xlsx}), "not in xlsx format");
  EXPECT_FALSE(parse_separator("\""));
  EXPECT_FALSE(parse_encoding("ebcdic"));
}

TEST_F(TextFile, ReadsEveryEncodingThatItOffers) {
  const auto read = [&](const std::string& bytes, std::string_view name) {
    return rows_of(bytes, {.encoding = parse_encoding(name).value()});
  };
  EXPECT_EQ(read("P\xB3,\x9C", "cp1250"), "1[Pł][ś]");
  EXPECT_EQ(read("\x95\x5C,\x83\x7C", "SJIS"), "1[表][ポ]");
  const std::string error = parse_encoding("").error().text;
  const auto names = parse_list(error.substr(error.find("GB18030"))).value();
  EXPECT_GT(names.size(), 30U);
  for (const std::string& name : names) EXPECT_EQ(read("a,b", name), "1[a][b]") << name;
}

TEST_F(TextFile, KeepsJsonNumbersExactAndMergesKeys) {
  EXPECT_EQ(rows_of("{\"a\":123456789012345678901234567890.10 ,\"b\":\"\\u91d1\"}\r\n\r\n"
                    R"({"c":{"x":[1]} ,"b":null,"a":-1E+999,"d":true,"e":[2]})"),
            R"(0[a][b][c][d][e]1[#123456789012345678901234567890.10][金][][][]3[#-1E+999][][{"x":[1]}][?true][[2]])");
}

TEST_F(TextFile, ReturnsAnInvalidJsonLineAsAnErrorCell) {
  for (const auto* line : {R"({"a":1)", R"({"a":1}{"a":2})", R"({"a":1,"a":2})", R"({"a":1x})", R"({"a":1,})", "5",
                           R"({"a":{})", R"({"a":[})", R"({"a":"\udc00"})"}) {
    EXPECT_EQ(rows_of(fmt::format("{{\"a\":0}}\n{}\n{{\"a\":3}}", line)), fmt::format("0[a]1[#0]2[!{}]3[#3]", line));
  }
}

TEST_F(TextFile, NamesTheCauseOfAFailure) {
  const TextCases cases = {
      {"a,b\n\"x\ny\",\"z\n1,2\n", "line 3: a quote is not closed"},
      {"a;b\n1;\"x\n2;\"y\"\n3;z\n", "line 2: a quote is not closed"},
      {"金额\nMüller\nx\xFF\n", "line 3: the text is not valid UTF-8"},
      {"M\xC3\nMüller\n", "line 1: the text is not valid UTF-8"},
      {"\xBD\xF0\xB6\xEE\n\xD5\xC5\xC8,1\n", "line 2: the text is not valid GB18030"},
      {"\xFF\xFEx\0\n\0y"sv, "line 2: the text is not valid UTF-16LE"},
      {"\xD0\xCF\x11\xE0\xA1\xB1", "damaged or incomplete"},
      {"\r\n<HTML><table>", "HTML"},
      {"[\n {\"a\":1}]", "JSON array"},
      {"{\n \"a\":1\n}", "indented JSON"},
      {"{\"a\":\n1}", "line 1: expected one complete JSON object"},
      {"\x1F\x8B\x08", "compressed"},
      {"\1\2\3\4\5", "not a text file"},
      {"PK\3\4 cut", "damaged or incomplete"},
  };
  for (const auto& [content, cause] : cases) EXPECT_PRED2(contains, rows_of(content), cause);
  EXPECT_EQ(open_reader(directory_.path()).error().code, Code::io);
}

TEST_F(TextFile, EnforcesLimits) {
  EXPECT_PRED2(contains, rows_of("a\n123456", {.row_size_max = 5}), "line 2: the row is longer than 5 bytes");
  EXPECT_PRED2(contains, rows_of("a\n\"" + std::string(kChunkSize, 'x'), {.row_size_max = 5}), "quote on line 2");
  EXPECT_PRED2(contains, rows_of(std::string(kColumnCountMax, ',')), "more than 16384 columns");
  std::string lines;
  for (int i = 0; i < 1025; ++i) lines += fmt::format("{{\"{}\":1}}\n", i);
  EXPECT_PRED2(contains, rows_of(lines), "line 1025: the file has more than 1024");
}

TEST(CsvWriter, GuardsFormulasReversibly) {
  const TextCases cases = {{"=1", "'=1"},   {" +1", "' +1"}, {"-1+1", "'-1+1"}, {"@a", "'@a"},
                           {"＝1", "'＝1"}, {"'a", "''a"},   {"-1.5", "-1.5"},  {"a=b", "a=b"}};
  for (const auto& [text, expected] : cases) {
    std::string field;
    append_csv_text(field, text);
    EXPECT_EQ(field, expected);
    EXPECT_EQ(remove_formula_guard(field), text);
  }
  std::string quoted;
  append_csv_text(quoted, "\t=\"a\"");
  EXPECT_EQ(quoted, "\"'\t=\"\"a\"\"\"");
}

}  // namespace
}  // namespace hanse::tabular
