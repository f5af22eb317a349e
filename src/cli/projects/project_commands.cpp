// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/projects/project_commands.hpp"

#include <fmt/ranges.h>

#include "client/projects/artifact_directory.hpp"
#include "client/projects/scaffold.hpp"
#include "codec/json_writer.hpp"

namespace hanse::cli {
namespace {

Answer render_templates(const std::vector<projects::ProjectTemplate>& templates) {
  std::string text;
  JsonWriter json;
  json.begin_object().key("templates").begin_array();
  for (const projects::ProjectTemplate& one : templates) {
    text += fmt::format("{:14}{}\n", one.name, one.summary);
    json.begin_object().key("name").text(one.name).key("summary").text(one.summary).end_object();
  }
  return {text + "\nTo create a project: hanse new DIR --template NAME", json.end_array().end_object().take()};
}

Result<Answer> run_new_project(const projects::ProjectRequest& request) {
  if (request.directory.empty()) return render_with(render_templates, projects::list_templates());
  const auto used = TRY(projects::create_project(request));
  JsonWriter json;
  json.begin_object().key("directory").text(request.directory).key("template").text(used.name);
  json.key("start").text(used.start).key("test").text(used.test).end_object();
  return Answer{fmt::format("created {} from the {} template. In that directory:\n  to start  {}\n  to test   {}",
                            request.directory, used.name, used.start, used.test),
                json.take()};
}

Result<Answer> run_compile(const projects::BuildRequest& request) {
  const auto report = TRY(projects::build_artifacts(request));
  print_notice(report.warnings);
  JsonWriter json;
  json.begin_object().key("directory").text(request.directory).key("was_up_to_date").boolean(report.was_up_to_date);
  json.key("warnings").text(report.warnings).key("contracts").begin_array();
  for (const std::string& name : report.contracts) json.text(name);
  const std::string names =
      report.contracts.empty() ? "no contracts" : fmt::to_string(fmt::join(report.contracts, ", "));
  return Answer{report.was_up_to_date ? fmt::format("up to date in {}: {}", request.directory, names)
                                      : fmt::format("compiled to {}: {}", request.directory, names),
                json.end_array().end_object().take()};
}

Result<Answer> run_copy_library(const std::string& directory) {
  TRY(projects::copy_contract_library(directory));
  return Answer{"wrote the package @hanse/contracts to " + directory,
                JsonWriter().begin_object().key("directory").text(directory).end_object().take()};
}

}  // namespace

void add_new_project(Commands& commands) {
  const auto request = std::make_shared<projects::ProjectRequest>();
  Command& command =
      commands.add(commands.root(), "new", "create an application project from a template",
                   "hanse new orders --template java", [request](Format) { return run_new_project(*request); });
  const Option* directory =
      command.add_option("DIR", request->directory, "directory to create; omit it to list the templates");
  command.add_option("--template", request->template_name, "template to use")->capture_default_str()->needs(directory);
  command
      .add_option("--contracts", request->contracts,
                  "Solidity files, artifacts, ABIs or directories to use instead of the sample contract")
      ->type_name("PATH")
      ->needs(directory);
}

void add_compiler_options(Command& command, projects::CompilerOptions& options) {
  command.add_option("--solc", options.solc,
                     "path to a Solidity compiler, or a version that Foundry or Hardhat has installed (default: the "
                     "bundled compiler)");
  command
      .add_option("--optimizer-runs", options.optimizer_runs,
                  "expected number of calls to optimise for; 0 disables the optimiser")
      ->capture_default_str();
  command.add_flag("--via-ir", options.via_ir, "compile through Yul, which avoids most \"stack too deep\" errors");
  command.add_option("--evm-version", options.evm_version, "EVM version to compile for (default: cancun)");
  command.add_option("--remap", options.remappings, "import remapping, in addition to remappings.txt; repeatable")
      ->type_name("PREFIX=TARGET")
      ->allow_extra_args(false);
  command.add_option("--link", options.libraries, "address of a deployed Solidity library; repeatable")
      ->type_name("FILE:LIBRARY=ADDRESS")
      ->allow_extra_args(false);
}

void add_contract_compile(Commands& commands, Command& contract) {
  const auto request = std::make_shared<projects::BuildRequest>();
  Command& command = commands.add(contract, "compile", "compile Solidity contracts to artifacts",
                                  "hanse contract compile contracts --sm --out artifacts/sm",
                                  [request](Format) { return run_compile(*request); });
  command.add_option("PATH", request->paths, "Solidity files, artifacts, ABIs or directories (default: contracts)");
  command.add_option("--out", request->directory, "directory for the artifacts")->capture_default_str();
  command.add_flag_callback("--sm", [request] { request->suite = Suite::sm; }, "compile for an SM group");
  add_compiler_options(command, request->compiler);
}

void add_contract_library(Commands& commands, Command& contract) {
  const auto directory = std::make_shared<std::string>();
  commands
      .add(contract, "library", "copy the contract library into a Foundry or Hardhat project",
           "hanse contract library lib/hanse-contracts", [directory](Format) { return run_copy_library(*directory); })
      .add_option("DIR", *directory, "directory to create")
      ->required();
}

}  // namespace hanse::cli
