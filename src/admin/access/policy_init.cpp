// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>
#include <filesystem>

#include "admin/access/policy_commands.hpp"
#include "admin/layout/deployment_directory.hpp"
#include "admin/layout/starter_policy.hpp"
#include "admin/site/site_change.hpp"
#include "base/display/name_list.hpp"
#include "node/config/paths.hpp"
#include "os/files.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

Result<void> plan_first_policy(PolicyHolder& holder, bool only_logs, PolicyPlan& plan) {
  std::string& path = holder.rpc.access_policy_file;
  if (is_deployment_directory(holder.process.folder)) {
    path = fs::path(holder.process.folder) / kDeploymentPolicyFile;
  } else if (path.empty()) {
    path = fs::path(holder.process.folder) / kPolicyFile;
    CertificateChange config;
    TRY(config.edit_config(holder.process, {{"rpc", "access_policy", kPolicyFile}}));
    plan.files.push_back(config.files().front());
    plan.summaries[holder.process.folder] = fmt::format("enabled the existing {}", kPolicyFile);
  }
  if (node::path_exists(path) && read_small_file(path) != new_node_policy()) {
    TRY(load_policy(path));
    return {};
  }
  auto starter = TRY(load_policy(path, starter_policy(only_logs)));
  // The policy is installed before the config.ini that names it.
  plan.files.insert(plan.files.begin(), {path, std::move(starter.saved), kSecretMode});
  plan.summaries[holder.process.folder] =
      fmt::format("created {} with the roles admin, app and reader, in {} mode",
                  holder.process.role == Role::node && path.ends_with(kPolicyFile) ? kPolicyFile : path,
                  only_logs ? "log" : "enforce");
  return {};
}

Result<void> plan_init(const std::string& folder, bool only_logs, PolicyHolders& holders, PolicyPlan& plan) {
  std::map<std::string, std::vector<std::string>> names_by_summary;
  for (PolicyHolder& holder : holders) {
    TRY(plan_first_policy(holder, only_logs, plan));
    const auto existing = load_policy(holder.rpc.access_policy_file);
    if (only_logs && existing && !existing->policy.only_logs)
      plan.report.next.push_back(fmt::format("--log-only does not change {}, which is ENFORCED; set `mode = log` there",
                                             holder.rpc.access_policy_file));
    const auto found = plan.summaries.find(holder.process.folder);
    names_by_summary[found != plan.summaries.end() ? found->second : "unchanged, because it already has a policy"]
        .push_back(label_of(holder.process));
  }
  for (const auto& [summary, names] : names_by_summary)
    plan.report.done.push_back(fmt::format("{}: {}", some_of(names), summary));
  const auto is_created = [](const auto& entry) { return entry.second.starts_with("created"); };
  if (std::ranges::none_of(plan.summaries, is_created)) return {};
  plan.report.next.push_back(fmt::format("give each application a key: hanse client add {} NAME --role app", folder));
  if (is_deployment_directory(folder)) return {};
  plan.report.next.push_back(
      only_logs ? fmt::format("every request is still served. Once the audit log shows no more denials, set `mode = "
                              "enforce` in {} and run: hanse client reload {}",
                              kPolicyFile, folder)
                : fmt::format("clients without a credential are NOW REJECTED, and so are existing SDK certificates "
                              "unless you add them with --certificate or set `certificates`. To only log denials, as "
                              "--log-only does, set `mode = log` in {} and run: hanse client reload {}",
                              kPolicyFile, folder));
  return {};
}

}  // namespace

Result<PolicyReport> init_policy(const std::string& folder, bool only_logs) {
  return run_policy_change({folder, "init"}, std::bind_front(plan_init, folder, only_logs));
}

}  // namespace hanse::admin
