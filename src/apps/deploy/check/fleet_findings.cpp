// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <algorithm>

#include "admin/doctor/thresholds.hpp"
#include "apps/deploy/check/survey.hpp"
#include "apps/deploy/plan/availability.hpp"

namespace hanse::deploy {
namespace {

constexpr std::int64_t kClockErrorMs = std::chrono::milliseconds(admin::kClockTolerance).count();
constexpr std::int64_t kClockWarningMs = 1'000;
constexpr const char* kClockFix = "correct the clock and keep it synchronised (chrony, systemd-timesyncd)";
constexpr const char* kQuorumFix =
    "add sealers or spread them across more hosts or zones: PBFT needs more than two thirds of the weight to stay up, "
    "and Raft more than half";

// Returns by how much two clocks differ at least.
std::int64_t certain_difference_ms(const ClockOffset& a, const ClockOffset& b) {
  return std::abs(a.ahead_ms - b.ahead_ms) - a.uncertainty_ms - b.uncertainty_ms;
}

std::string describe_difference(const ClockOffset& clock, const ClockOffset& reference) {
  const std::int64_t ahead_ms = clock.ahead_ms - reference.ahead_ms;
  return fmt::format("{:.1f} s {}", static_cast<double>(std::abs(ahead_ms)) / 1000,
                     ahead_ms > 0 ? "ahead of" : "behind");
}

// Returns the host that is closest to all other clocks, including the operator's, which settles a tie between two.
std::string reference_host(const std::map<std::string, ClockOffset>& clocks) {
  const auto distance = [&](const auto& entry) {
    std::int64_t sum_ms = std::abs(entry.second.ahead_ms);
    for (const auto& [name, other] : clocks) sum_ms += std::abs(entry.second.ahead_ms - other.ahead_ms);
    return sum_ms;
  };
  return std::ranges::min_element(clocks, {}, distance)->first;
}

// Returns the failures that would stall the groups of a new chain. A founder whose request is missing counts as one.
std::vector<std::string> predict_stalls(const Deployment& deployment, const LocalState& local) {
  Weight total = 0, heaviest = 1;
  for (const std::string& founder : deployment.founders)
    total += local.requests.contains(founder) ? local.requests.at(founder).size() : 1;
  std::map<std::string, Weight> domains;
  for (const Process& process : deployment.processes) {
    if (process.kind != Kind::node || process.role != Role::sealer) continue;
    const Host& host = *deployment.find_host(process.host);
    domains[host.zone.empty() ? "host " + host.name : "zone " + host.zone] += process.weight;
    total += process.weight;
    heaviest = std::max(heaviest, process.weight);
  }
  if (total == 0) return {};
  const Weight spare = total - quorum_weight(deployment.chain.consensus.kind, total);
  std::vector<std::string> stalls;
  for (const admin::GroupPlan& group : deployment.chain.groups) {
    if (heaviest > spare) stalls.push_back(fmt::format("{} stalls if a single sealer fails", group.id));
    for (const auto& [domain, weight] : domains)
      if (heaviest <= spare && weight > spare) stalls.push_back(fmt::format("{} stalls if {} fails", group.id, domain));
  }
  return stalls;
}

std::string summary_of(const HostSurvey& survey) {
  const HostFacts& facts = *survey.facts;
  constexpr double kGiB = 1 << 30;
  std::string text =
      fmt::format("{}, {}, {} cores, {:.1f} GiB of memory", facts.system.empty() ? "Linux" : facts.system,
                  survey.login.machine, facts.cores, static_cast<double>(facts.memory_bytes) / kGiB);
  for (const DiskFacts& disk : facts.disks) {
    text += fmt::format(", {:.1f} GiB free", static_cast<double>(disk.free_bytes) / kGiB);
    if (disk.error.empty()) text += fmt::format(", fsync {:.1f} ms", static_cast<double>(disk.sync_us) / 1000);
  }
  if (survey.clock) text += fmt::format(", clock {:+} ms", survey.clock->ahead_ms);
  return text;
}

}  // namespace

CheckFindings clock_findings(const Surveys& surveys) {
  std::map<std::string, ClockOffset> clocks;
  for (const auto& [host, survey] : surveys)
    if (survey.clock) clocks[host] = *survey.clock;
  if (clocks.empty()) return {};
  const std::string reference = reference_host(clocks);
  const ClockOffset& base = clocks.at(reference);
  CheckFindings findings;
  for (const auto& [host, clock] : clocks)
    if (const std::int64_t difference_ms = certain_difference_ms(clock, base); difference_ms >= kClockWarningMs)
      findings.push_back({difference_ms >= kClockErrorMs, host, "clock",
                          fmt::format("the clock is {} that of {}", describe_difference(clock, base), reference),
                          kClockFix});
  if (certain_difference_ms({}, base) >= kClockErrorMs)
    findings.push_back(
        {true, "", "clock",
         fmt::format(
             "the clock of this machine, which sets the timestamps of certificates and the genesis, is {} that of {}",
             describe_difference({}, base), reference),
         "correct whichever clock is wrong, and keep it synchronised (chrony, systemd-timesyncd)"});
  return findings;
}

CheckFindings quorum_findings(const Deployment& deployment, const LocalState& local, const Observations& hosts) {
  const PlanOptions options;
  const Context context{deployment, local, hosts, options};
  const auto is_reported = [&](const admin::GroupPlan& group) { return context.view_of(group.id).has_value(); };
  Plan plan;
  if (std::ranges::any_of(deployment.chain.groups, is_reported)) note_single_points_of_failure(context, plan);
  else if (deployment.invitation.empty()) plan.notes = predict_stalls(deployment, local);
  CheckFindings findings;
  for (const std::string& note : plan.notes) findings.push_back({false, "", "quorum", note, kQuorumFix});
  return findings;
}

CheckReport make_check_report(const Deployment& deployment, const LocalState& local, const Surveys& surveys,
                              const Observations& hosts) {
  CheckFindings all;
  for (const Host& host : deployment.hosts)
    std::ranges::move(host_findings(deployment, host, surveys.at(host.name)), std::back_inserter(all));
  std::ranges::move(clock_findings(surveys), std::back_inserter(all));
  std::ranges::move(network_findings(network_needs(deployment, local), surveys), std::back_inserter(all));
  std::ranges::move(quorum_findings(deployment, local, hosts), std::back_inserter(all));

  CheckReport report;
  for (const Host& host : deployment.hosts) {
    const HostSurvey& survey = surveys.at(host.name);
    report.hosts.push_back({host.name, survey.facts.has_value(), survey.facts ? summary_of(survey) : ""});
    const bool is_used = !active_processes(deployment, host.name).empty();
    for (const CheckFinding& finding : all) {
      if (finding.host != host.name) continue;
      report.findings.push_back(finding);
      report.findings.back().is_error = finding.is_error && is_used;
    }
  }
  std::ranges::copy_if(all, std::back_inserter(report.findings), [](const auto& one) { return one.host.empty(); });
  return report;
}

}  // namespace hanse::deploy
