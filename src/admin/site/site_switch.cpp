// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Changing which process of a pair leads: in order, or by force.
#include <filesystem>

#include "admin/layout/standby_files.hpp"
#include "admin/process/site_health.hpp"
#include "admin/process/site_journal.hpp"
#include "admin/site/site_standby.hpp"
#include "admin/site/standby_fitness.hpp"
#include "base/display/name_list.hpp"
#include "node/failover/problem_subjects.hpp"
#include "node/stores/incoming_stores.hpp"
#include "node/stores/promotion.hpp"
#include "os/poll_until.hpp"
#include "server/backup/channels.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

// The old primary stays down for up to this long, so that it cannot win the etcd election before its standby.
constexpr auto kTakeoverWithin = std::chrono::seconds(5);

Result<void> withdraw_others(const std::string& promoted) {
  for (const LocalProcess& process : pair_members(promoted))
    if (std::error_code ignored; !std::filesystem::equivalent(process.folder, promoted, ignored))
      TRY(node::remove_promotion(process.folder));
  return {};
}

Result<void> hand_over(LocalProcess& old, const Processes& both, const StartOptions& options) {
  TRY(stop_all(std::span(&old, 1)));
  poll_until(kTakeoverWithin, [&] { return std::ranges::any_of(both, leads); });
  TRY(restart_process(old, options));
  if (TRY(query_is_standby(old))) return {};
  return fail(Code::timeout, "the standby did not take over and {} is the primary again; check the standby's log",
              old.name);
}

Result<CertificateReport> finish_switch(const std::string& home, const LocalProcess& old,
                                        const Result<void>& handed_over) {
  TRY(remove_site_journal(home));
  if (!handed_over) return pass(handed_over);
  CertificateReport report;
  report.done.push_back(
      fmt::format("{} has handed over and is now the standby (process {})", old.name, node::pid_text(old.pid)));
  return report;
}

Result<void> check_has_newest_data(const std::string& folder, const node::NodeConfig& config) {
  const auto other = other_member(folder);
  const bool is_paired = other && other->config.failover.port && config.failover.port;
  if (const auto newer = is_paired ? node::find_newer_database(other->config, config) : std::nullopt;
      newer && node::find_newer_database(config, other->config))
    return fail(Risk::data_loss,
                "{} and {} each have writes that the other lacks, so promoting this process would lose data of {}. "
                "Choose one of them and add --accept data-loss; see docs/operate/runbooks/sites.md#stale-process",
                folder, other->folder, *newer);
  if (is_paired && node::has_led_later(other->config, config) && node::has_led_later(config, other->config))
    return fail(
        Code::refused,
        "{} and {} each have the newest database of a different group, so neither can be promoted. If the last "
        "primary lost a database while the pair was in sync, move groups/*/data* (on TiKV, journal*) of that "
        "process elsewhere and "
        "promote the other process with --accept double-vote. Otherwise see docs/operate/runbooks/sites.md#no-primary",
        folder, other->folder);
  if (const auto later = later_leader(folder))
    return fail(
        Risk::data_loss,
        "{0} was the primary more recently or has newer data, so promoting this process would lose data. Promote that "
        "process instead, unless it is running standalone. To continue from the older data, add --accept data-loss; "
        "see docs/operate/runbooks/sites.md#no-primary",
        later->folder);
  return {};
}

}  // namespace

Result<void> check_could_start(const LocalProcess& process) {
  const auto config = is_node(process.role) ? node::load_node_config(process.folder) : node::NodeConfig();
  if (!config || !config->failover.port) return {};
  const auto life = TRY(node::life_in_etcd(config->failover));
  TRY(node::check_tikv_answers(*config));
  const ProcessHealth health = health_of({process}).front();
  if (life == 0 && health.leads == true)
    return fail(Code::refused,
                "nothing was changed because etcd has lost its data; see docs/operate/runbooks/sites.md#no-primary");
  const bool is_on_tikv = config->storage == node::StorageEngine::tikv;
  for (const NodeProblem& one : health.problems)
    if (one.subject == failover::kEtcdLostData || (is_on_tikv && one.name == "disk_failing" && !one.group.empty()))
      return fail(Code::refused, "nothing was changed because {} reports a problem: {}", process.name, one.text);
  return {};
}

Result<void> check_is_synced(const LocalProcess& process) {
  const auto stale = process.role == Role::standby ? stale_files(process) : std::vector<std::string>();
  if (stale.empty()) return {};
  return fail(
      Code::refused,
      "nothing was changed because the standby's files differ from the node's ({}); first run: hanse site sync {}",
      some_of(stale), site_of(process.folder));
}

Result<CertificateReport> site_switch(const std::string& folder, const StartOptions& options, const Notify& notify) {
  const std::string home = site_of(folder);
  const SiteLocks locks = TRY(lock_sites({home}, kSwitchCommand, notify));
  const Processes both = pair_members(home);
  // Repeating an interrupted switch must not switch back.
  const std::string old_primary = read_site_journal(home).value_or(SiteJournal()).old_primary;
  if (const auto old = std::ranges::find(both, old_primary, &LocalProcess::name); old != both.end()) {
    // The roles are settled once the standby is in sync.
    if (old->pid != 0)
      poll_until(std::chrono::seconds(options.within_s), [&] { return health_of({*old}).front().is_in_sync; });
    if (stands_by(*old)) return finish_switch(home, *old, {});
  }
  const std::vector<ProcessHealth> health = health_of(both);
  const auto primary = std::ranges::find(health, std::optional(true), &ProcessHealth::leads);
  if (primary == health.end())
    return fail(Code::not_found, "no primary with a standby is running in {}; check `hanse site status`", home);
  for (const ProcessHealth& member : health)
    for (const NodeProblem& one : member.problems)
      if (member.leads == false && (one.name == "certificate" || one.subject == failover::kUnfitStandby) &&
          one.severity != "warning")
        return fail(Code::refused, "nothing was changed because {}; {}", one.text, one.fix);
  TRY(check_could_start(primary->process));
  TRY(check_is_synced(both.back()));
  // The standby has its own connection and credentials, so it may be the only one that cannot use etcd.
  if (const auto standby = other_member(primary->process.folder); standby && standby->config.failover.port)
    TRY(node::life_in_etcd(standby->config.failover));
  TRY(check_standby_is_fit(primary->process));
  if (!health_of({primary->process}).front().is_in_sync)
    return fail(Code::refused, "the standby of {} is not in sync; run `hanse site status {}` for details",
                primary->process.name, home);
  LocalProcess old = primary->process;
  TRY(check_restartable(old));
  const SiteJournal journal{.command = kSwitchCommand, .old_primary = old.name, .stops = {old}, .starts = {old}};
  TRY(write_site_journal(home, journal));
  const auto handed_over = hand_over(old, both, options);
  return finish_switch(home, old, handed_over);
}

Result<CertificateReport> site_promote(const std::string& folder, Risks accepted) {
  const bool has_votes = accepted.has(Risk::double_vote);
  const auto config = TRY(node::load_node_config(folder));
  for (const LocalProcess& process : pair_members(folder))
    if (process.pid != 0)
      return fail(Code::in_use, "{} is running; stop both the primary and the standby first", label_of(process));
  const auto lock = TRY(lock_pair(folder));
  TRY(node::finish_incoming_stores(config));
  if (!accepted.has(Risk::data_loss)) TRY(check_has_newest_data(folder, config));
  TRY(node::promote_node(config, has_votes));
  TRY(withdraw_others(folder));
  CertificateReport report;
  report.done.push_back(
      fmt::format("{} will be the primary from its next start{}", config.name,
                  has_votes ? "" : ", and will vote again once the other sealers have committed more blocks"));
  if (!check_is_synced(process_at(folder, role_of_folder(folder))))
    report.next.push_back("the standby's files differ from the node's: hanse site sync " + site_of(folder));
  report.next.push_back(fmt::format(
      "BEFORE YOU START IT, repeat in its directory every revocation that it has not confirmed; it knows only these: "
      "hanse revocation list {}",
      folder));
  report.next.emplace_back(
      config.failover.port ? "start it before the other process, which will set its own databases aside and copy these"
                           : "make sure that the other process never starts again");
  return report;
}

}  // namespace hanse::admin
