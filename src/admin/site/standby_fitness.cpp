// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/site/standby_fitness.hpp"

#include <filesystem>

#include "admin/pki/command_audit.hpp"
#include "admin/process/site_health.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"

namespace hanse::admin {
namespace {

// The processes need about a second to notice that their files have been corrected.
constexpr std::chrono::milliseconds kComparisonWithin{5'000}, kComparisonPollInterval{200};

std::optional<NodeProblem> find_unfit_standby(const LocalProcess& process) {
  const ProcessHealth health = health_of({process}).front();
  for (const NodeProblem& one : health.problems)
    if (health.leads == true && one.name == "failover" && one.severity == "error") return one;
  return std::nullopt;
}

}  // namespace

Result<void> check_standby_is_fit(const LocalProcess& process) {
  if (!is_node(process.role)) return {};
  std::optional<NodeProblem> obstacle;
  const auto is_fit = [&] {
    obstacle = find_unfit_standby(process);
    return !obstacle;
  };
  poll_until(kComparisonWithin, is_fit, kComparisonPollInterval);
  if (!obstacle) return {};
  return fail(Code::refused, "nothing was changed because {}; {}", obstacle->text, obstacle->fix);
}

Result<CertificateReport> accept_access_files(const std::string& folder) {
  const auto config = TRY(node::load_node_config(folder));
  const std::string names = node::recorded_stale_access(config.folder);
  if (names.empty())
    return fail(Code::not_found, "{} has no stale access files; pass the directory that `hanse site status` names",
                folder);
  CertificateReport report{.done = {fmt::format("{} will serve with its own version of {}", config.name, names)}};
  CommandAudit audit(report);
  if (!config.rpc.access_policy_file.empty())
    TRY(audit.begin(config.folder, {.action = "site accept-files", .detail = names}));
  const std::string record = node::stale_access_file(config.folder);
  std::error_code failed;
  std::filesystem::remove(record, failed);
  if (failed) return fail(Code::io, "cannot remove {}: {}", record, failed.message());
  TRY(sync_path(config.folder));
  audit.finish();
  return report;
}

}  // namespace hanse::admin
