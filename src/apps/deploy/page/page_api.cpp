// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/page/page_api.hpp"

#include <algorithm>

#include "apps/deploy/check/check.hpp"
#include "apps/deploy/logs/logs.hpp"
#include "apps/deploy/page/file_editor.hpp"
#include "apps/deploy/page/topology.hpp"
#include "apps/deploy/run/report_json.hpp"
#include "codec/verdict_json.hpp"
#include "server/console/json.hpp"

namespace hanse::deploy::page {
namespace {

using console::Json;

constexpr std::size_t kEditCountMax = 5'000;

std::string text_argument(const Json& arguments, const char* name) { return arguments.value(name, std::string()); }

std::optional<std::string> optional_argument(const Json& arguments, const char* name) {
  if (!arguments.contains(name) || arguments.at(name).is_null()) return std::nullopt;
  return text_argument(arguments, name);
}

Result<Draft> read_draft(const Json& arguments) {
  Draft draft{.text = optional_argument(arguments, "text")};
  for (const Json& edit : arguments.value("edits", Json::array()))
    draft.edits.push_back(
        {text_argument(edit, "section"), text_argument(edit, "key"), optional_argument(edit, "value")});
  if (draft.edits.size() > kEditCountMax) return fail(Code::too_large, "at most {} edits are allowed", kEditCountMax);
  return draft;
}

Result<ApplyOptions> read_apply_options(const Json& arguments) {
  const auto* goal = std::ranges::find(kGoalNames, text_argument(arguments, "goal"));
  if (goal == kGoalNames.end()) return fail(Code::bad_request, "goal must be apply, upgrade or rollback");
  Risks accepted;
  for (const std::string& name : arguments.value("accept", std::vector<std::string>()))
    if (!accepted.add(name)) return fail(Code::bad_request, "accept must list the names of risks");
  return ApplyOptions{.goal = static_cast<Goal>(goal - kGoalNames.begin()),
                      .accepted = accepted,
                      .expected_plan = text_argument(arguments, "plan")};
}

Result<std::string> call_status(const Deployment& deployment, const Json& arguments) {
  const auto status = TRY(deployment_status(deployment, arguments.value("verify", false)));
  JsonWriter json;
  write_verdict(json.begin_object().key("status").raw(json_of(status)), status.verdict());
  return json.key("topology").raw(json_of(make_topology(deployment, status))).end_object().take();
}

Result<std::string> call_check(const Deployment& deployment) {
  const auto report = TRY(check_deployment(deployment));
  JsonWriter json;
  return write_verdict(json.begin_object().key("report").raw(json_of(report)), report.verdict()).end_object().take();
}

Result<std::string> call_plan(const LoadedFile& file, const Json& arguments) {
  const auto options = TRY(read_apply_options(arguments));
  const auto plan = TRY(plan_deployment(file.deployment, options));
  JsonWriter json;
  return json.begin_object().key("revision").text(file.revision).key("plan").raw(json_of(plan)).end_object().take();
}

// The file's revision is compared too, because a plan for bare hosts cannot contain their configuration yet.
Result<std::string> call_apply(LoadedFile file, const Json& arguments, ApplyJob& job) {
  auto options = TRY(read_apply_options(arguments));
  if (options.expected_plan.empty()) return fail(Code::bad_request, "plan must be the ID of a reviewed plan");
  if (text_argument(arguments, "revision") != file.revision)
    return fail(Code::in_use, "the file has changed since this plan was made; review the new plan");
  TRY(job.start(std::move(file.deployment), std::move(options)));
  return job.to_json();
}

Result<std::string> call_logs(const Deployment& deployment, const Json& arguments) {
  LogQuery query{.processes = arguments.value("processes", std::vector<std::string>()),
                 .level = text_argument(arguments, "level"),
                 .since = text_argument(arguments, "since"),
                 .until = text_argument(arguments, "until"),
                 .text = text_argument(arguments, "text")};
  query.lines = arguments.value("lines", query.lines);
  return json_of(TRY(search_logs(deployment, query)));
}

Result<std::string> call_with_deployment(std::string_view method, const std::string& path, const Json& arguments,
                                         ApplyJob& job) {
  auto file = TRY(load_with_revision(path));
  if (method == "status") return call_status(file.deployment, arguments);
  if (method == "plan") return call_plan(file, arguments);
  if (method == "logs") return call_logs(file.deployment, arguments);
  if (method == "check") return call_check(file.deployment);
  return call_apply(std::move(file), arguments, job);
}

}  // namespace

bool PageApi::contacts_hosts(std::string_view method) {
  return method == "status" || method == "plan" || method == "logs" || method == "check";
}

Result<std::string> PageApi::call(std::string_view method, std::string_view body) {
  const auto arguments = TRY(console::parse_json(body));
  try {
    if (contacts_hosts(method) || method == "apply") return call_with_deployment(method, file_, arguments, job_);
    if (method == "run") return job_.to_json();
    if (method != "preview" && method != "save") return fail(Code::unknown_method, "unknown method");
    const auto draft = TRY(read_draft(arguments));
    if (method == "preview") return json_of(TRY(preview_draft(file_, draft)));
    const std::lock_guard lock(save_mutex_);
    TRY(save_draft(file_, text_argument(arguments, "revision"), draft));
    return json_of(TRY(preview_draft(file_, {})));
  } catch (const Json::exception& error) {
    return fail(Code::bad_request, "invalid arguments: {}", error.what());
  }
}

}  // namespace hanse::deploy::page
