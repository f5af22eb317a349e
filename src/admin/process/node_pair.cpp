// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/node_pair.hpp"

#include <algorithm>
#include <filesystem>

#include "admin/process/monitoring_client.hpp"
#include "admin/process/node_client.hpp"
#include "node/config/group_status.hpp"
#include "node/stores/open_store.hpp"
#include "node/stores/promotion.hpp"
#include "os/poll_until.hpp"
#include "server/standby/stale_access.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;

// A process closes its console port for a moment when its role changes.
constexpr std::chrono::seconds kRoleReportedWithin{5};

// Returns nothing for a process that does not respond or has no standby.
std::optional<bool> query_is_primary(const LocalProcess& process) {
  if (process.pid == 0 || !is_node(process.role)) return std::nullopt;
  const auto config = node::load_node_config(process.folder);
  if (!config) return std::nullopt;
  const auto status = query_process_status(config->rpc);
  return status ? status->is_primary : std::nullopt;
}

Result<node::Freshness> freshness_of_member(const LocalNode& member) {
  if (!member.config.failover.port) return node::Freshness::current;
  if (member.pid == 0) return node::check_freshness(member.config);
  const bool is_standby = TRY(query_is_standby(member));
  return is_standby ? node::Freshness::stale : node::Freshness::current;
}

bool has_any_database(const node::NodeConfig& config) {
  return std::ranges::any_of(config.groups,
                             [](const node::GroupFolder& group) { return !node::is_given_up(group.data_folder); });
}

}  // namespace

// The standby is recognised by its directory's name, because a promoted one may have no [failover] section.
Processes pair_members(const std::string& folder) {
  std::error_code ignored;
  fs::path home = fs::canonical(folder, ignored);
  if (home.empty()) home = folder;
  if (home.filename() == kStandbyName && fs::exists(home.parent_path() / "config.ini", ignored))
    home = home.parent_path();
  Processes members{process_at(home, role_of_folder(home))};
  std::ranges::move(standbys_in(home), std::back_inserter(members));
  return members;
}

std::optional<LocalNode> other_member(const std::string& folder) {
  for (const LocalProcess& member : pair_members(folder)) {
    if (std::error_code ignored; fs::equivalent(member.folder, folder, ignored)) continue;
    if (auto config = node::load_node_config(member.folder)) return LocalNode{member, std::move(*config)};
  }
  return std::nullopt;
}

bool has_remote_member(const node::NodeConfig& config) {
  return config.failover.port && pair_members(config.folder).size() == 1;
}

bool leads(const LocalProcess& process) { return query_is_primary(process) == true; }

bool stands_by(const LocalProcess& process) {
  const auto config = node::load_node_config(process.folder);
  return config && config->failover.port && query_is_primary(process) == false;
}

Result<bool> query_is_standby(const LocalProcess& process) {
  if (process.pid == 0) return false;
  const auto config = TRY(node::load_node_config(process.folder));
  Result<rpc::ProcessStatus> status;
  poll_until(kRoleReportedWithin, [&] {
    status = query_process_status(config.rpc);
    return status || !has_console(config.rpc);
  });
  if (status) return status->is_primary == false;
  return fail(Code::refused,
              "{} is running but does not report whether it is the primary, so its data may be outdated: {}. Stop it, "
              "or check its [rpc] console_port",
              label_of(process), status.error().text);
}

bool has_newer_files(const LocalProcess& standby) {
  return !node::recorded_stale_access(site_of(standby.folder)).empty() && !leads(standby);
}

bool is_node_running(const LocalNode& node) {
  if (node.pid != 0 || !node.config.failover.port) return node.pid != 0;
  if (const auto other = other_member(node.folder)) return other->pid != 0;
  if (nodes_of_site(node.folder).size() > 1) return false;  // another node could be serving the RPC service
  const auto url = native_url(node.config);
  return url && answers(*url, first_running_group(node.config).id);
}

LocalNode active_member(const LocalNode& node) {
  if (!node.config.failover.port) return node;
  const auto other = other_member(node.folder);
  return other && other->pid != 0 && (node.pid == 0 || leads(*other)) ? *other : node;
}

std::optional<LocalProcess> later_leader(const std::string& folder) {
  const auto own = node::load_node_config(folder);
  const auto other = own ? other_member(folder) : std::nullopt;
  if (!other) return std::nullopt;
  if (own->failover.port && !other->config.failover.port) return *other;  // it has continued alone
  if (leads(*other)) return *other;
  if (other->pid != 0) return std::nullopt;
  if (const LocalProcess self = process_at(folder, Role::node); self.pid != 0) {
    const bool waits_for_other = stands_by(self) && has_any_database(other->config) &&
                                 node::check_freshness(other->config) == node::Freshness::current;
    return waits_for_other ? std::optional<LocalProcess>(*other) : std::nullopt;
  }
  if (!own->failover.port && !node::has_pair_marks(*own)) return std::nullopt;
  return node::has_led_later(other->config, *own) ? std::optional<LocalProcess>(*other) : std::nullopt;
}

Result<CurrentMember> current_member(const std::string& folder) {
  const auto later = later_leader(folder);
  auto member = TRY(load_node(later ? later->folder : folder));
  CurrentMember current{.node = std::move(member)};
  const auto other = other_member(current.node.folder);
  // A node that has lost all its databases has no newer copy that a command could overlook.
  if (other && !has_any_database(current.node.config) && !has_any_database(other->config)) return current;
  const node::Freshness freshness = TRY(freshness_of_member(current.node));
  current.is_stale = freshness == node::Freshness::stale;
  if (current.is_stale)
    current.warning = fmt::format(
        "{0} was not the last primary of its pair and may be missing blocks and votes. Run the command on the other "
        "member's machine. If that member's databases are lost, run `hanse site promote {0}` first",
        current.node.folder);
  else if (freshness == node::Freshness::unknown && (!other || !has_any_database(other->config)))
    current.warning = fmt::format(
        "etcd cannot confirm that {} was the last primary of its pair: check that the other member has not taken over",
        current.node.folder);
  return current;
}

Result<std::vector<node::NodeLock>> lock_pair(const std::string& folder) {
  std::vector<node::NodeLock> locks;
  for (const LocalProcess& member : pair_members(folder)) locks.push_back(TRY(node::NodeLock::take(member.folder)));
  return locks;
}

}  // namespace hanse::admin
