// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/steps/process_steps.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "apps/deploy/plan/availability.hpp"
#include "apps/deploy/plan/channel_quorum.hpp"
#include "apps/deploy/plan/process_files.hpp"
#include "apps/deploy/plan/releases.hpp"
#include "apps/deploy/plan/revocations.hpp"
#include "apps/deploy/plan/steps/authority_steps.hpp"
#include "apps/deploy/plan/steps/protection_steps.hpp"
#include "apps/deploy/plan/steps/site_steps.hpp"
#include "apps/deploy/plan/takeover.hpp"
#include "apps/deploy/plan/unit_file.hpp"
#include "apps/deploy/plan/unlisted_work.hpp"

namespace hanse::deploy {
namespace {

void report_drift(const Context& context, const Process& process, Plan& plan) {
  const ProcessState& state = context.state_of(process);
  const Record& record = state.record;
  const auto add = [&](const std::string& text) { plan.drift.push_back(process.name + ": " + text); };
  if (!state.is_installed()) return;
  if (state.is_interrupted) {
    add("a change was interrupted");
    return;
  }
  for (const auto& [path, digest] : record.digests)
    if (!state.files.contains(path)) add(path + " was deleted");
    else if (content_digest(state.files.at(path)) != digest) add(path + " was edited by hand");
  if (content_digest(state.unit) != record.unit_digest) add("its unit file was edited or deleted");
  if (!state.is_enabled) add("its unit is not enabled, so it would not start after a reboot");
  if (!state.is_running)
    add("it is not running; for the cause, run `hanse deploy logs --process " + process.name + "`");
  else if (state.running_release != record.release) add("the running binary is not the installed release");
  if (release_on_host(context, process.host, record.release).is_damaged)
    add(fmt::format("files in releases/{} were modified; delete that directory and apply again", record.release));
  if (record.release != context.release_id(context.deployment.find_host(process.host)->release))
    add("its release differs from the one in the deployment file; run `hanse deploy upgrade`, or edit the file");
}

InstallRequest install_request(const Context& context, const Process& process, const std::string& release,
                               Files files) {
  const HostState& host = context.hosts.at(process.host).state;
  const bool is_system_unit = context.deployment.find_host(process.host)->uses_sudo;
  std::map<std::string, std::uint16_t> ports;
  for (const Port& port : process.ports) ports[port.purpose] = port.number;
  return {.process = process.name,
          .record = {.organisation = context.deployment.organisation,
                     .kind = std::string(name_of(process.kind)),
                     .release = release,
                     .monitoring = process.monitoring,
                     .ready_paths = process.ready_paths,
                     .node = process.node,
                     .ports = std::move(ports),
                     .p2p_addresses = process.p2p_addresses},
          .files = std::move(files),
          .unit = unit_file_text(process, is_system_unit, host.install_directory + "/releases/" + release,
                                 host.data_directory + "/" + process.name),
          .ready_seconds = context.deployment.ready_seconds,
          .writable_directories = process.writable_directories};
}

// Adds the differences outside the process's files.
void compare_unit(const ProcessState& state, const InstallRequest& wanted, FileChanges& changes) {
  const auto note = [&](bool applies, const char* detail, bool needs_restart) {
    if (applies) changes.details.emplace_back(detail);
    changes.needs_restart = changes.needs_restart || (applies && needs_restart);
  };
  const bool changes_release = state.is_installed() && state.record.release != wanted.record.release;
  changes.needs_restart = changes.needs_restart || changes_release;
  note(state.is_interrupted, "finish the interrupted change", state.awaits_restart);
  note(!changes_release && state.unit != wanted.unit, "replace the unit file", true);
  note(!changes_release && state.running_release != wanted.record.release, "run the installed release", true);
  note(!state.is_enabled, "enable the unit", false);
  if (!state.rejection.empty())
    changes.details.push_back("load its files again, because it reports: " + state.rejection);
  // Otherwise, the difference is explained by the edit or the interruption that this step repairs.
  if (!state.unapplied_settings.empty() && !state.is_interrupted && !changes.needs_restart &&
      settings_among(state.files) == settings_among(wanted.files)) {
    changes.details.push_back(fmt::format("put {} into force", fmt::join(state.unapplied_settings, ", ")));
    changes.needs_restart = true;
  }
  const bool is_recorded = std::ranges::all_of(wanted.files, [&](const auto& file) {
    const auto digest = state.record.digests.find(file.first);
    return digest != state.record.digests.end() && digest->second == content_digest(file.second);
  });
  note(changes.details.empty() && !changes_release &&
           (!is_recorded || state.record.ready_paths != wanted.record.ready_paths),
       "record the current state", false);
}

void add_fallbacks(const Context& context, const Process& process, const Step& step, Plan& plan) {
  const auto can_be_issued = [&](const CertificateSpec& spec) {
    return context.local.authorities.contains(spec.authority);
  };
  if (step.action == Action::reload && std::ranges::all_of(step.certificates, can_be_issued))
    plan.fallbacks.push_back(step);
  auto partial = plan_revocations_alone(context, process, step);
  if (!partial) return;
  if (process.kind == Kind::node) guard_peer_rules(context, process, *partial);
  plan.fallbacks.push_back(std::move(*partial));
}

std::optional<Step> plan_process(const Context& context, const Process& process,
                                 const std::optional<admin::Invitation>& chain, Plan& plan) {
  const ProcessState& state = context.state_of(process);
  const std::string release = wanted_release(context, process);
  std::optional<WantedFiles> wanted;
  if (chain) wanted = wanted_files(context, process, *chain);
  Step step{Action::start, process.host, process.name, fmt::format("start the {}", name_of(process.kind))};
  if (!wanted || !context.hosts.at(process.host).has_agent) {
    step.obstacle = "earlier steps must finish first";
    return state.is_installed() ? std::nullopt : std::optional(std::move(step));
  }
  FileChanges changes = compare_files(process, state, *wanted);
  step.certificates = wanted->certificates;
  step.install = install_request(context, process, release, std::move(wanted->files));
  plan_encryption(context, process, step.install, changes);
  // A node may need many minutes to recover, which a restart would only prolong.
  if (state.is_starting && !state.is_interrupted && changes.details.empty() && state.unit == step.install.unit) {
    plan.unhealthy.push_back(process.name + " is still starting");
    return std::nullopt;
  }
  if (state.is_running) {
    compare_unit(state, step.install, changes);
    if (changes_all_addresses(context, process)) {
      changes.details.push_back(fmt::format("move to {}", fmt::join(process.p2p_addresses, ", ")));
      changes.needs_restart = true;
    }
    if (changes.details.empty() && !changes.needs_restart) return std::nullopt;
    // An exporter has no handler for SIGHUP.
    step.action = changes.needs_restart || process.kind == Kind::exporter ? Action::restart : Action::reload;
    step.summary = fmt::format("{} the {}", name_of(step.action), name_of(process.kind));
  }
  step.install.restarts = step.action != Action::reload;
  if (!step.install.restarts && state.is_installed()) step.install.record.p2p_addresses = state.record.p2p_addresses;
  if (state.is_installed() || state.is_running) step.details = std::move(changes.details);
  plan_takeover(context, process, step);
  step.runs_alone = step.action == Action::reload && retires_authority(state, step.install.files);
  guard_revocations(context, process, step, plan);
  if (process.runs_groups()) guard_unlisted_work(context, process, step);
  if (step.action == Action::restart) guard_interruption(context, process, step);
  if (state.is_running && process.kind == Kind::node) guard_peer_rules(context, process, step);
  guard_release_change(context, process, step);
  if (state.is_running) add_fallbacks(context, process, step, plan);
  return step;
}

// A node stops only after it has left every group.
std::optional<Step> plan_removal(const Context& context, const Process& process) {
  if (!context.state_of(process).is_installed()) return std::nullopt;
  Step step{Action::stop, process.host, process.name,
            fmt::format("stop the {} and keep its data", name_of(process.kind))};
  step.obstacle = context.reason_to_stay(process.node);
  if (step.obstacle.empty()) guard_interruption(context, process, step);
  return step;
}

// Handles what the hosts run for this organisation and the file does not list.
void plan_unlisted(const Context& context, Plan& plan) {
  for (const auto& [host, observed] : context.hosts)
    for (const auto& [name, state] : observed.state.processes) {
      const Process* listed = context.deployment.find_process(name);
      const bool is_listed = listed != nullptr && listed->host == host;
      const bool is_own = state.record.organisation == context.deployment.organisation;
      if (!state.is_installed()) continue;
      if (is_listed && (!is_own || state.record.kind != name_of(listed->kind)))
        plan.errors.push_back(fmt::format("{} on {} is a {} of {}; choose another name", name, host, state.record.kind,
                                          state.record.organisation));
      if (is_listed || !is_own) continue;
      if (state.record.kind == name_of(Kind::node))
        plan.errors.push_back(
            fmt::format("{0} runs on {1}, but the file does not list it there. Restore [node {0}]; to retire the node, "
                        "set its role "
                        "to removed and apply before you delete the section",
                        name, host));
      else
        plan.steps.push_back(
            {Action::stop, host, name, fmt::format("stop the {} and keep its data", state.record.kind)});
    }
}

// Processes that are already down come first. Among nodes, observers precede sealers, and leaders come last.
auto restart_rank(const Context& context, const Process& process) {
  const ProcessState& state = context.state_of(process);
  const auto leads = std::ranges::count_if(state.groups, [](const auto& group) { return group.second.leads; });
  return std::tuple(!state.is_interrupted, state.is_ready(), is_ready_on_channels(state), process.kind,
                    process.role == Role::sealer, leads);
}

}  // namespace

void plan_processes(const Context& context, const std::optional<admin::Invitation>& chain, Plan& plan) {
  std::vector<const Process*> processes;
  for (const Process& process : context.deployment.processes)
    if (context.is_known(process.host)) processes.push_back(&process);
  std::ranges::stable_sort(processes, {}, [&](const Process* process) { return restart_rank(context, *process); });
  for (const Process* process : processes) {
    const bool is_removed = context.is_removed(*process);
    if (!is_removed) report_drift(context, *process, plan);
    std::vector<std::string> groups = unlisted_groups(context, *process);
    std::erase_if(groups, [&](const std::string& id) { return context.deployment.find_added_group(id) != nullptr; });
    if (!is_removed && !groups.empty())
      plan.notes.push_back(
          fmt::format("{} keeps the groups that only its host lists: {}", process->name, fmt::join(groups, ", ")));
    if (auto step = is_removed ? plan_removal(context, *process) : plan_process(context, *process, chain, plan))
      plan.steps.push_back(std::move(*step));
  }
  plan_unlisted(context, plan);
}

}  // namespace hanse::deploy
