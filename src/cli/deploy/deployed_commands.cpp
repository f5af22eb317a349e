// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/deploy/deployed_commands.hpp"

#include <algorithm>
#include <filesystem>

#include "admin/layout/deployment_directory.hpp"
#include "apps/deploy/remote/remote_command.hpp"
#include "apps/deploy/run/organisation_directory.hpp"
#include "base/split.hpp"
#include "base/text_encoding.hpp"

namespace hanse::cli {
namespace {

using deploy::Kind;

// The processes that a command applies to if DIR names none.
enum class DeployedScope : std::uint8_t {
  named,  // none, because the command is meant for one process
  nodes,
  ledgers,  // nodes and standbys
  sites,    // nodes, standbys and their services
};

struct HostCommand {
  std::string_view path;
  DeployedScope scope;
  std::string_view output_argument = {};  // It names a directory to write to. Each process gets a subdirectory.
};

// To make another command work on a deployment, list it here and in docs/operate/deploy.md.
constexpr HostCommand kHostCommands[] = {
    {"audit acknowledge", DeployedScope::named},  {"audit search", DeployedScope::named},
    {"audit verify", DeployedScope::named},       {"backup", DeployedScope::nodes, "TO"},
    {"certificate show", DeployedScope::ledgers}, {"chain status", DeployedScope::nodes},
    {"committee show", DeployedScope::nodes},     {"doctor", DeployedScope::sites},
    {"encryption rotate", DeployedScope::named},  {"encryption status", DeployedScope::ledgers},
    {"group list", DeployedScope::nodes},         {"revocation lift", DeployedScope::named},
    {"revocation list", DeployedScope::ledgers},  {"site accept-files", DeployedScope::named},
    {"site promote", DeployedScope::named},       {"storage status", DeployedScope::nodes},
    {"storage verify", DeployedScope::nodes},
};

struct DeployedTarget {
  std::string directory, process;  // An empty process means the whole deployment.
};

const TypedValue* find_typed_value(const TypedCommand& command, std::string_view option) {
  const auto found = std::ranges::find(command.values, option, &TypedValue::option);
  return found == command.values.end() ? nullptr : &*found;
}

// A path that exists on this machine never names a process.
std::optional<DeployedTarget> find_deployed_target(const std::string& typed) {
  if (typed.empty()) return std::nullopt;
  if (is_deployment_directory(typed)) return DeployedTarget{typed, ""};
  std::filesystem::path path = typed;
  if (!path.has_filename()) path = path.parent_path();
  const std::string parent = path.has_parent_path() ? path.parent_path().string() : ".";
  if (node::path_exists(typed) || !is_deployment_directory(parent)) return std::nullopt;
  return DeployedTarget{parent, path.filename()};
}

bool is_in_scope(const deploy::Deployment& deployment, const deploy::Process& process, DeployedScope scope) {
  const deploy::Process* node = deployment.find_process(process.node);
  if (node != nullptr && node->role == deploy::Role::removed) return false;
  if (scope == DeployedScope::sites) return process.kind != Kind::signer && process.kind != Kind::exporter;
  return scope == DeployedScope::ledgers ? process.runs_groups() : process.kind == Kind::node;
}

std::string text_of_outputs(std::span<const deploy::ProcessOutput> outputs) {
  std::string text;
  for (const auto& [process, host, result] : outputs) {
    if (!result) continue;  // The verdict names it.
    text += fmt::format("{} on {}:\n", process, host);
    for (const std::string& line : split(result->output, '\n'))
      if (!line.empty()) text += fmt::format("  {}\n", printable(line));
  }
  return text;
}

Result<Answer> run_deployed(const HostCommand& known, const DeployedTarget& target, const TypedCommand& command,
                            const std::vector<std::string>& words) {
  auto deployment = TRY(deploy::load_deployment(target.directory));
  const bool is_named = !target.process.empty();
  if (is_named && deployment.find_process(target.process) == nullptr)
    return fail(Code::not_found, "{} has no process \"{}\"", deployment.file, target.process);
  const TypedValue* output = find_typed_value(command, known.output_argument);
  if (output != nullptr && !words[output->index].starts_with('/'))
    return fail(Code::bad_request, "{} is a directory on the hosts, so it must be an absolute path", output->option);
  std::vector<deploy::CommandRequest> requests;
  for (const deploy::Process& process : deployment.processes) {
    if (is_named ? process.name != target.process : !is_in_scope(deployment, process, known.scope)) continue;
    requests.push_back({process.name, words, find_typed_value(command, "DIR")->index, ""});
    if (output == nullptr) continue;
    std::string& path = requests.back().arguments[output->index];
    while (path.size() > 1 && path.ends_with('/')) path.pop_back();
    if (!is_named) path += "/" + process.name;
    requests.back().output_directory = path;
  }
  const auto outputs = TRY(deploy::run_on_hosts(std::move(deployment), requests));
  for (const deploy::ProcessOutput& one : outputs)
    for (const std::string& line : split(one.result ? one.result->errors : "", '\n'))
      if (!line.empty()) print_notice(fmt::format("{}: {}", one.process, line));
  return Answer{text_of_outputs(outputs), deploy::json_of(outputs), kDone, deploy::verdict_of(outputs)};
}

}  // namespace

Action action_on_hosts(const TypedCommand& command, const std::vector<std::string>& words) {
  const auto* known = std::ranges::find(kHostCommands, command.path, &HostCommand::path);
  const TypedValue* directory = find_typed_value(command, "DIR");
  if (known == std::end(kHostCommands) || directory == nullptr) return {};
  const auto target = find_deployed_target(words[directory->index]);
  if (!target || (target->process.empty() && known->scope == DeployedScope::named)) return {};
  return [=](Format) { return run_deployed(*known, *target, command, words); };
}

Result<std::unique_ptr<deploy::RpcRelay>> relay_to_hosts(const TypedCommand& command, std::vector<std::string>& words) {
  const TypedValue* directory = find_typed_value(command, "DIR");
  if (!command.path.starts_with("proposal ") || find_typed_value(command, "--rpc") != nullptr || directory == nullptr ||
      !is_deployment_directory(words[directory->index]))
    return nullptr;
  const TypedValue* group = find_typed_value(command, "--group");
  auto deployment = TRY(deploy::load_deployment(words[directory->index]));
  const std::string id = group != nullptr ? words[group->index].substr(group->offset) : "";
  auto relay = TRY(deploy::RpcRelay::start(std::move(deployment), id));
  constexpr std::ptrdiff_t kPathWordCount = 2;
  words.insert(words.begin() + kPathWordCount, "--rpc=" + relay->url());
  if (group == nullptr) words.insert(words.begin() + kPathWordCount, "--group=" + relay->group());
  return relay;
}

}  // namespace hanse::cli
