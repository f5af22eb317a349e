// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/tabular/zip_archive.hpp"

#include <span>

#include "apps/tabular/text_input.hpp"

namespace hanse::tabular {

ZipArchive::ZipArchive(HanseUnzip* unzip) : unzip_(unzip, tables_unzip_free) {}

Result<std::optional<ZipArchive>> ZipArchive::open(const std::string& path, const std::string& name) {
  InputFile file = TRY(InputFile::open(path, name));
  if (!TRY(file.read(0)).starts_with("PK\3\4")) return std::nullopt;
  HanseUnzip* unzip = nullptr;
  const tables_text* members = nullptr;
  std::size_t count = 0;
  TRY(check_read(tables_unzip_open(to_bridge(path), &unzip, &members, &count), name, Code::bad_encoding));
  if (unzip == nullptr) return std::nullopt;
  ZipArchive archive(unzip);
  archive.name_ = name;
  for (const tables_text member : std::span(members, count)) archive.members_.emplace_back(from_bridge(member));
  return archive;
}

Result<void> ZipArchive::extract(std::size_t index, const std::string& path) {
  const int status = tables_unzip_extract(unzip_.get(), index, to_bridge(path));
  return check_read(status, fmt::format("{}/{}", name_, members_[index]), Code::bad_encoding);
}

}  // namespace hanse::tabular
