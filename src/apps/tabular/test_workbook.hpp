// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds workbooks around arbitrary sheet XML, for tests and the fuzzer.
#pragma once

#include <zlib.h>

#include <fstream>
#include <map>

#include "apps/tabular/xlsx_writer.hpp"
#include "base/check.hpp"

namespace hanse::tabular {

using ZipEntries = std::map<std::string, std::string>;

// Style 1 is a date format, and shared string 0 is "shared".
inline ZipEntries make_test_workbook(std::string_view sheet) {
  const auto relation = [](std::string_view type, std::string_view target) {
    return fmt::format(R"(<Relationships><Relationship Id="rId1" Target="{}" Type="{}/{}"/></Relationships>)", target,
                       "http://schemas.openxmlformats.org/officeDocument/2006/relationships", type);
  };
  return {
      {"[Content_Types].xml", "<Types/>"},
      {"_rels/.rels", relation("officeDocument", "xl/workbook.xml")},
      {"xl/_rels/workbook.xml.rels", relation("worksheet", "worksheets/sheet1.xml")},
      {"xl/workbook.xml",
       R"(<workbook xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><bookViews>)"
       R"(</bookViews><sheets><sheet name="Data" sheetId="1" r:id="rId1"/></sheets></workbook>)"},
      {"xl/styles.xml", R"(<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>)"},
      {"xl/sharedStrings.xml", "<sst><si><t>shared</t></si></sst>"},
      {"xl/worksheets/sheet1.xml", fmt::format("<worksheet>{}</worksheet>", sheet)},
  };
}

inline void save_zip(const std::string& path, const ZipEntries& entries) {
  const auto little_endian = [](std::uint64_t value, std::size_t size) {
    return std::string(std::string_view(reinterpret_cast<const char*>(&value), size));
  };
  std::string files;
  std::string directory;
  for (const auto& [name, content] : entries) {
    const auto* bytes = reinterpret_cast<const Bytef*>(content.data());
    uLongf size = compressBound(content.size());
    std::string packed(size, '\0');
    CHECK(compress2(reinterpret_cast<Bytef*>(packed.data()), &size, bytes, content.size(), 1) == Z_OK);
    packed = packed.substr(2, size - 6);  // ZIP omits zlib's header and checksum.
    const std::string header = little_endian(20, 4) + little_endian(Z_DEFLATED, 2) + little_endian(0x21 << 16, 4) +
                               little_endian(crc32_z(0, bytes, content.size()), 4) + little_endian(packed.size(), 4) +
                               little_endian(content.size(), 4) + little_endian(name.size(), 4);
    directory += fmt::format("PK\1\2{}{}{}{}{}", little_endian(20, 2), header, std::string(10, '\0'),
                             little_endian(files.size(), 4), name);
    files += fmt::format("PK\3\4{}{}{}", header, name, packed);
  }
  const std::string count = little_endian(entries.size(), 2);
  std::ofstream(path, std::ios::binary) << files << directory << "PK\5\6" << little_endian(0, 4) << count << count
                                        << little_endian(directory.size(), 4) << little_endian(files.size(), 6);
}

}  // namespace hanse::tabular
