// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/pair_checks.hpp"

#include "admin/process/node_pair.hpp"
#include "admin/process/site_journal.hpp"
#include "node/config/group_status.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/promotion.hpp"

namespace hanse::admin {
namespace {

node::NodeConfig running_only(node::NodeConfig config, node::GroupFolder group) {
  group.status = node::GroupStatus::running;
  config.groups = {std::move(group)};
  return config;
}

// Looks at the groups that `home` runs, whose databases must be closed.
bool standby_has_newer_data(const node::NodeConfig& home) {
  if (auto standby = other_member(home.folder)) {
    for (node::GroupFolder& group : standby->config.groups)
      group.status = runs_group(home, group.id) ? node::GroupStatus::running : node::GroupStatus::stopped;
    if (node::has_led_later(standby->config, home)) return true;
  }
  return node::check_freshness(home) == node::Freshness::stale;
}

// The operator has taken [failover] out of the node's config.ini.
Result<void> check_runs_alone(const LocalNode& home) {
  const bool is_promoted = node::read_promotion(home.folder).value_or(std::nullopt).has_value();
  const bool is_standby = TRY(query_is_standby(home));
  const bool may_lead = home.pid != 0 ? !is_standby : is_promoted || !node::has_pair_marks(home.config);
  if (may_lead && !later_leader(home.folder)) return {};
  return fail(Code::refused,
              "{0} has no [failover] section, but its standby may have newer blocks. Restore the section in config.ini "
              "or, if this node was the last primary, stop both processes and run `hanse site promote {0} --accept "
              "double-vote`",
              home.folder);
}

}  // namespace

Result<void> check_member_may_start(const node::NodeConfig& config) {
  const std::string home = pair_members(config.folder).front().folder;
  const SiteJournal journal = read_site_journal(home).value_or(SiteJournal());
  if (config.failover.port && journal.removes_standby && (config.failover.begins_as_standby || journal.is_committed))
    return fail(Code::bad_config, "the standby is only partly removed; run `hanse site remove {} {}` again", home,
                kStandbyName);
  const auto other = other_member(config.folder);
  if (!other || (config.failover.port && other->config.failover.port)) return {};
  if (config.failover.port)
    return fail(Code::bad_config,
                "{} has the same node key and no [failover] section, so both processes could act as primary. Restore "
                "the section there, or leave this process stopped permanently",
                other->folder);
  const bool is_empty_standby = other->folder == home && node::is_given_up(first_running_group(config).data_folder);
  if (other->pid == 0 && !is_empty_standby) return {};
  return fail(Code::bad_config,
              "{} has the same node key and this process has no [failover] section, so both could act as primary. "
              "Restore the section, or see docs/operate/runbooks/sites.md#no-primary",
              other->folder);
}

Result<void> check_may_remove_standby(const LocalNode& home) {
  if (const auto standby = other_member(home.folder); standby && !standby->config.failover.port)
    return fail(Code::refused,
                "{} has no [failover] section; it may have run standalone and may have the only up-to-date ledger",
                standby->folder);
  if (!home.config.failover.port) return check_runs_alone(home);
  if (home.pid != 0 ? !leads(home) : standby_has_newer_data(home.config))
    return fail(Code::refused,
                "{0} must be running as the primary; run `hanse chain start {1}`, then `hanse site switch {1}`",
                home.name, home.folder);
  for (const node::GroupFolder& group : home.config.groups)
    if (group.status == node::GroupStatus::stopped && standby_has_newer_data(running_only(home.config, group)))
      return fail(Code::refused,
                  "the standby has the latest data of stopped group {}. Start that group while the standby is primary "
                  "and then switch back, or remove the group with `hanse group remove`",
                  group.id);
  return {};
}

Result<void> check_pair_may_start_group(const LocalNode& home, const node::GroupFolder& group) {
  if (!home.config.failover.port || home.config.failover.begins_as_standby || runs_group(home.config, group.id))
    return {};
  const bool is_at_standby = standby_has_newer_data(running_only(home.config, group));
  if (!is_at_standby && node::is_given_up(group.data_folder)) return {};  // it has never run
  if (const auto standby = other_member(home.folder); is_at_standby && standby) {
    const node::GroupFolder* copy = find_group(standby->config, group.id);
    if (copy == nullptr || node::is_given_up(copy->data_folder))
      return fail(Code::refused,
                  "{} or its standby previously ran group {} and that database is missing, so neither could become "
                  "primary. Remove the group and the standby, then add the standby again once the group is running",
                  home.name, group.id);
  }
  if (is_at_standby == standby_has_newer_data(home.config)) return {};
  return fail(Code::refused,
              "{0} has the latest data of group {1}, but was not the last primary. Start the site, run `hanse site "
              "switch {2}`, stop the site and repeat this command",
              is_at_standby ? kStandbyName : home.name, group.id, home.folder);
}

}  // namespace hanse::admin
