// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/site/site_upgrade.hpp"

#include <filesystem>

#include "admin/process/site_journal.hpp"
#include "admin/site/site_standby.hpp"
#include "admin/site/standby_fitness.hpp"
#include "base/display/name_list.hpp"
#include "base/text_encoding.hpp"
#include "protocol/release_window.hpp"

namespace hanse::admin {
namespace {

constexpr const char* kUpgradeCommand = "site upgrade DIR";

std::string labels_of(std::span<const LocalProcess> processes) {
  std::vector<std::string> labels(processes.size());
  std::ranges::transform(processes, labels.begin(), label_of);
  return labels.empty() ? "none" : some_of(labels);
}

Result<Processes> choose_for_upgrade(const Processes& all, const std::vector<std::string>& names) {
  Processes chosen;
  std::vector<std::string> unknown = names;
  for (const LocalProcess& process : all) {
    const auto is_its = [&](const std::string& name) { return name == process.name || name == label_of(process); };
    if (names.empty() ? process.pid == 0 : std::ranges::none_of(names, is_its)) continue;
    std::erase_if(unknown, is_its);
    TRY(check_restartable(process));
    TRY(load_process_config(process));
    TRY(check_could_start(process));
    TRY(check_is_synced(process));
    chosen.push_back(process);
  }
  if (!unknown.empty())
    return fail(Code::not_found, "unknown process \"{}\"; available: {}", unknown.front(), labels_of(all));
  for (const LocalProcess& process : chosen) TRY(check_standby_is_fit(process));
  if (chosen.empty()) return fail(Code::not_found, "no processes are running; start them with `hanse chain start`");
  // A primary restarts after the process that will take over from it.
  for (auto standby = chosen.begin(); standby != chosen.end(); ++standby)
    if (standby->role == Role::standby)
      if (const auto home = std::ranges::find(chosen.begin(), standby, site_of(standby->folder), &LocalProcess::folder);
          home != standby && leads(*home))
        std::iter_swap(home, standby);
  return chosen;
}

// The journal keeps a process that is down when the command is killed from being forgotten.
Result<void> upgrade_process(LocalProcess& process, const StartOptions& options, const Notify& notify) {
  std::error_code ignored;
  const SiteJournal journal{
      .command = kUpgradeCommand,
      .program = options.program.empty() ? "" : std::filesystem::absolute(options.program, ignored).string(),
      .stops = {process},
      .starts = {process}};
  TRY(write_site_journal(site_of(process.folder), journal));
  warn_of_lost_quorums({process}, fmt::format("while {} restarts", label_of(process)), notify);
  return restart_process(process, options);
}

Result<std::vector<ProcessHealth>> upgrade_processes(const std::string& folder, const std::vector<std::string>& names,
                                                     const StartOptions& options, const Notify& notify) {
  const auto all = TRY(sites_in(folder));
  for (const ProcessHealth& health : health_of(all))
    if (const auto fit = check_peer_build(label_of(health.process), health.build); !fit && !health.build.empty())
      return fail(fit.error(), "nothing was restarted: {}", fit.error().text);
  auto chosen = TRY(choose_for_upgrade(all, names));
  if (!options.program.empty())
    if (const auto fit = check_program(options.program); !fit)
      return fail(fit.error(), "nothing was restarted: {}", fit.error().text);
  Processes ready = all;
  std::erase_if(ready, [](const LocalProcess& process) { return !check_ready(process); });
  for (std::size_t i = 0; i < chosen.size(); ++i) {
    LocalProcess& process = chosen[i];
    auto done = upgrade_process(process, options, notify);
    if (done) done = wait_until_ready(ready, options.within_s);
    if (done) continue;
    return fail(done.error(),
                "{}\nThe upgrade stopped at {}, which {}. Already upgraded: {}. Not upgraded: {}.\nTo roll back: hanse "
                "site upgrade {} {} --program OLD_PROGRAM",
                trimmed(done.error().text), label_of(process), process.pid == 0 ? "is not running" : "is running",
                labels_of(std::span(chosen).first(i)), labels_of(std::span(chosen).subspan(i + 1)), folder,
                label_of(process));
  }
  return health_of(chosen);
}

}  // namespace

Result<std::vector<ProcessHealth>> site_upgrade(const std::string& folder, const std::vector<std::string>& names,
                                                const StartOptions& options, const Notify& notify) {
  std::set<std::string> sites;
  for (const LocalProcess& process : sites_in(folder).value_or(Processes())) sites.insert(site_of(process.folder));
  const SiteLocks locks = TRY(lock_sites(sites, kUpgradeCommand, notify));
  auto upgraded = upgrade_processes(folder, names, options, notify);
  for (const std::string& site : sites)
    if (read_site_journal(site).value_or(SiteJournal()).command == kUpgradeCommand) TRY(remove_site_journal(site));
  return upgraded;
}

}  // namespace hanse::admin
