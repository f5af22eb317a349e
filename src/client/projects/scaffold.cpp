// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/projects/scaffold.hpp"

#include <fmt/ranges.h>

#include <ranges>

#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "client/projects/contract_files.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"
#include "os/own_program.hpp"
#include "os/private_files.hpp"
#include "solidity/sources.hpp"

namespace hanse::projects {
namespace {

namespace fs = std::filesystem;
using solidity::path_below;

using FileTree = std::map<fs::path, std::string>;  // contents by relative path

constexpr const char* kManifest = "template.json";

fs::path template_directory() { return bundled_directory("kit") / "templates"; }

Result<FileTree> read_bundled_tree(const fs::path& directory) {
  FileTree files;
  std::error_code error;
  for (fs::recursive_directory_iterator entry(directory, error), end; entry != end; entry.increment(error))
    if (entry->is_regular_file(error))
      files[path_below(directory, entry->path())] = TRY(read_small_file(entry->path()));
  if (error) return fail(Code::io, "cannot read {}: {}; reinstall Hanse", directory.string(), error.message());
  return files;
}

// Writes in place, because the directory may be the shell's working directory.
Result<void> write_tree(const std::string& directory, const FileTree& files) {
  std::error_code error;
  for (fs::directory_iterator entry(directory, error), end; entry != end; entry.increment(error))
    if (entry->path().filename() != ".git")
      return fail(Code::io, "{} exists and is not empty; choose another directory", directory);
  if (error && error != std::errc::no_such_file_or_directory)
    return fail(Code::io, "cannot use {}: {}", directory, error.message());
  constexpr unsigned kExecutableMode = 0755;
  const SharedFiles shared;  // Containers and web servers read a project as other users.
  node::FolderWriter writer(directory, false);
  for (const auto& [name, text] : files)
    writer.file(name, text, text.starts_with("#!/") ? kExecutableMode : kPublicMode);
  if (const auto& failure = writer.error()) return std::unexpected(*failure);
  return {};
}

// Returns a name that npm, Maven, Cargo and Fabric all accept. The suffix keeps it apart from keywords and
// dependencies.
std::string package_name(const std::string& directory, char separator) {
  constexpr std::size_t kSizeMax = 40;
  std::error_code ignored;
  const fs::path path = (fs::absolute(directory, ignored) / "").lexically_normal().parent_path();
  std::string name;
  for (const char c : in_lower_case(path.filename().string()).substr(0, kSizeMax) + " ") {
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9' && !name.empty())) name += c;
    else if (!name.empty() && name.back() != separator) name += separator;
  }
  if (!name.ends_with(std::string("app") + separator)) return name + "app";
  name.pop_back();
  return name;
}

void replace_every(std::string& text, std::string_view from, const std::string& to) {
  for (std::size_t at = text.find(from); at != text.npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
}

// Returns the deepest directory that contains all of the project's own sources.
fs::path source_root(const solidity::Sources& sources) {
  fs::path root;
  for (const auto& [name, source] : sources) {
    if (source.is_dependency) continue;
    if (root.empty()) root = source.file.parent_path();
    while (path_below(root, source.file).empty()) root = root.parent_path();
  }
  return root;
}

// Own sources go to contracts/, and dependencies to lib/, where the compiler finds them by their source unit names.
Result<FileTree> copy_contracts(const std::vector<std::string>& paths) {
  const ContractFiles found = TRY(find_contract_files(paths));
  const auto remappings = TRY(solidity::read_remappings({}));
  const auto sources = TRY(solidity::read_sources(found.sources, remappings));
  const fs::path root = source_root(sources);
  FileTree files;
  for (const auto& [name, artifact] : found.artifacts) files["contracts/" + name + ".json"] = artifact.dump(2) + "\n";
  std::map<std::string, std::string> locations;
  for (const auto& [name, source] : sources) {
    if (source.is_dependency && !path_below(solidity::bundled_packages(), source.file).empty()) continue;
    const fs::path inside = (fs::path("/") / name).lexically_normal().relative_path();
    fs::path location = "contracts" / path_below(root, source.file);
    if (source.is_dependency) location = name.starts_with("lib/") && inside == name ? inside : "lib" / inside;
    files[location] = source.content;
    locations[name] = source.is_dependency ? inside : location;
  }
  // Each import whose file has moved gets its own remapping, so that no source has to be edited.
  for (const auto& [name, location] : locations)
    for (const std::string& path : solidity::import_paths(sources.at(name).content)) {
      const std::string imported = solidity::remap(remappings, name, solidity::source_unit_name(name, path));
      if (!sources.contains(imported))
        return fail(Code::not_found,
                    "cannot find {}, which {} imports; run this command in the root of its project, with the "
                    "dependencies installed",
                    printable(path), printable(name));
      const std::string written = solidity::source_unit_name(location, path);
      const std::string& target = locations.contains(imported) ? locations.at(imported) : imported;
      if (written != target) files["remappings.txt"] += solidity::Remapping{location, written, target}.text() + "\n";
    }
  return files;
}

}  // namespace

Result<std::vector<ProjectTemplate>> list_templates() try {
  std::vector<ProjectTemplate> templates;
  const FileTree files = TRY(read_bundled_tree(template_directory()));
  for (const auto& [path, text] : files) {
    if (path != *path.begin() / kManifest) continue;
    const Json manifest = Json::parse(text);
    templates.push_back({*path.begin(), manifest.at("summary"), manifest.at("start"), manifest.at("test"),
                         manifest.value("sample", std::vector<std::string>())});
  }
  return templates;
} catch (const Json::exception& error) {
  return fail(Code::corrupt, "a template in {} is damaged: {}", template_directory().string(), error.what());
}

Result<ProjectTemplate> create_project(const ProjectRequest& request) {
  const auto templates = TRY(list_templates());
  const auto chosen = std::ranges::find(templates, in_lower_case(request.template_name), &ProjectTemplate::name);
  if (chosen == templates.end())
    return fail(Code::not_found, "unknown template {}; choose one of: {}", printable(request.template_name),
                fmt::join(templates | std::views::transform(&ProjectTemplate::name), ", "));
  FileTree files = TRY(read_bundled_tree(template_directory() / chosen->name));
  files.erase(kManifest);
  for (const char separator : {'-', '_'}) {
    const std::string name = package_name(request.directory, separator);
    for (auto& [path, text] : files) replace_every(text, fmt::format("hanse{}app", separator), name);
  }
  if (!request.contracts.empty()) {
    if (chosen->sample.empty())
      return fail(Code::bad_request, "the {} template does not support --contracts", chosen->name);
    for (const std::string& sample : chosen->sample)
      std::erase_if(files, [&](const auto& file) { return !path_below(sample, file.first).empty(); });
    files.merge(TRY(copy_contracts(request.contracts)));
  }
  TRY(write_tree(request.directory, files));
  return *chosen;
}

Result<void> copy_contract_library(const std::string& directory) {
  const FileTree files = TRY(read_bundled_tree(solidity::bundled_packages() / "@hanse/contracts"));
  return write_tree(directory, files);
}

}  // namespace hanse::projects
