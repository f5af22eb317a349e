// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/projects/artifact_directory.hpp"

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "node/journal/folder_writer.hpp"
#include "os/files.hpp"
#include "os/private_files.hpp"

namespace hanse::projects {
namespace {

namespace fs = std::filesystem;

constexpr const char* kCompilerInput = "verification/input.json";

using OutputFiles = std::map<std::string, std::string>;

struct BuildRecord {
  std::string input_hash, warnings;
  std::vector<std::string> contracts;
  OutputFiles file_hashes;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(BuildRecord, input_hash, warnings, contracts, file_hashes)

std::string pretty(const Json& value) { return value.dump(2, ' ', false, Json::error_handler_t::replace) + "\n"; }

std::string text_hash(const std::string& text) { return to_hex(sha256(as_bytes(text))); }

bool has_hash(const fs::path& file, const std::string& hash) {
  const auto text = read_small_file(file);
  return text && text_hash(*text) == hash;
}

BuildRecord read_record(const fs::path& directory) try {
  return Json::parse(read_small_file(directory / kBuildRecord).value_or("")).get<BuildRecord>();
} catch (const Json::exception&) {
  return {};
}

Result<void> add_existing_artifacts(Compilation& compilation, Artifacts existing, Suite suite) {
  for (auto& [name, artifact] : existing) {
    if (artifact["suite"] != suite_label(suite) && artifact["bytecode"] != "0x") {
      compilation.warnings += fmt::format("\nWarning: {} was not compiled for the {} suite, so only its ABI is used.",
                                          artifact.value("sourceName", ""), suite_label(suite));
      artifact["bytecode"] = "0x";
    }
    artifact["suite"] = suite_label(suite);
    TRY(add_artifact(compilation.artifacts, std::move(artifact)));
  }
  return {};
}

OutputFiles files_of(const Artifacts& artifacts) {
  OutputFiles files;
  for (const auto& [name, artifact] : artifacts) {
    files[name + ".json"] = pretty(artifact);
    files[name + ".abi"] = artifact.at("abi").dump();
    if (const std::string code = artifact.at("bytecode"); code != "0x") files[name + ".bin"] = code.substr(2);
  }
  return files;
}

Result<void> replace_build(const fs::path& directory, const BuildRecord& old, BuildRecord record,
                           const OutputFiles& files) {
  std::error_code ignored;
  for (const auto& [name, text] : files) {
    record.file_hashes[name] = text_hash(text);
    const fs::path file = directory / name;
    if (!old.file_hashes.contains(name) && fs::exists(file, ignored) && !has_hash(file, record.file_hashes[name]))
      return fail(Code::io, "{} exists and was not created by this command; remove it, or choose another --out",
                  file.string());
  }
  for (const auto& [name, hash] : old.file_hashes)
    if (!files.contains(name) && !name.contains('/') && has_hash(directory / name, hash))
      fs::remove(directory / name, ignored);
  const SharedFiles shared;  // Artifacts are part of a project.
  // The record comes first, so that the next build recognises the files of an interrupted one.
  node::FolderWriter writer(directory, false);
  writer.file(kBuildRecord, pretty(record), kPublicMode);
  for (const auto& [name, text] : files) writer.file(name, text, kPublicMode);
  if (const auto& error = writer.error()) return std::unexpected(*error);
  return {};
}

}  // namespace

Result<BuildReport> build_artifacts(const BuildRequest& request) {
  const fs::path directory = request.directory;
  const ContractFiles inputs = TRY(find_contract_files(request.paths));
  const CompilationPlan plan = TRY(plan_compilation(inputs.sources, request.suite, request.compiler));
  std::error_code ignored;
  const auto compiler_time = fs::last_write_time(plan.compiler.path, ignored).time_since_epoch().count();
  BuildRecord record{.input_hash =
                         text_hash(pretty(Json::array({plan.compiler.path, plan.compiler.version, compiler_time,
                                                       suite_label(plan.suite), plan.input, inputs.artifacts})))};

  const BuildRecord old = read_record(directory);
  const auto is_intact = [&](const auto& file) { return has_hash(directory / file.first, file.second); };
  if (old.input_hash == record.input_hash && std::ranges::all_of(old.file_hashes, is_intact))
    return BuildReport{old.contracts, old.warnings, true};

  Compilation compilation = TRY(run_compilation(plan));
  TRY(add_existing_artifacts(compilation, inputs.artifacts, request.suite));
  record.warnings = trimmed(compilation.warnings);
  for (const auto& [name, artifact] : compilation.artifacts) record.contracts.push_back(name);
  OutputFiles files = files_of(compilation.artifacts);
  files[kCompilerInput] = pretty(plan.input);
  TRY(replace_build(directory, old, record, files));
  return BuildReport{record.contracts, record.warnings};
}

}  // namespace hanse::projects
