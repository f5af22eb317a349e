// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/console/tasks/task.hpp"

#include <algorithm>

#include "base/split.hpp"
#include "base/text_encoding.hpp"

namespace hanse::console {
namespace {

constexpr std::size_t kValueSizeMax = 1'000, kValueCountMax = 100, kUploadSizeMax = 4u << 20;

bool is_digit(char c) { return c >= '0' && c <= '9'; }

bool is_word_character(char c) { return is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

bool is_word(std::string_view value, std::string_view punctuation) {
  return !value.empty() && is_word_character(value.front()) &&
         std::ranges::all_of(value, [&](char c) { return is_word_character(c) || punctuation.contains(c); });
}

// Leading zeros are rejected because the CLI may read such a number as octal.
bool is_number(std::string_view value) {
  return value == "0" || (!value.empty() && value.front() != '0' && std::ranges::all_of(value, is_digit));
}

bool is_numbered(std::string_view value, std::string_view prefix) {
  return value.starts_with(prefix) && is_number(value.substr(prefix.size()));
}

Result<void> check_value(const TaskParameter& parameter, const std::string& value) {
  const auto require = [&](bool is_valid, std::string_view rule) -> Result<void> {
    if (is_valid) return {};
    return fail(Code::bad_request, "{}: {}", parameter.name, rule);
  };
  TRY(require(value.size() <= kValueSizeMax, fmt::format("must be at most {} bytes", kValueSizeMax)));
  switch (parameter.type) {
    case ParameterType::name:
      return require(is_word(value, ".-"), "use only letters, digits and _.- and start with a letter or digit");
    case ParameterType::text:
      return require(is_word(value, ".- :=,'()*"),
                     "use only letters, digits, spaces and _.-:=,'()* and start with a letter or digit");
    case ParameterType::node:
      return require(is_numbered(value, "node"), "must be the name of a local node, such as node1");
    case ParameterType::service:
      return require(is_numbered(value, "rpc") || is_numbered(value, "gateway") || is_numbered(value, "executor"),
                     "must be the name of a service, such as rpc1, gateway1 or executor1");
    case ParameterType::number:
      return require(is_number(value), "must be a whole number without leading zeros");
    case ParameterType::choice:
      return require(std::ranges::count(split(parameter.detail, ' '), value) > 0,
                     fmt::format("must be one of: {}", parameter.detail));
    case ParameterType::flag:
      return require(value == "true" || value == "false", "must be true or false");
    case ParameterType::upload:
      return require(false, "must be uploaded in `file`");
    case ParameterType::ca_password:
      break;
  }
  return require(false, "must be passed outside `values`");
}

Result<const TaskParameter*> find_parameter(const Task& task, const std::string& name) {
  const auto found = std::ranges::find(task.parameters, name, &TaskParameter::name);
  if (found != task.parameters.end()) return &*found;
  return fail(Code::bad_request, "{} has no parameter {}", task.name, printable(name.substr(0, 64)));
}

Result<void> check_request(const Task& task, const TaskRequest& request) {
  for (const auto& [name, values] : request.values) {
    const TaskParameter* const parameter = TRY(find_parameter(task, name));
    if (values.size() > (parameter->is_list ? kValueCountMax : 1))
      return fail(Code::bad_request, "{}: too many values", name);
    for (const std::string& value : values) TRY(check_value(*parameter, value));
  }
  for (const auto& [name, content] : request.uploads) {
    const TaskParameter* const parameter = TRY(find_parameter(task, name));
    if (parameter->type != ParameterType::upload) return fail(Code::bad_request, "{} is not a file", name);
    if (content.size() > kUploadSizeMax) return fail(Code::bad_request, "{}: the file exceeds 4 MiB", name);
  }
  return {};
}

std::string first_value(const TaskRequest& request, std::string_view name) {
  const auto found = request.values.find(std::string(name));
  return found == request.values.end() || found->second.empty() ? "" : found->second.front();
}

// Returns what replaces {} in the parameter's pattern, once for each argument.
std::vector<std::string> values_of(const TaskParameter& parameter, const TaskRequest& request) {
  const std::string name(parameter.name);
  if (request.uploads.contains(name)) return {std::string(parameter.detail)};
  const std::string first = first_value(request, name);
  if (first.empty() || (parameter.type == ParameterType::flag && first == "false")) return {};
  return request.values.at(name);
}

std::string placeholder_for(const TaskParameter& parameter) {
  if (parameter.type == ParameterType::upload) return std::string(parameter.detail);
  std::string name(parameter.name);
  for (char& c : name)
    if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
  return name;
}

// Makes a single pass, so that placeholders inside a replacement are not expanded.
std::string expand(std::string_view pattern, std::string_view value, const Task& task, const TaskContext& context) {
  std::string directory = context.organisation_directory;
  if (directory.empty()) directory = task.access == TaskAccess::any_admin ? context.node_directory : "DIR";
  const std::map<std::string_view, std::string_view> replacements{{"{}", value},
                                                                  {"$DIR", directory},
                                                                  {"$NODE", context.node_directory},
                                                                  {"$SITE", context.site_directory},
                                                                  {"$BACKUP", context.backup_directory}};
  std::string expanded;
  while (!pattern.empty()) {
    const auto found =
        std::ranges::find_if(replacements, [&](const auto& entry) { return pattern.starts_with(entry.first); });
    const bool is_literal = found == replacements.end();
    expanded += is_literal ? pattern.substr(0, 1) : found->second;
    pattern.remove_prefix(is_literal ? 1 : found->first.size());
  }
  return expanded;
}

// A job is killed when this process stops, which would leave such a command half done.
Result<void> check_keeps_node_running(const Task& task, const TaskRequest& request, const TaskContext& context) {
  if (task.name == "node-remove" && first_value(request, "group").empty()) {
    const std::string node = first_value(request, "node");  // The CLI accepts "3" for "node3".
    if (context.site_directory.ends_with("/" + node) || context.site_directory.ends_with("/node" + node))
      return fail(Code::not_supported,
                  "removing this node would stop this console; use another node's console or the CLI");
  }
  if (task.name == "site-add-executor" && !context.has_executors)
    return fail(Code::not_supported, "adding the first executor restarts this node and its console; use the CLI");
  return {};
}

}  // namespace

Result<const Task*> find_task(std::string_view name) {
  for (const Task& task : all_tasks())
    if (task.name == name) return &task;
  return fail(Code::not_found, "unknown task {}; the `tasks` method lists them", name);
}

Result<std::vector<std::string>> preview_task(const Task& task, const TaskRequest& request,
                                              const TaskContext& context) {
  TRY(check_request(task, request));
  std::vector<std::string> arguments = split(task.command, ' ');
  for (std::string& argument : arguments) argument = expand(argument, "", task, context);
  for (const TaskParameter& parameter : task.parameters) {
    if (parameter.pattern.empty()) continue;
    std::vector<std::string> values = values_of(parameter, request);
    if (values.empty() && parameter.is_required) values.push_back(placeholder_for(parameter));
    for (const std::string& value : values) arguments.push_back(expand(parameter.pattern, value, task, context));
  }
  return arguments;
}

Result<TaskPlan> plan_task(const Task& task, const TaskRequest& request, const TaskContext& context) {
  if (task.access == TaskAccess::organisation && context.organisation_directory.empty())
    return fail(Code::refused,
                "{} is not enabled; set [console] organisation in config.ini and restart the node, or use the CLI",
                task.name);
  TaskPlan plan;
  plan.arguments = TRY(preview_task(task, request, context));
  plan.files = task.fixed_files;
  for (const TaskParameter& parameter : task.parameters) {
    if (parameter.is_required && values_of(parameter, request).empty())
      return fail(Code::bad_request, "{} is required", parameter.name);
    if (const auto upload = request.uploads.find(std::string(parameter.name)); upload != request.uploads.end())
      plan.files.emplace(parameter.detail, upload->second);
    if (parameter.type != ParameterType::ca_password) continue;
    // An empty password is passed too, so that the command never prompts on the node's terminal.
    plan.arguments.emplace_back("--password-file=/dev/stdin");
    plan.input = request.password + "\n";
  }
  TRY(check_keeps_node_running(task, request, context));
  if (!request.is_confirmed && task.risk == TaskRisk::dangerous)
    return fail(Code::bad_request, "{} requires confirmation; pass confirm=true", task.name);
  const std::string subject = task.parameters.empty() ? "" : first_value(request, task.parameters.front().name);
  for (const std::string_view result : task.results) plan.results.push_back(expand(result, subject, task, context));
  return plan;
}

}  // namespace hanse::console
