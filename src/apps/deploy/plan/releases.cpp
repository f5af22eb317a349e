// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/plan/releases.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <ranges>

#include "apps/deploy/plan/availability.hpp"
#include "apps/deploy/plan/channel_quorum.hpp"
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

void guard_release_change(const Context& context, const Process& process, Step& step) {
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
