// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/plan.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "admin/pki/clock_check.hpp"
#include "apps/deploy/agent/group_start.hpp"
#include "apps/deploy/agent/rebuild_messages.hpp"
#include "apps/deploy/plan/availability.hpp"
#include "apps/deploy/plan/facts.hpp"
#include "apps/deploy/plan/releases.hpp"
#include "apps/deploy/plan/revisions.hpp"
#include "apps/deploy/plan/steps/authority_steps.hpp"
#include "apps/deploy/plan/steps/backup_steps.hpp"
#include "apps/deploy/plan/steps/certificate_steps.hpp"
#include "apps/deploy/plan/steps/chain_steps.hpp"
#include "apps/deploy/plan/steps/fabric_steps.hpp"
#include "apps/deploy/plan/steps/group_steps.hpp"
#include "apps/deploy/plan/steps/member_steps.hpp"
#include "apps/deploy/plan/steps/process_steps.hpp"
#include "apps/deploy/plan/steps/protection_steps.hpp"
#include "apps/deploy/plan/steps/site_steps.hpp"
#include "apps/deploy/plan/steps/standby_steps.hpp"
#include "apps/deploy/plan/takeover.hpp"
#include "node/revocation/revocation_record.hpp"

namespace hanse::deploy {
namespace {

void plan_authorities(const Context& context, Plan& plan) {
  std::set<std::string> missing;
  for (const Process& process : context.deployment.processes)
    for (const CertificateSpec& certificate : process.certificates)
      if (!context.local.authorities.contains(certificate.authority)) missing.insert(certificate.authority);
  for (const std::string& directory : missing)
    plan.steps.push_back(
        {.action = Action::create_authority, .summary = "create the CA in " + directory, .path = directory});
}

// A host whose nodes are all being removed is not needed, as long as another node reports on their membership.
void report_unknown_hosts(const Context& context, Plan& plan) {
  const bool knows_members = std::ranges::all_of(context.deployment.chain.groups, [&](const admin::GroupPlan& group) {
    return context.view_of(group.id).has_value();
  });
  for (const Host& host : context.deployment.hosts) {
    if (context.is_known(host.name)) continue;
    if (const HostObservation& observed = context.hosts.at(host.name); observed.has_wrong_key) {
      plan.errors.push_back(fmt::format("{}: {}", host.name, observed.error));
      ++plan.contained_error_count;
      continue;
    }
    const std::string line =
        fmt::format("the state of {} is unknown: {}", host.name, context.hosts.at(host.name).error);
    const bool is_needed = std::ranges::any_of(context.deployment.processes, [&](const Process& process) {
      return process.host == host.name && (!context.is_removed(process) || !knows_members);
    });
    (is_needed ? plan.unknown : plan.notes).push_back(line);
  }
}

// Certificates, requests and genesis blocks are dated by the operator's clock.
bool is_dated(const Step& step) {
  return !step.certificates.empty() || !step.install.companions.empty() || step.action == Action::create_authority ||
         step.action == Action::create_keys || step.action == Action::create_channel;
}

// The operator's clock is trusted if at least half of the hosts agree with it.
void check_clocks(const Context& context, Plan& plan) {
  std::size_t agreeing_count = 0;
  std::vector<std::string> differing;
  for (const auto& [host, observed] : context.hosts) {
    if (!observed.clock_ahead_ms) continue;
    if (std::abs(*observed.clock_ahead_ms) <= admin::kIssuingClockToleranceMs) ++agreeing_count;
    else
      differing.push_back(fmt::format("{} that of {}", admin::describe_clock_offset(-*observed.clock_ahead_ms), host));
  }
  if (differing.empty()) return;
  std::string text = fmt::format("the clock of this machine is {}", fmt::join(differing, ", and "));
  if (differing.size() <= agreeing_count || std::ranges::none_of(plan.steps, is_dated)) {
    plan.notes.push_back(std::move(text));
    return;
  }
  plan.errors.push_back(text + ", so no certificate is issued; correct whichever clock is wrong");
  ++plan.contained_error_count;
  std::erase_if(plan.fallbacks, is_dated);
}

// This runs before any host enrols, so that a directory from a wrong clock can still be replaced.
void check_authority_dates(const Context& context, Plan& plan) {
  if (std::ranges::none_of(plan.steps, is_dated)) return;
  for (const auto& [directory, certificate] : context.local.authorities) {
    const auto started =
        admin::check_authority_has_started(certificate, admin::AuthorityKind::deployment, context.options.now_ms);
    if (started || started.error().code != Code::refused) continue;
    plan.errors.push_back(started.error().text);
    ++plan.contained_error_count;
    std::erase_if(plan.fallbacks, is_dated);
  }
}

void drop_unsafe_fallbacks(Plan& plan) {
  if (plan.errors.size() > plan.contained_error_count) plan.fallbacks.clear();
  std::erase_if(plan.fallbacks,
                [&](const Step& step) { return !step.obstacle.empty() || plan.blocked.contains(step.process); });
}

// Steps that depend on earlier ones have no contents yet, so the digest also covers the inputs. The order of restarts
// follows the leader, which changes all the time, so the digest ignores the order.
std::string digest_of(const Context& context, const std::vector<Step>& steps) {
  std::set<std::string> lines;
  for (const auto& [archive, sha256] : context.local.archives) lines.insert(archive + sha256);
  for (const Step& step : steps)
    lines.insert(fmt::format("{} {} {} {} {}", step.action == Action::vote ? "" : step.host + step.process,
                             step.summary, step.text, encode(step.install), fmt::join(step.proposal, " ")));
  return digest_with_inputs(context, std::move(lines));
}

}  // namespace

Plan make_plan(const Deployment& deployment, const LocalState& local, const Observations& hosts,
               const PlanOptions& options) {
  const Context context{deployment, local, hosts, options};
  Plan plan;
  report_unknown_hosts(context, plan);
  check_revisions(context, plan);
  plan_uploads(context, plan);
  plan_authorities(context, plan);
  check_takeovers(context, plan);
  check_protection(context, plan);
  const auto chain = plan_chain(context, plan);
  plan_processes(context, chain, plan);
  plan_standbys(context, plan);
  coordinate_sites(context, plan);
  plan_revocations(context, plan);
  plan_authority_changes(context, plan);
  if (options.goal == Goal::apply) plan_added_groups(context, chain, plan);
  if (chain && options.goal == Goal::apply) plan_membership(context, plan);
  plan_fabric(context, plan);
  report_readiness(context, plan);
  check_facts(context, plan);
  if (chain)
    for (const Genesis& genesis : chain->groups)
      plan.notes.push_back(
          fmt::format("the fingerprint of {} is {}", genesis.config.group_id, admin::spoken_digest(genesis)));
  note_single_points_of_failure(context, plan);
  check_clocks(context, plan);
  check_authority_dates(context, plan);
  plan_backups(context, plan);
  drop_unsafe_fallbacks(plan);
  std::ranges::stable_sort(plan.steps, {}, &Step::action);
  plan.digest = digest_of(context, plan.steps);
  return plan;
}

ObserveRequest observe_request(const Deployment& deployment, const Host& host) {
  ObserveRequest request{.organisation = deployment.organisation};
  for (const Process& process : deployment.processes) {
    if (process.host != host.name) continue;
    ProcessQuery& query = request.processes[process.name];
    query.monitoring = process.monitoring;
    query.files.emplace_back(node::kRevokedNamesFile);
    for (const auto& [path, content] : process.files) query.files.push_back(path);
    for (const auto& [path, authority] : process.authority_files) query.files.push_back(path);
    for (const CertificateSpec& certificate : process.certificates) {
      query.files.push_back(certificate.file);
      query.certificates[certificate.file] = certificate.key_file;
    }
    if (!process.runs_groups()) continue;
    query.checks_encryption = process.encryption.is_set();
    query.files.insert(query.files.end(),
                       {kTrustFile, kRevocationFile, kSiteRevocationFile, kPolicyFile, kRebuildFile});
    for (const admin::GroupPlan& group : deployment.chain.groups) {
      query.groups.push_back(group.id);
      query.files.push_back(genesis_file(group.id));
    }
    for (const AddedGroup& group : deployment.added_groups) {
      query.groups.push_back(group.id);
      query.files.insert(query.files.end(), {genesis_file(group.id), group_status_file(group.id), kSiteJournalFile});
    }
  }
  return request;
}

std::string_view name_of(Action action) {
  constexpr std::array<std::string_view, 14> kNames{"upload",
                                                    "create_authority",
                                                    "create_identity",
                                                    "create_keys",
                                                    "write_file",
                                                    "back_up",
                                                    "start",
                                                    "reload",
                                                    "create_channel",
                                                    "join",
                                                    "vote",
                                                    "restart",
                                                    "stop",
                                                    "revoke"};
  return kNames.at(std::to_underlying(action));
}

}  // namespace hanse::deploy
