// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/projects/compilation.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cstring>
#include <ranges>

#include "base/text_encoding.hpp"
#include "os/own_program.hpp"
#include "solidity/sources.hpp"

namespace hanse::projects {
namespace {

using solidity::Compiler;

Result<Compiler> choose_compiler(const std::string& wanted, Suite suite) {
  if (wanted.contains('/')) {
    std::error_code error;
    const std::filesystem::path file = std::filesystem::canonical(wanted, error);
    if (error) return fail(Code::not_found, "--solc {}: {}", wanted, error.message());
    return Compiler{solidity::version_in(file.filename().string()), file};
  }
  const auto directories = wanted.empty() ? std::vector<std::string>() : solidity::developer_compiler_directories();
  const std::vector<Compiler> all = solidity::find_compilers(directories, suite == Suite::sm);
  if (all.empty())
    return fail(Code::not_found, "there is no compiler in {}; reinstall Hanse, or use --solc PATH",
                bundled_directory("solc").string());
  const auto found =
      wanted.empty() ? all.begin() : std::ranges::find(all, solidity::version_in(wanted), &Compiler::version);
  if (found != all.end()) return *found;
  return fail(Code::not_found, "solc {} is not installed for the {} suite (installed: {}); use --solc PATH", wanted,
              suite_label(suite), fmt::join(all | std::views::transform(&Compiler::version), ", "));
}

Result<Json> compiler_settings(const CompilerOptions& options, const Compiler& compiler) {
  Json settings{{"optimizer", {{"enabled", options.optimizer_runs > 0}, {"runs", options.optimizer_runs}}}};
  if (options.via_ir) settings["viaIR"] = true;
  if (::strverscmp(compiler.version.c_str(), "0.8.24") >= 0) settings["evmVersion"] = "cancun";
  if (!options.evm_version.empty()) settings["evmVersion"] = options.evm_version;
  for (const std::string& text : options.libraries) {
    const auto link = solidity::parse_remapping(text);  // The syntax is the same.
    if (!link || link->context.empty())
      return fail(Code::bad_config, "--link {}: expected FILE:LIBRARY=ADDRESS", printable(text));
    settings["libraries"][link->context][link->prefix] = link->target;
  }
  return settings;
}

// Messages quote source lines, which must not control the terminal.
std::string messages_in(const Json& output, std::string_view severity,
                        const std::vector<std::string>& skipped_sources = {}) {
  std::string text;
  for (const Json& one : output.value("errors", Json::array())) {
    if (one.value("severity", "") != severity) continue;
    if (std::ranges::count(skipped_sources, one.value("/sourceLocation/file"_json_pointer, std::string())) > 0)
      continue;
    const std::string message = one.value("formattedMessage", one.value("message", ""));
    for (const auto line : std::views::split(trimmed(message), '\n'))
      text += printable({line.begin(), line.end()}) + "\n";
    text += "\n";
  }
  return std::string(trimmed(text));
}

std::string advice_for(const Json& output) {
  constexpr std::string_view kSourceNotFound = "6275", kWrongVersion = "5333";
  for (const Json& one : output.value("errors", Json::array())) {
    const std::string code = one.value("errorCode", "");
    if (code == kSourceNotFound)
      return "\n\nImports are looked up in the working directory, lib, node_modules and the bundled packages in " +
             solidity::bundled_packages().string() + ". For other locations, use remappings.txt or --remap.";
    if (code == kWrongVersion) return "\n\nChoose another compiler with --solc, or change the pragma.";
  }
  return "";
}

Json make_artifact(const std::string& source, const std::string& name, const Json& contract, Suite suite) {
  const Json creation = contract.value("/evm/bytecode"_json_pointer, Json::object());
  const Json runtime = contract.value("/evm/deployedBytecode"_json_pointer, Json::object());
  return {{"_format", kArtifactFormat},
          {"contractName", name},
          {"sourceName", source},
          {"abi", contract.value("abi", Json::array())},
          {"bytecode", "0x" + creation.value("object", "")},
          {"deployedBytecode", "0x" + runtime.value("object", "")},
          {"linkReferences", creation.value("linkReferences", Json::object())},
          {"deployedLinkReferences", runtime.value("linkReferences", Json::object())},
          {"userdoc", contract.value("userdoc", Json::object())},
          {"suite", suite_label(suite)}};
}

}  // namespace

Result<CompilationPlan> plan_compilation(const std::vector<std::filesystem::path>& files, Suite suite,
                                         const CompilerOptions& options) {
  const Compiler compiler = TRY(choose_compiler(options.solc, suite));
  const auto remappings = TRY(solidity::read_remappings(options.remappings));
  const auto sources = TRY(solidity::read_sources(files, remappings));
  Json input{{"language", "Solidity"}, {"sources", Json::object()}};
  Json& settings = input["settings"];
  settings = TRY(compiler_settings(options, compiler));
  for (const solidity::Remapping& remapping : remappings) settings["remappings"].push_back(remapping.text());
  const Json outputs{"abi",
                     "userdoc",
                     "evm.methodIdentifiers",
                     "evm.bytecode.object",
                     "evm.bytecode.linkReferences",
                     "evm.deployedBytecode.object",
                     "evm.deployedBytecode.linkReferences"};
  std::vector<std::string> package_sources;
  for (const auto& [name, source] : sources) {
    const bool is_in_package = !solidity::path_below(solidity::bundled_packages(), source.file).empty() ||
                               source.file.string().contains("/node_modules/");
    if (source.is_dependency && is_in_package) package_sources.push_back(name);
    input["sources"][name]["content"] = source.content;
    if (source.is_input) settings["outputSelection"][name]["*"] = outputs;
  }
  return CompilationPlan{compiler, suite, std::move(input), std::move(package_sources)};
}

Result<Compilation> run_compilation(const CompilationPlan& plan) try {
  if (plan.input.at("sources").empty()) return Compilation();
  const solidity::CompilerLimits limits{.timeout = std::chrono::minutes(30), .output_bytes = 256u << 20};
  const Json output = TRY(solidity::run_compiler(plan.compiler, plan.input, plan.suite, limits));
  if (const std::string errors = messages_in(output, "error"); !errors.empty())
    return fail(Code::bad_request, "compilation failed\n{}{}", errors, advice_for(output));
  Compilation compilation{.warnings = messages_in(output, "warning", plan.package_sources)};
  const Json sources = output.value("contracts", Json::object());
  for (const auto& [source, contracts] : sources.items())
    for (const auto& [name, contract] : contracts.items())
      if (contract.contains("abi"))
        TRY(add_artifact(compilation.artifacts, make_artifact(source, name, contract, plan.suite)));
  return compilation;
} catch (const Json::exception& error) {
  return fail(Code::bad_encoding, "{} did not print solc's standard JSON: {}", plan.compiler.path, error.what());
}

}  // namespace hanse::projects
