// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/reconcile/sides/file_sources.hpp"

#include <fnmatch.h>

#include <cstdlib>
#include <cstring>
#include <filesystem>

#include "apps/reconcile/statements/statement_reader.hpp"
#include "apps/tabular/zip_archive.hpp"
#include "base/text_encoding.hpp"

namespace hanse::reconcile {
namespace {

constexpr std::size_t kSourceCountMax = 10'000;
constexpr std::size_t kSheetCountMax = 256;

// Directories, and what macOS and Windows add to them.
bool is_archive_clutter(std::string_view member) {
  return member.ends_with('/') || member.starts_with("__MACOSX/") || member.ends_with(".DS_Store") ||
         member.ends_with("Thumbs.db");
}

}  // namespace

void FileSources::RemoveDirectory::operator()(const std::string* path) const {
  std::error_code ignored;
  std::filesystem::remove_all(*path, ignored);
  delete path;
}

Result<std::string> FileSources::make_temporary_path() {
  if (!directory_) {
    std::string path = temporary_directory() + "/hanse-reconcile-XXXXXX";
    if (::mkdtemp(path.data()) == nullptr) return temporary_file_error("create");
    directory_.reset(new std::string(path));
  }
  return fmt::format("{}/{}", *directory_, sources_.size());
}

Result<void> FileSources::add_sheets(FileSource source, const FileOptions& options) {
  if (sources_.size() >= kSourceCountMax)
    return fail(Code::too_large, "a run is limited to {} files and sheets", kSourceCountMax);
  std::vector<std::string> sheets = options.sheets;
  const bool wants_all = options.read.sheet == "*" || sheets == std::vector<std::string>{"*"};
  if (wants_all || !sheets.empty()) {
    source.options.sheet = "1";
    const tabular::FileInfo info = TRY(open_business_file(source.path, source.options))->info();
    if (wants_all || !tabular::is_workbook(info.format)) sheets = info.sheets;
  }
  if (sheets.size() > kSheetCountMax)
    return fail(Code::too_large, "{} has more than {} sheets; name them in [file] sheets", printable(source.name),
                kSheetCountMax);
  if (sheets.empty()) sources_.push_back(source);
  for (const std::string& sheet : sheets) {
    FileSource& added = sources_.emplace_back(source);
    added.options.sheet = sheet;
    added.name = fmt::format("{} [{}]", source.name, sheet);
    added.may_be_empty = wants_all;
  }
  return {};
}

Result<void> FileSources::add_input(const NamedFile& file, const FileOptions& options) {
  FileSource source{file.path, file.name, options.read};
  source.options.display_name = file.name;
  if (source.name.empty()) source.name = std::filesystem::path(file.path).filename();
  auto archive = TRY(tabular::ZipArchive::open(file.path, file.name.empty() ? file.path : file.name));
  if (!archive) return add_sheets(source, options);
  const std::size_t count_before = sources_.size();
  std::vector<std::string> skipped;
  for (std::size_t i = 0; i < archive->members().size(); ++i) {
    const std::string& member = archive->members()[i];
    if (is_archive_clutter(member)) continue;
    if (!options.members.empty() && ::fnmatch(options.members.c_str(), member.c_str(), FNM_CASEFOLD) != 0) {
      skipped.push_back(member);
      continue;
    }
    const std::string path = TRY(make_temporary_path());
    FileSource unpacked{path, fmt::format("{}/{}", source.name, excerpt(member, 200)), options.read};
    unpacked.options.display_name = unpacked.name;
    TRY(archive->extract(i, path));
    if (const auto reader = open_business_file(path, unpacked.options);
        !reader && reader.error().code == Code::not_supported)
      return fail(reader.error(), "{}; or set [file] members to the files to read, such as *.xml", reader.error().text);
    TRY(add_sheets(unpacked, options));
  }
  const std::string names = printable(excerpt(fmt::format("{}", fmt::join(skipped, ", ")), 400));
  if (!skipped.empty())
    notes_.push_back(fmt::format("Files in {} that [file] members leaves out: {}.", printable(source.name), names));
  if (sources_.size() > count_before) return {};
  if (skipped.empty()) return fail(Code::bad_request, "the archive {} is empty", printable(source.name));
  return fail(Code::bad_config, "[file] members matches no file in {}, which has: {}", printable(source.name), names);
}

Result<FileSources> FileSources::open(const std::vector<NamedFile>& files, const FileOptions& options) {
  FileSources sources;
  for (const NamedFile& file : files) TRY(sources.add_input(file, options));
  return sources;
}

}  // namespace hanse::reconcile
