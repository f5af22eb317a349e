// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/projects/contract_files.hpp"

#include <fmt/ranges.h>

#include <set>

#include "base/hex.hpp"
#include "base/lower_case.hpp"
#include "base/text_encoding.hpp"
#include "client/requests/contract_code.hpp"
#include "os/files.hpp"

namespace hanse::projects {
namespace {

namespace fs = std::filesystem;

bool has_extension(const fs::path& file, std::string_view extension) {
  return in_lower_case(file.extension().string()) == extension;
}

// Without usable bytecode, the artifact describes an interface.
Result<Json> read_artifact(const fs::path& file) {
  const std::string text = TRY(read_text_file(file));
  const auto abi = client::parse_contract_abi(text);
  if (!abi) return fail(abi.error(), "{}: {}", printable(file.string()), abi.error().text);
  const auto code = client::parse_contract_code(text).value_or(client::ContractCode());
  return Json{{"_format", kArtifactFormat},
              {"contractName", file.stem().string()},
              {"sourceName", printable(file.string())},
              {"abi", Json::parse(abi->json)},
              {"bytecode", to_hex0x(code.init_code)},
              {"deployedBytecode", "0x"},
              {"linkReferences", Json::object()},
              {"deployedLinkReferences", Json::object()},
              {"suite", suite_label(code.suite.value_or(Suite::standard))}};
}

Result<std::set<fs::path>> list_project_files(const fs::path& directory) {
  std::set<fs::path> files;
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator entry(directory, error), end; entry != end; entry.increment(error)) {
    const std::string name = entry->path().filename();
    if (name.starts_with('.') || name == "node_modules" || fs::exists(entry->path() / kBuildRecord, ignored))
      entry.disable_recursion_pending();
    else if (entry->is_regular_file(ignored)) files.insert(entry->path());
  }
  if (error) return fail(Code::io, "cannot read {}: {}", printable(directory.string()), error.message());
  return files;
}

Result<void> add_directory(const fs::path& directory, ContractFiles& found) {
  const auto files = TRY(list_project_files(directory));
  std::set<fs::path> source_names;
  for (const fs::path& file : files) {
    if (!is_solidity_file(file)) continue;
    found.sources.push_back(file);
    source_names.insert(file.stem());
  }
  for (const fs::path& file : files) {
    const bool is_lone_abi = has_extension(file, ".abi") && !files.contains(fs::path(file).replace_extension(".json"));
    if (source_names.contains(file.stem()) || !(is_lone_abi || has_extension(file, ".json"))) continue;
    // Projects contain other JSON files too.
    const std::string text = read_text_file(file).value_or("");
    const bool has_abi = text.contains("\"inputs\"") && (trimmed(text).starts_with('[') || text.contains("\"abi\""));
    if (!is_lone_abi && (!has_abi || file.parent_path().filename() == "build-info")) continue;
    Json artifact = TRY(read_artifact(file));
    TRY(add_artifact(found.artifacts, std::move(artifact)));
  }
  return {};
}

}  // namespace

bool is_solidity_file(const fs::path& file) { return has_extension(file, ".sol"); }

Result<void> add_artifact(Artifacts& artifacts, Json artifact) {
  const std::string name = artifact.at("contractName"), source = printable(artifact.value("sourceName", ""));
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_' || c == '$'; };
  if (name.empty() || !std::ranges::all_of(name, is_allowed) || std::isdigit(name.front()) != 0)
    return fail(Code::bad_request, "{}: name the file after its contract, such as Token.json", source);
  if (const auto other = artifacts.find(name); other != artifacts.end())
    return fail(Code::bad_request, "{} is defined in both {} and {}; rename one, or compile them separately", name,
                printable(other->second.value("sourceName", "")), source);
  artifacts.emplace(name, std::move(artifact));
  return {};
}

Result<ContractFiles> find_contract_files(const std::vector<std::string>& paths) {
  ContractFiles found;
  for (const std::string& path : paths) {
    std::error_code ignored;
    if (fs::is_directory(path, ignored)) {
      TRY(add_directory(path, found));
    } else if (is_solidity_file(path)) {
      found.sources.emplace_back(path);
    } else {
      Json artifact = TRY(read_artifact(path));
      TRY(add_artifact(found.artifacts, std::move(artifact)));
    }
  }
  if (found.sources.empty() && found.artifacts.empty())
    return fail(Code::not_found, "found no Solidity files, artifacts or ABIs in {}", fmt::join(paths, ", "));
  return found;
}

}  // namespace hanse::projects
