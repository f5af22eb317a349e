// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/releases.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <ranges>

#include "apps/deploy/plan/availability.hpp"
#include "apps/deploy/plan/channel_quorum.hpp"
#include "apps/deploy/plan/unlisted_work.hpp"
#include "protocol/release_window.hpp"

namespace hanse::deploy {
namespace {

// The first process to run a new release is watched for longer than the others.
constexpr std::uint32_t kFirstWatchSeconds = 5;

std::string window_obstacle(const TimeWindow& window, std::int64_t now_ms) {
  constexpr int kMinutesPerDay = 24 * 60;
  const auto since_start = [&](std::int64_t minute) {
    return (minute - window.from_minute + kMinutesPerDay) % kMinutesPerDay;
  };
  if (since_start(now_ms / 60'000) < since_start(window.until_minute)) return "";
  return fmt::format("the upgrade window is {:02}:{:02}-{:02}:{:02} UTC", window.from_minute / 60,
                     window.from_minute % 60, window.until_minute / 60, window.until_minute % 60);
}

std::string rollback_note(const ReleaseInfo& from, const ReleaseInfo& to) {
  std::vector<int> newer;
  std::ranges::set_difference(to.store_formats, from.store_formats, std::back_inserter(newer));
  if (newer.empty()) return "";
  return fmt::format("no rollback is possible once a database has store format {}", fmt::join(newer, " or "));
}

std::string crash_obstacle(const Context& context, const std::string& release) {
  for (const Process& process : context.deployment.processes) {
    const ProcessState& state = context.state_of(process);
    if (state.record.release == release && !state.is_interrupted && (state.crashes > 0 || !state.is_running))
      return fmt::format("{} has crashed or stopped since its upgrade; consider `hanse deploy rollback`", process.name);
  }
  return "";
}

// Returns the release that the process would go back to or first start with. It is unset until it has been uploaded.
std::optional<ReleaseInfo> release_to_check(const Context& context, const Process& process) {
  const Record& record = context.state_of(process).record;
  ReleaseInfo to = release_on_host(context, process.host, wanted_release(context, process));
  const std::string from = release_on_host(context, process.host, record.release).version;
  const bool goes_back = context.options.goal == Goal::rollback || version_numbers(to.version) < version_numbers(from);
  if (to.version.empty() || (!record.release.empty() && (to.version == from || !goes_back))) return std::nullopt;
  if (to.features.empty() && to.version.starts_with(kOldestPeerRelease)) {
    for (const NamedFeature& one : kFeatures)
      if (one.feature <= kLastFeatureOfOldestPeer) to.features.emplace(one.name);
    to.outbox_format = 1;
  }
  return to;
}

std::set<std::string> lacking_features(const Context& context, const Process& process, const ReleaseInfo& to) {
  std::set<std::string> names =
      release_on_host(context, process.host, context.state_of(process).record.release).features;
  for (const NamedFeature& one : kFeatures) names.emplace(one.name);
  std::erase_if(names, [&](const std::string& name) { return to.features.empty() || to.features.contains(name); });
  return names;
}

// Returns the features that the group has enabled or is voting on, or nothing if no current node has reported them.
std::optional<std::set<std::string>> features_needed(const Context& context, const std::string& group,
                                                     std::set<std::string> lacking) {
  const auto view = context.view_of(group);
  if (!view || !context.hosts.at(view->node->host).enabled_features.contains(group)) return std::nullopt;
  std::erase_if(lacking, [&](const std::string& name) {
    return !context.hosts.at(view->node->host).enabled_features.at(group).contains(name) &&
           std::ranges::none_of(view->state->open_proposals,
                                [&](const ProposalState& open) { return open.text.contains("feature_" + name); });
  });
  return lacking;
}

// An operator can vouch for a fact that is missing, but no option overrides a known one.
void guard_older_release(const Context& context, const Process& process, const ReleaseInfo& to, Step& step) {
  const Record& record = context.state_of(process).record;
  const ReleaseInfo from = release_on_host(context, process.host, record.release);
  const auto doubt = [&](const std::string& reason) {
    if (!record.release.empty()) refuse(context, step, reason, Risk::version);
  };
  if (to.features.empty()) doubt(fmt::format("the features of release {} are unknown", to.version));
  if (to.store_formats.empty() || !std::ranges::includes(to.store_formats, from.store_formats))
    doubt(fmt::format("a database may have a store format that release {} cannot open", to.version));
  // The other processes can go back without the signer, so this is no refusal, which would hold them up.
  if (process.kind == Kind::signer && to.outbox_format < from.outbox_format && !step.is_refused)
    step.obstacle = fmt::format("release {} cannot open its outbox", to.version);
  const std::set<std::string> lacking = lacking_features(context, process, to);
  if (lacking.empty()) return;
  std::vector<std::string> groups = context.group_ids();
  std::ranges::copy(running_unlisted_groups(context, process), std::back_inserter(groups));
  for (const std::string& group : groups) {
    const auto needed = features_needed(context, group, lacking);
    if (!needed) doubt(fmt::format("no current node reports which features {} has enabled", group));
    if (!needed || needed->empty()) continue;
    step.obstacle = fmt::format("release {} lacks feature_{}, which {} has enabled or is voting on", to.version,
                                fmt::join(*needed, ", feature_"), group);
    step.is_refused = true;
    step.risks = {};
    return;
  }
}

Step upload_step(const Host& host, const std::string& archive) {
  return {.action = Action::upload,
          .host = host.name,
          .summary = "upload " + std::filesystem::path(archive).filename().string(),
          .path = archive};
}

}  // namespace

std::string wanted_release(const Context& context, const Process& process) {
  std::string named = context.release_id(context.deployment.find_host(process.host)->release);
  const Record& record = context.state_of(process).record;
  if (record.release.empty() || context.options.goal == Goal::upgrade) return named;
  if (context.options.goal != Goal::rollback || record.previous_release.empty()) return record.release;
  // The file may already have been set back to the old release.
  const bool names_old_release = std::ranges::any_of(context.deployment.processes, [&](const Process& other) {
    return context.state_of(other).record.previous_release == named;
  });
  return (names_old_release ? record.previous_release : record.release) == named ? record.previous_release
                                                                                 : record.release;
}

ReleaseInfo release_on_host(const Context& context, const std::string& host, const std::string& release) {
  const auto& releases = context.hosts.at(host).state.releases;
  return releases.contains(release) ? releases.at(release) : ReleaseInfo{.protocol = kProtocol};
}

void plan_uploads(const Context& context, Plan& plan) {
  for (const Host& host : context.deployment.hosts) {
    const HostObservation& observed = context.hosts.at(host.name);
    const std::string named = context.release_id(host.release);
    bool is_used = false, is_needed = false;
    for (const Process& process : context.deployment.processes) {
      if (process.host != host.name || context.is_removed(process) || !observed.error.empty()) continue;
      is_used = true;
      const std::string release = wanted_release(context, process);
      if (observed.state.releases.contains(release)) continue;
      is_needed = is_needed || release == named;
      if (release != named)
        block_process(process.name,
                      fmt::format("release {} of {} is missing from {}; run `hanse deploy upgrade`", release,
                                  process.name, host.name),
                      plan);
    }
    if (is_needed || (is_used && !observed.has_agent)) plan.steps.push_back(upload_step(host, host.release));
  }
}

std::string version_obstacle(std::string_view from, std::string_view to) {
  if (from.empty() || to.empty()) return "";
  const auto old = version_numbers(from), next = version_numbers(to);
  if (next < old) return fmt::format("{} is older than {}; use `hanse deploy rollback` to go back", to, from);
  const bool is_adjacent = next[0] == old[0] ? next[1] <= old[1] + 1 : next[0] == old[0] + 1 && next[1] == 0;
  return is_adjacent ? "" : fmt::format("going from {} to {} would skip a release; upgrade in steps", from, to);
}

std::set<std::string> features_in_doubt(const Context& context) {
  std::set<std::string> names;
  for (const Process& process : context.deployment.processes)
    if (const auto to = context.is_removed(process) ? std::nullopt : release_to_check(context, process))
      names.merge(lacking_features(context, process, *to));
  return names;
}

void guard_release_change(const Context& context, const Process& process, Step& step) {
  if (const auto older = release_to_check(context, process)) guard_older_release(context, process, *older, step);
  const ProcessState& state = context.state_of(process);
  const std::string& release = step.install.record.release;
  if (!state.is_installed() || release == state.record.release) return;
  const ReleaseInfo from = release_on_host(context, process.host, state.record.release);
  const ReleaseInfo to = release_on_host(context, process.host, release);
  step.details.insert(step.details.begin(), fmt::format("release {} ({}) → {} ({})", state.record.release, from.version,
                                                        release, to.version.empty() ? "not uploaded yet" : to.version));
  step.install.is_rollback = context.options.goal == Goal::rollback;
  if (context.options.goal != Goal::upgrade) return;
  const auto has_release = [&](const Process& other) { return context.state_of(other).record.release == release; };
  if (std::ranges::none_of(context.deployment.processes, has_release)) step.install.watch_seconds = kFirstWatchSeconds;
  if (const std::string note = rollback_note(from, to); !note.empty()) step.details.push_back(note);
  const auto& window = context.deployment.upgrade_window;
  for (const auto& [obstacle, risk] :
       {std::pair(version_obstacle(from.version, to.version), Risk::version),
        {window ? window_obstacle(*window, context.options.now_ms) : "", Risk::outside_window},
        {crash_obstacle(context, release), Risk::outage},
        {missing_sealers(context), Risk::outage},
        {missing_consenters(context), Risk::outage}})
    if (!obstacle.empty()) refuse(context, step, obstacle, risk);
}

}  // namespace hanse::deploy
