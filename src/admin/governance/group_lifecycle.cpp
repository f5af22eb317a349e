// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/group_lifecycle.hpp"

#include "admin/governance/local_group.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/node_problems.hpp"
#include "admin/process/pair_checks.hpp"
#include "admin/process/site_journal.hpp"
#include "node/stores/closed_group.hpp"
#include "node/stores/open_store.hpp"

namespace hanse::admin {
namespace {

using node::GroupFolder;
using node::GroupStatus;

// Without --node, nodes that do not have the group are dropped from `nodes`.
Result<std::vector<GroupFolder>> folders_of_group(const GroupTarget& target, std::vector<LocalNode>& nodes) {
  std::vector<GroupFolder> folders;
  for (LocalNode& node : std::exchange(nodes, {})) {
    const auto group = TRY(group_folder(node, target.id));
    if (!group && !target.nodes.empty()) return fail(Code::group_not_found, "{} has no group {}", node.name, target.id);
    if (!group) continue;
    folders.push_back(*group);
    nodes.push_back(std::move(node));
  }
  if (!folders.empty()) return folders;
  return fail(Code::group_not_found, "{} has no group \"{}\"; list its groups with `hanse group list`", target.folder,
              target.id);
}

Result<std::set<NodeId>> node_ids_in(const std::vector<GroupFolder>& folders) {
  std::set<NodeId> ids;
  for (const GroupFolder& group : folders) ids.insert(TRY(load_key_file(group.key_file)).public_key);
  return ids;
}

Result<void> check_remaining_quorum(const GroupTarget& target, const GroupMembers& members) {
  const auto why =
      target.accepted.has(Risk::outage) ? std::nullopt : standstill(members.sealers, members.answering, members.voting);
  if (!why) return {};
  return fail(Risk::outage,
              "group {} would lose its quorum: {}. Nothing was changed; to proceed anyway, add --accept outage",
              target.id, *why);
}

// Stopping is harmless if the group has already lost its quorum, or if no other sealer is running.
Result<void> check_may_stop(const GroupTarget& target, const std::vector<GroupFolder>& folders) {
  if (std::ranges::none_of(folders, [](const GroupFolder& one) { return check_has_folder(one).has_value(); }))
    return {};
  auto group = find_local_group(target.folder, target.id);
  const auto runs_it = [&](const LocalNode& node) { return node.pid != 0 && runs_group(node.config, target.id); };
  if (!group && !target.accepted.has(Risk::outage) &&
      std::ranges::any_of(target_nodes(target).value_or(std::vector<LocalNode>()), runs_it))
    return fail(Risk::outage, "cannot check the quorum: {}. To skip the check, add --accept outage",
                group.error().text);
  if (!group || target.accepted.has(Risk::outage) || !check_remaining_quorum(target, group->members)) return {};
  const auto own = TRY(node_ids_in(folders));
  std::erase_if(group->members.answering, [&](const NodeId& id) { return own.contains(id) || !group->has_sealer(id); });
  return group->members.answering.empty() ? Result<void>() : check_remaining_quorum(target, group->members);
}

// Uses the nodes' own health reports, because a member with a different genesis responds but its votes do not count.
Result<void> check_decides(const LocalGroup& group) {
  std::string why;
  for (const LocalNode& node : group.nodes) {
    if (!is_node_running(node) || !runs_group(node.config, group.id)) continue;
    const auto problems = ask_problems(active_member(node).config.rpc).value_or(std::vector<NodeProblem>());
    const auto found = std::ranges::find_if(
        problems, [&](const NodeProblem& one) { return one.group == group.id && one.name == "no_quorum"; });
    if (found == problems.end()) return {};
    why = found->text;
  }
  return fail(Code::refused,
              "group {} cannot commit a membership change: {}. Run `hanse doctor` for advice, or `hanse group remove` "
              "to remove the group locally without leaving it",
              group.id, why);
}

// Returns the proposals that still need votes. Each removal is sent through a remaining node if possible, and otherwise
// through the leaving node.
Result<std::vector<OpenProposal>> take_out_of_group(const GroupTarget& target,
                                                    const std::vector<GroupFolder>& folders) {
  const auto group = find_local_group(target.folder, target.id);
  if (!group)
    return fail(group.error(),
                "{}. A node must be running the group to leave it; if it has already left, use `hanse group stop`",
                group.error().text);
  const auto leaving = TRY(node_ids_in(folders));
  const auto order = TRY(plan_departures(target, group->members, leaving));
  TRY(order.empty() ? Result<void>() : check_decides(*group));
  std::map<NodeId, net::ServerUrl> urls;
  for (const LocalNode& node : group->nodes) {
    const auto url =
        is_node_running(node) && runs_group(node.config, target.id) ? native_url(node.config) : std::nullopt;
    if (!url) continue;
    if (const auto key = load_key_file(group->part_of(node)->key_file)) urls[key->public_key] = *url;
  }
  const auto stays = std::ranges::find_if(
      urls, [&](const auto& one) { return !leaving.contains(one.first) && group->has_sealer(one.first); });
  std::vector<OpenProposal> open;
  for (const NodeId& id : order) {
    const auto way = stays != urls.end() ? stays : urls.find(id);
    if (way == urls.end()) return fail(Code::unreachable, "a node must be running group {} to leave it", target.id);
    MemberOrder departure{way->second, target.id, id, Step::leave, 1, target.accepted};
    departure.accepted.add(Risk::data_loss);  // A node that leaves a group keeps its database.
    const auto changed = TRY(change_member(departure, {target.from, target.accounts, group->nodes}));
    if (const std::optional<OpenProposal>& proposal = changed) open.push_back(*proposal);
  }
  return open;
}

// `group leave` writes the journals only after the group has removed the nodes.
bool resumes_departure(const GroupTarget& target, const std::vector<LocalNode>& nodes) {
  const auto is_journaled = [&](const LocalNode& node) {
    return read_site_journal(site_of(node.folder)).value_or(SiteJournal()).command == target.command();
  };
  const auto has_left = [&](const LocalNode& node) {
    return is_journaled(node) || !runs_group(node.config, target.id);
  };
  return std::ranges::any_of(nodes, is_journaled) && std::ranges::all_of(nodes, has_left);
}

std::string steps_after_departure(const GroupTarget& target, const std::vector<LocalNode>& nodes) {
  std::string text;
  for (const LocalNode& node : nodes)
    if (runs_group(node.config, target.id))
      text += fmt::format(
          "{0} has left group {1}. It has a standby, so it keeps the group open until you stop both processes, run "
          "`hanse group stop {2} {1}`, and start them again.\n",
          node.name, target.id, node.folder);
  return text +
         fmt::format(
             "A governor keeps its vote until `hanse proposal new DIR governor ACCOUNT 0 --group {}` has passed.\n",
             target.id);
}

}  // namespace

Result<GroupChange> change_group_status(const GroupTarget& target, GroupVerb verb, const Notify& notify) {
  LockedNodes locked = TRY(lock_target_nodes(target, notify));
  std::vector<LocalNode>& nodes = locked.nodes;
  const auto folders = TRY(folders_of_group(target, nodes));
  if (const auto stopped = check_pairs_stopped(nodes); !stopped && verb != GroupVerb::leave) return pass(stopped);
  std::vector<GroupStatus> wanted;
  wanted.reserve(nodes.size());
  for (const LocalNode& node : nodes) {  // check all nodes before changing any
    wanted.push_back(TRY(next_group_status(verb, node, folders[wanted.size()])));
  }
  if (verb == GroupVerb::leave && !resumes_departure(target, nodes)) {
    const auto open = TRY(take_out_of_group(target, folders));
    if (!open.empty()) return GroupChange{.undecided = open};
  }
  if (verb == GroupVerb::stop || verb == GroupVerb::remove) TRY(check_may_stop(target, folders));
  const auto write_status = [&](std::size_t i) { return set_group_status(nodes[i], folders[i], wanted[i]); };
  TRY(apply_group_change(nodes, target.id, target.command(), write_status, notify));
  return GroupChange{list_groups(nodes, target.id),
                     verb == GroupVerb::leave ? steps_after_departure(target, nodes) : ""};
}

namespace {

// A group that is set to run but cannot open its database would keep the whole node from starting.
Result<void> check_has_ledger_to_start(const LocalNode& node, const GroupFolder& group) {
  const node::StoreState state = node::store_state(group.data_folder);
  if (state != node::StoreState::missing && state != node::StoreState::lost) return {};
  const auto own = TRY(node::identity_of(group, group.genesis_file));
  if (state == node::StoreState::lost && node::can_fetch_again({group.data_folder, own.genesis, own.key.public_key}))
    return {};
  return fail(Code::refused,
              "{} cannot start group {}, because its ledger is lost or was pruned. Move {} aside if it exists, and run "
              "`hanse restore BACKUP {} --group {}`; see docs/operate/runbooks/recovery.md#lost-disk",
              node.name, group.id, group.data_folder, node.folder, group.id);
}

}  // namespace

Result<GroupStatus> next_group_status(GroupVerb verb, const LocalNode& node, const GroupFolder& group) {
  const bool is_removed = group.status == GroupStatus::removed;
  if (verb == GroupVerb::recover && is_removed && node.config.storage == node::StorageEngine::memory)
    return fail(Code::refused, "{} stores blocks and votes in memory, so group {} cannot be recovered", node.name,
                group.id);
  if (verb == GroupVerb::recover) return is_removed ? GroupStatus::stopped : group.status;
  if (verb == GroupVerb::start && is_removed)
    return fail(
        Code::refused,
        "group {} was removed from {}; restore it with `hanse group recover`, or select other nodes with --node",
        group.id, node.name);
  if (verb == GroupVerb::start) {
    TRY(check_pair_may_start_group(node, group));
    if (group.status == GroupStatus::stopped && !node.config.failover.port) TRY(check_has_ledger_to_start(node, group));
    return GroupStatus::running;
  }
  if (runs_group(node.config, group.id) &&
      std::ranges::count(node.config.groups, GroupStatus::running, &GroupFolder::status) == 1)
    return fail(Code::refused, "{} is the last running group on {}; use `hanse chain stop` or `hanse node remove`",
                group.id, node.name);
  if (verb != GroupVerb::remove && node.pid != 0 && node.config.storage == node::StorageEngine::memory)
    return fail(Code::refused,
                "{} stores blocks in memory and would lose the ledger of {}; the group can only be removed", node.name,
                group.id);
  return verb == GroupVerb::remove || is_removed ? GroupStatus::removed : GroupStatus::stopped;
}

// The quorum must hold after each single departure.
Result<std::vector<NodeId>> plan_departures(const GroupTarget& target, GroupMembers members,
                                            const std::set<NodeId>& leaving) {
  std::vector<NodeId> order;
  for (const NodeId& id : leaving) {
    const bool sealed = std::erase_if(members.sealers, [&](const Sealer& one) { return one.node == id; }) != 0;
    if (sealed || std::ranges::count(members.observers, id) != 0) order.push_back(id);
    if (members.sealers.empty())
      return fail(
          Code::refused,
          "group {} would have no sealers left; select the leaving nodes with --node, or use `hanse group remove`",
          target.id);
    TRY(sealed ? check_remaining_quorum(target, members) : Result<void>());
  }
  return order;
}

}  // namespace hanse::admin
