// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The API methods that list, preview, start and poll administrative tasks.
#include <fmt/chrono.h>

#include <filesystem>

#include "base/encoding/base64.hpp"
#include "os/own_program.hpp"
#include "server/console/methods.hpp"
#include "server/console/tasks/task.hpp"

namespace hanse::console {
namespace {

std::filesystem::path without_trailing_slash(const std::filesystem::path& path) {
  return path.has_filename() ? path : path.parent_path();
}

TaskContext task_context(const node::NodeConfig& config) {
  const std::filesystem::path directory = without_trailing_slash(config.folder);
  std::error_code ignored;
  const bool is_inside_node =
      config.failover.port && std::filesystem::exists(directory.parent_path() / "config.ini", ignored);
  return {.organisation_directory = without_trailing_slash(config.console.organisation_directory),
          .node_directory = directory,
          .site_directory = is_inside_node ? directory.parent_path() : directory,
          .backup_directory = directory / fmt::format("backups/{:%Y%m%dT%H%M%SZ}", fmt::gmtime(std::time(nullptr))),
          .has_executors = config.site.executor_port.has_value()};
}

Result<TaskRequest> task_request(const Arguments& arguments) {
  TaskRequest request{.password = arguments.text("password"), .is_confirmed = arguments.flag("confirm")};
  const auto values = parse_json(arguments.has("values") ? arguments.text("values") : "{}");
  if (!values || !values->is_object()) return fail(Code::bad_request, "values: must be a JSON object");
  for (const auto& [name, given] : values->items()) {
    if (given.is_object()) return fail(Code::bad_request, "values: each member must be a single value or an array");
    // Iterating over a single JSON value yields that value.
    for (const Json& value : given)
      request.values[name].push_back(value.is_string() ? value.get<std::string>() : json_text(value));
  }
  for (const Json& upload : arguments["file"]) {
    const bool is_pair = upload.is_array() && upload.size() == 2 && upload[0].is_string() && upload[1].is_string();
    if (!is_pair) return fail(Code::bad_request, "file: must be a list of [parameter, base64]");
    std::string content = TRY(from_base64(upload[1].get_ref<const std::string&>()));
    request.uploads[upload[0].get<std::string>()] = std::move(content);
  }
  return request;
}

std::string user_of(const Visitor& visitor) { return visitor.is_owner ? "(hanse console)" : visitor.name; }

Json parameter_json(const TaskParameter& parameter) {
  constexpr std::string_view kTypes[] = {"name",   "text", "node",   "service", "number",
                                         "choice", "flag", "upload", "password"};
  return {{"name", parameter.name},
          {"type", kTypes[std::to_underlying(parameter.type)]},
          {"choices", choices_of({.choices = parameter.type == ParameterType::choice ? parameter.detail : ""})},
          {"is_required", parameter.is_required},
          {"is_list", parameter.is_list}};
}

Json job_json(const JobStatus& job) {
  const std::string_view outcome = job.error ? "failed" : "succeeded";
  std::string_view verdict = job.error ? "failed" : "passed";
  if (job.is_incomplete) verdict = "incomplete";
  return {{"id", job.id},
          {"task", job.task},
          {"user", job.user},
          {"started_ms", job.started_ms},
          {"state", job.is_running ? "running" : outcome},
          {"verdict", job.is_running ? Json() : Json(verdict)}};
}

Result<Json> list_tasks(const Call& call) {
  const node::ConsoleConfig& config = call.node.config.console;
  Json tasks = Json::array();
  for (const Task& task : all_tasks()) {
    Json parameters = Json::array();
    for (const TaskParameter& parameter : task.parameters) parameters.push_back(parameter_json(parameter));
    const bool is_allowed = task.access == TaskAccess::any_admin || !config.organisation_directory.empty();
    tasks.push_back({{"name", task.name},
                     {"is_enabled", is_allowed && !config.is_development},
                     {"is_dangerous", task.risk == TaskRisk::dangerous},
                     {"parameters", std::move(parameters)}});
  }
  return tasks;
}

Result<Json> task_command(const Call& call) {
  const Task* const task = TRY(find_task(call.arguments.text("name")));
  const auto request = TRY(task_request(call.arguments));
  const auto arguments = TRY(preview_task(*task, request, task_context(call.node.config)));
  return Json{{"arguments", arguments}};
}

Result<Json> start_task(const Call& call) {
  const node::NodeConfig& config = call.node.config;
  if (config.console.is_development)
    return fail(Code::not_supported, "`hanse dev` does not run tasks; create a chain with `hanse chain new`");
  const Task* const task = TRY(find_task(call.arguments.text("name")));
  const auto request = TRY(task_request(call.arguments));
  auto plan = TRY(plan_task(*task, request, task_context(config)));
  const std::string command = fmt::format("hanse {}", fmt::join(plan.arguments, " "));
  const auto record_outcome = [&trail = call.trail, visitor = call.visitor, command](const JobStatus& job) {
    const Json summary{{"name", job.task}, {"job", job.id}, {"command", command}};
    trail.record(visitor, {.method = "finish-task", .arguments = summary, .error = job.error}, wall_ms());
  };
  JobOptions options{.task = std::string(task->name),
                     .user = user_of(call.visitor),
                     .executable = own_executable(),
                     .directory = node::console_folder(config.folder) + "/tasks",
                     .now_ms = wall_ms(),
                     .on_finish = record_outcome};
  const std::int64_t id = TRY(call.kept.task_jobs.start(std::move(plan), std::move(options)));
  call.note.detail = fmt::format("job {}: {}", id, command);
  return Json{{"id", id}};
}

Result<Json> list_jobs(const Call& call) {
  Json jobs = Json::array();
  for (const JobStatus& job : call.kept.task_jobs.list()) jobs.push_back(job_json(job));
  return jobs;
}

Result<Json> get_job(const Call& call) {
  const auto report = TRY(call.kept.task_jobs.report(call.arguments.number_or("id", 0)));
  const Task* const task = TRY(find_task(report.status.task));
  bool is_hidden = task->prints_secret && (report.status.is_running || report.status.user != user_of(call.visitor));
  if (task->prints_secret && !is_hidden && !report.status.error)
    is_hidden = !call.kept.task_jobs.claim_output(report.status.id);
  Json job = job_json(report.status);
  job["arguments"] = report.status.arguments;
  job["error"] = report.status.error ? report.status.error->text : "";
  job["output"] = is_hidden ? Json() : Json(report.output);
  job["files"] = Json::object();
  for (const auto& [name, content] : report.files) job["files"][name] = to_base64(content);
  return job;
}

Result<Json> cancel_job(const Call& call) {
  return empty_response(call.kept.task_jobs.cancel(call.arguments.number_or("id", 0)));
}

}  // namespace

std::span<const Method> task_methods() {
  using enum Effect;
  // The audit trail records only the hash of an argument that is named "file".
  constexpr Field kName{"name"}, kValues{"values", Kind::text, false}, kFile{"file", Kind::list, false},
      kId{"id", Kind::number};
  // clang-format off: a table
  static const Method kMethods[] = {
      {"tasks", Role::admin, reads, {}, list_tasks, "list the administrative tasks and their parameters",
       "[{name:text is_enabled:flag is_dangerous:flag "
       "parameters:[{name:text type:text choices:[text] is_required:flag is_list:flag}]}]"},
      {"task-command", Role::admin, acts, {kName, kValues, kFile}, task_command,
       "validate a task's values and get its `hanse` arguments, without running it", "{arguments:[text]}"},
      {"start-task", Role::admin, changes,
       {kName, kValues, kFile, {"password", Kind::secret, false}, {"confirm", Kind::flag, false}}, start_task,
       "start a task as a background job; `values` is a JSON object, `file` is a list of [parameter, base64], and "
       "`password` unlocks the CA key", "{id:integer}"},
      {"task-jobs", Role::admin, reads, {}, list_jobs, "list the recent jobs, newest first",
       "[{id:integer task:text user:text started_ms:integer state:'running'|'succeeded'|'failed' "
       "verdict:'passed'|'failed'|'incomplete'|null}]"},
      {"task-job", Role::admin, reads, {kId}, get_job,
       "get a job's state, output and result files in base64; a new API key is returned only once, to the user who "
       "started the job",
       "{id:integer task:text user:text started_ms:integer state:'running'|'succeeded'|'failed' arguments:[text] "
       "verdict:'passed'|'failed'|'incomplete'|null error:text output:text|null files:{*:text}}"},
      {"cancel-task", Role::admin, changes, {kId}, cancel_job, "kill a running job, without undoing its changes"},
  };
  // clang-format on
  return kMethods;
}

}  // namespace hanse::console
