// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/site/standby_fitness.hpp"

#include "admin/process/site_health.hpp"
#include "os/poll_until.hpp"
#include "server/process/file_comparison.hpp"

namespace hanse::admin {
namespace {

// The processes need about a second to notice that their files have been corrected.
constexpr std::chrono::milliseconds kComparisonWithin{5'000}, kComparisonPollInterval{200};

std::optional<NodeProblem> find_unfit_standby(const LocalProcess& process) {
  const ProcessHealth health = health_of({process}).front();
  for (const NodeProblem& one : health.problems)
    if (health.leads == true && one.text.starts_with(node::kUnfitStandby)) return one;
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

}  // namespace hanse::admin
