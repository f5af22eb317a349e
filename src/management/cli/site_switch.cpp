// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Changing which process of a pair leads: in order, or by force.
#include <filesystem>
#include <thread>

#include "management/cli/name_list.hpp"
#include "management/cli/node_process.hpp"
#include "management/cli/site_health.hpp"
#include "management/cli/site_standby.hpp"
#include "node/folder/promotion.hpp"

namespace hanse::cli {
namespace {

// The old primary stays away so long, or it could name itself in etcd again before its standby does.
constexpr auto kTakeoverWithin = std::chrono::seconds(5);

Processes pair_of(const std::string& folder) {
  const std::string home = site_of(folder);
  Processes both = standbys_in(home);
  both.push_back(process_at(home, role_of_folder(home)));
  return both;
}

Result<void> withdraw_others(const std::string& promoted) {
  for (const LocalProcess& process : pair_of(promoted))
    if (std::error_code ignored; !std::filesystem::equivalent(process.folder, promoted, ignored))
      if (auto removed = node::remove_promotion(process.folder); !removed) return removed;
  return {};
}

}  // namespace

Result<void> check_could_start(const LocalProcess& process) {
  const auto config = is_node(process.role) ? node::load_node_config(process.folder) : node::NodeConfig();
  if (!config || !config->failover.port) return {};
  const auto life = node::life_in_etcd(config->failover);
  if (!life) return pass(life);
  if (auto answers = node::check_tikv_answers(*config); !answers) return answers;
  const ProcessHealth health = health_of({process}).front();
  if (*life == 0 && health.leads == true)
    return fail(Code::refused, "nothing was changed, as etcd has lost its data: docs/MAX.md, \"When neither leads\"");
  for (const NodeProblem& one : health.problems)
    if (one.text.starts_with("etcd has lost") || (one.name == "disk_failing" && one.text.contains("TiKV")))
      return fail(Code::refused, "nothing was changed, as {} has a problem: {}", process.name, one.text);
  return {};
}

Result<void> check_is_synced(const LocalProcess& process) {
  const auto stale = process.role == Role::standby ? stale_files(process) : std::vector<std::string>();
  if (stale.empty()) return {};
  return fail(Code::refused,
              "nothing was changed, as the standby's files differ from the node's ({}): hanse site sync {}",
              some_of(stale), site_of(process.folder));
}

std::optional<LocalProcess> later_leader(const std::string& folder) {
  const auto own = node::load_node_config(folder);
  if (!own || !own->failover.port) return std::nullopt;
  for (const LocalProcess& process : pair_of(folder)) {
    const auto other = node::load_node_config(process.folder);
    if (std::error_code ignored; !other || std::filesystem::equivalent(process.folder, folder, ignored)) continue;
    if (!other->failover.port) return process;  // it went on alone
    if (process.pid != 0 ? leads(process) : !running_process(folder) && node::has_led_later(*other, *own))
      return process;
  }
  return std::nullopt;
}

bool leads(const LocalProcess& process) { return is_node(process.role) && health_of({process}).front().leads == true; }

bool stands_by(const LocalProcess& process) {
  const auto config = node::load_node_config(process.folder);
  return config && config->failover.port && health_of({process}).front().leads == false;
}

Result<Answer> site_switch(const std::string& folder, const StartOptions& options) {
  const std::string home = site_of(folder);
  const Processes both = pair_of(folder);
  const std::vector<ProcessHealth> health = health_of(both);
  const auto primary = std::ranges::find(health, std::optional(true), &ProcessHealth::leads);
  if (primary == health.end())
    return fail(Code::not_found,
                "{} is no site in which the primary of a pair runs; `hanse site status` says what does", home);
  if (const auto could = check_could_start(primary->process); !could) return pass(could);
  if (const auto synced = check_is_synced(both.front()); !synced) return pass(synced);
  if (!primary->is_in_step)
    return fail(Code::refused, "the standby of {} is not in step; `hanse site status {}` says why",
                primary->process.name, home);
  LocalProcess old = primary->process;
  if (const auto ours = check_restartable(old); !ours) return pass(ours);
  if (const auto stopped = stop_all(std::span(&old, 1)); !stopped) return pass(stopped);
  const auto until = std::chrono::steady_clock::now() + kTakeoverWithin;
  while (std::ranges::none_of(both, leads) && std::chrono::steady_clock::now() < until)
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  if (const auto started = restart_process(old, options); !started) return pass(started);
  if (leads(old))
    return fail(Code::timeout, "the standby did not take over, and {} leads again: see its log", old.name);
  CertificateReport report;
  report.done.push_back(fmt::format("{} has handed over, and stands by as process {}", old.name, old.pid));
  return report.answer();
}

Result<Answer> site_promote(const std::string& folder, bool has_votes) {
  const auto config = node::load_node_config(folder);
  if (!config) return pass(config);
  for (const LocalProcess& process : processes_of_site(site_of(folder)))
    if (process.pid != 0 && (process.role == Role::standby || process.folder == site_of(folder)))
      return fail(Code::in_use, "{} runs: stop both processes of the pair first", label_of(process));
  const auto lock = NodeLock::take(folder);
  if (!lock) return pass(lock);
  if (const auto later = later_leader(folder))
    return fail(
        Code::refused,
        "{0} has led later than any store of this process, and what only it has would be lost: promote that one "
        "with --votes, unless it runs alone. If its stores are of no use, move them away first",
        later->folder);
  if (const auto promoted = node::promote(*config, has_votes); !promoted) return pass(promoted);
  if (const auto alone = withdraw_others(folder); !alone) return pass(alone);
  CertificateReport report;
  report.done.push_back(fmt::format("{} leads from its next start on{}", config->name,
                                    has_votes ? "" : ", and votes again once the others have decided more blocks"));
  report.next.emplace_back(config->failover.port ? "start it before the other process, whose stores it will overwrite"
                                                 : "make sure that the other process never starts again");
  return report.answer();
}

}  // namespace hanse::cli
