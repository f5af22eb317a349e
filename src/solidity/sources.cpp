// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "solidity/sources.hpp"

#include <climits>
#include <deque>
#include <ranges>

#include "base/text_encoding.hpp"
#include "os/files.hpp"
#include "os/own_program.hpp"

namespace hanse::solidity {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kSourceBytesMax = 32u << 20, kSourceCountMax = 10'000;

struct PendingSource {
  std::string name;
  Source source;
};

bool is_file(const fs::path& path) {
  std::error_code absent;
  return fs::is_regular_file(path, absent);
}

fs::path find_dependency(const fs::path& root, const fs::path& importer, const std::string& name) {
  std::vector<fs::path> directories{root, root / "lib"};
  for (const fs::path& start : {root, importer.parent_path()})
    for (fs::path directory = start; directory.has_relative_path(); directory = directory.parent_path())
      directories.push_back(directory / "node_modules");
  directories.push_back(bundled_packages());
  for (const fs::path& directory : directories)
    if (is_file(directory / name)) return (directory / name).lexically_normal();
  return {};
}

PendingSource locate_import(const fs::path& root, const PendingSource& importer, const std::string& path,
                            const std::vector<Remapping>& remappings) {
  const std::string written = source_unit_name(importer.name, path);
  const std::string name = remap(remappings, importer.name, written);
  if (!is_relative_import(path) || name != written)
    return {name, {.file = find_dependency(root, importer.source.file, name), .is_dependency = true}};
  const fs::path file = (importer.source.file.parent_path() / path).lexically_normal();
  return {name, {.file = file, .is_dependency = importer.source.is_dependency}};
}

Result<std::string> read_source(const fs::path& file) {
  std::string text = TRY(read_text_file(file));
  if (is_utf8(text)) return text;
  return fail(Code::bad_encoding, "{} is not valid UTF-8; if it uses GBK or another code page, save it as UTF-8",
              printable(file.string()));
}

}  // namespace

fs::path bundled_packages() { return bundled_directory("kit") / "packages"; }

fs::path path_below(const fs::path& directory, const fs::path& file) {
  const fs::path relative = file.lexically_relative(directory);
  return relative.empty() || *relative.begin() == ".." ? fs::path() : relative;
}

Result<std::vector<Remapping>> read_remappings(const std::vector<std::string>& more) {
  std::vector<Remapping> remappings;
  const std::string text = TRY(is_file("remappings.txt") ? read_text_file("remappings.txt") : std::string());
  for (const auto range : std::views::split(text, '\n')) {
    const std::string_view line = trimmed({range.begin(), range.end()});
    if (line.empty() || line.starts_with('#')) continue;
    const auto remapping = parse_remapping(line);
    if (!remapping) return fail(remapping.error(), "remappings.txt: {}", remapping.error().text);
    remappings.push_back(*remapping);
  }
  for (const std::string& one : more) remappings.push_back(TRY(parse_remapping(one)));
  return remappings;
}

Result<Sources> read_sources(const std::vector<fs::path>& files, const std::vector<Remapping>& remappings) {
  std::error_code error;
  const fs::path root = fs::current_path(error);
  if (error) return fail(Code::io, "cannot read the working directory: {}", error.message());
  // Dependencies wait until the project's own files have been read, so the first visit classifies a file correctly.
  std::deque<PendingSource> own, dependencies;
  for (const fs::path& given : files) {
    const fs::path file = (root / given).lexically_normal(), name = path_below(root, file);
    own.push_back({name.empty() ? file : name, {.file = file, .is_input = true}});
  }
  Sources sources;
  std::size_t bytes = 0;
  while (!own.empty() || !dependencies.empty()) {
    auto& queue = own.empty() ? dependencies : own;
    PendingSource next = std::move(queue.front());
    queue.pop_front();
    if (const auto known = sources.find(next.name); known != sources.end()) {
      if (fs::equivalent(known->second.file, next.source.file, error)) continue;
      return fail(Code::bad_request,
                  "{} refers to both {} and {}; compile from a directory that contains both, or add a remapping",
                  printable(next.name), printable(known->second.file.string()), printable(next.source.file.string()));
    }
    next.source.content = TRY(read_source(next.source.file));
    bytes += next.source.content.size();
    if (bytes > kSourceBytesMax || sources.size() == kSourceCountMax)
      return fail(Code::too_large, "the sources exceed {} files or {} MiB", kSourceCountMax, kSourceBytesMax >> 20);
    for (const std::string& path : import_paths(next.source.content)) {
      if (path.size() > PATH_MAX) continue;
      PendingSource imported = locate_import(root, next, path, remappings);
      auto& destination = imported.source.is_dependency ? dependencies : own;
      if (is_file(imported.source.file)) destination.push_back(std::move(imported));
    }
    sources.emplace(std::move(next.name), std::move(next.source));
  }
  return sources;
}

}  // namespace hanse::solidity
