// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds workbooks around arbitrary sheet XML, for tests and the fuzzer.
#pragma once

#include <map>

#include "apps/tabular/bridge_status.hpp"
#include "apps/tabular/xlsx_xml.hpp"

namespace hanse::tabular {

using ZipEntries = std::map<std::string, std::string>;

// Style 1 is a date format, and shared string 0 is "shared".
inline ZipEntries make_test_workbook(std::string_view sheet) {
  const auto parts = make_workbook_parts(std::vector<std::string>{"Data"});
  ZipEntries entries(parts.begin(), parts.end());
  entries["xl/styles.xml"] = R"(<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>)";
  entries["xl/sharedStrings.xml"] = "<sst><si><t>shared</t></si></sst>";
  entries["xl/worksheets/sheet1.xml"] = fmt::format("<worksheet>{}</worksheet>", sheet);
  return entries;
}

inline void save_zip(const std::string& path, const ZipEntries& entries) {
  HanseZip* zip = nullptr;
  check_write(tables_zip_create(to_bridge(path), &zip), path).value();
  for (const auto& [name, content] : entries) {
    check_write(tables_zip_start_entry(zip, to_bridge(name)), path).value();
    check_write(tables_zip_write(zip, to_bridge(content)), path).value();
  }
  check_write(tables_zip_finish(zip), path).value();
  tables_zip_free(zip);
}

}  // namespace hanse::tabular
