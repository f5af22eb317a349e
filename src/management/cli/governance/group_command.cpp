// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// hanse group list, start, stop, leave, remove and recover.
#include "management/cli/governance/group_command.hpp"

#include <CLI/CLI.hpp>
#include <filesystem>

#include "base/config_file.hpp"
#include "management/admin/chain/chain_files.hpp"
#include "management/cli/governance/group_usage.hpp"
#include "management/admin/chain/invitation.hpp"
#include "management/admin/governance/local_group.hpp"
#include "management/admin/governance/member_order.hpp"
#include "management/admin/site/node_pair.hpp"
#include "management/admin/client/node_problems.hpp"
#include "management/admin/site/pair_checks.hpp"
#include "management/admin/governance/proposed_groups.hpp"
#include "management/admin/site/site_change.hpp"
#include "management/admin/site/site_journal.hpp"

namespace hanse::cli {
namespace {

using node::GroupFolder;
using node::GroupStatus;

enum class GroupVerb : std::uint8_t { start, stop, leave, remove, recover };

Result<std::vector<LocalNode>> named_among(Result<std::vector<LocalNode>> nodes, const GroupTarget& target) {
  if (!nodes || target.nodes.empty()) return nodes;
  for (const std::string& name : target.nodes)
    if (std::ranges::count(*nodes, name, &LocalNode::name) == 0)
      return fail(Code::not_found, "--node {}: {} has no such node; one is {}", name, target.folder,
                  nodes->front().name);
  std::erase_if(*nodes, [&](const LocalNode& node) { return std::ranges::count(target.nodes, node.name) == 0; });
  return nodes;
}

// A standby's directory stands for its node's, from which it gets its files.
Result<std::vector<LocalNode>> target_nodes(const GroupTarget& target) {
  const bool is_standby = role_of_folder(target.folder) == Role::standby;
  return named_among(load_nodes(is_standby ? site_of(target.folder) : target.folder), target);
}

// Of a node whose configuration cannot be loaded: it has only the groups that its file names, if any.
LocalNode node_with_groups_only(const std::string& folder) {
  LocalNode node{process_at(folder, Role::node), {}};
  if (auto file = ConfigFile::load(folder + "/config.ini"))
    for (const std::string& id : file->keys("groups")) {
      GroupFolder& group = node.config.groups.emplace_back(
          node::group_in(id, std::filesystem::path(folder) / file->text_or("groups", id, "")));
      group.status = read_status(group).value_or(GroupStatus::running);
    }
  return node;
}

// Where the process is not as the folder says.
std::string process_note(const LocalNode& node, const GroupFolder& group) {
  const bool is_wanted = group.status == GroupStatus::running;
  if (!is_node_running(node)) return is_wanted ? "once the node is started" : "";
  const auto report = node::read_groups_report(active_member(node).folder);
  if (!report) return "";
  const auto found = report->groups.find(group.id);
  const bool is_known = found != report->groups.end();
  if (is_known && !found->second.empty()) return found->second;
  return is_known == is_wanted ? "" : "the node has not followed yet: repeat the last command";
}

// Without --node, those that do not have the group are passed over.
Result<std::vector<GroupFolder>> folders_of_group(const GroupTarget& target, std::vector<LocalNode>& nodes) {
  std::vector<GroupFolder> folders;
  for (LocalNode& node : std::exchange(nodes, {})) {
    const auto found = group_folder(node, target.id);
    if (!found) return pass(found);
    const std::optional<GroupFolder>& group = *found;
    if (group) folders.push_back(*group), nodes.push_back(std::move(node));
    else if (!target.nodes.empty()) return fail(Code::group_not_found, "{} has no group {}", node.name, target.id);
  }
  if (!folders.empty()) return folders;
  return fail(Code::group_not_found, "{} has no group \"{}\"; `hanse group list` shows those that it has",
              target.folder, target.id);
}

Result<GroupStatus> status_after(GroupVerb verb, const LocalNode& node, const GroupFolder& group) {
  const bool is_removed = group.status == GroupStatus::removed;
  if (verb == GroupVerb::recover && is_removed && node.config.storage == node::StorageEngine::memory)
    return fail(Code::refused, "{} keeps its blocks and votes in memory: those of {} are gone", node.name, group.id);
  if (verb == GroupVerb::recover) return is_removed ? GroupStatus::stopped : group.status;
  if (verb == GroupVerb::start && is_removed)
    return fail(Code::refused,
                "group {} was removed from {}: `hanse group recover` brings it back, and --node names other nodes",
                group.id, node.name);
  if (verb == GroupVerb::start) {
    if (const auto current = check_pair_may_start_group(node, group); !current) return pass(current);
    return GroupStatus::running;
  }
  if (runs_group(node.config, group.id) &&
      std::ranges::count(node.config.groups, GroupStatus::running, &GroupFolder::status) == 1)
    return fail(Code::refused, "{} is the last group that {} runs: use `hanse chain stop` or `hanse node remove`",
                group.id, node.name);
  if (verb != GroupVerb::remove && node.pid != 0 && node.config.storage == node::StorageEngine::memory)
    return fail(Code::refused,
                "{} keeps its blocks in memory, and would forget those of {}: it can only remove the group", node.name,
                group.id);
  return verb == GroupVerb::remove || is_removed ? GroupStatus::removed : GroupStatus::stopped;
}

Result<std::set<NodeId>> node_ids_in(const std::vector<GroupFolder>& folders) {
  std::set<NodeId> ids;
  for (const GroupFolder& group : folders) {
    const auto key = load_key_file(group.key_file);
    if (!key) return pass(key);
    ids.insert(key->public_key);
  }
  return ids;
}

Result<void> check_keeps_quorum(const GroupTarget& target, const GroupMembers& members) {
  const auto why = target.force ? std::nullopt : standstill(members.sealers, members.answering, members.voting);
  if (!why) return {};
  return fail(Code::refused, "group {} would stand still: {}. Nothing was changed; --force does it nevertheless",
              target.id, *why);
}

// Nobody is harmed where the group stands still already, or where no other sealer runs.
Result<void> check_may_stop(const GroupTarget& target, const std::vector<GroupFolder>& folders) {
  if (std::ranges::none_of(folders, [](const GroupFolder& one) { return check_has_folder(one).has_value(); }))
    return {};
  auto group = find_local_group(target.folder, target.id);
  const auto runs_it = [&](const LocalNode& node) { return node.pid != 0 && runs_group(node.config, target.id); };
  if (!group && !target.force && std::ranges::any_of(target_nodes(target).value_or(std::vector<LocalNode>()), runs_it))
    return fail(Code::refused, "the quorum cannot be checked: {}. --force goes on without that", group.error().text);
  if (!group || target.force || !check_keeps_quorum(target, group->members)) return {};
  const auto own = node_ids_in(folders);
  if (!own) return pass(own);
  std::erase_if(group->members.answering,
                [&](const NodeId& id) { return own->contains(id) || !group->has_sealer(id); });
  return group->members.answering.empty() ? Result<void>() : check_keeps_quorum(target, group->members);
}

// Those of `leaving` that are members, if the group goes on after each of them.
Result<std::vector<NodeId>> departures(const GroupTarget& target, GroupMembers members,
                                       const std::set<NodeId>& leaving) {
  std::vector<NodeId> order;
  for (const NodeId& id : leaving) {
    const bool sealed = std::erase_if(members.sealers, [&](const Sealer& one) { return one.node == id; }) != 0;
    if (sealed || std::ranges::count(members.observers, id) != 0) order.push_back(id);
    if (members.sealers.empty())
      return fail(Code::refused,
                  "group {} would have no sealer left: --node names who leaves, and `hanse group remove` ends it",
                  target.id);
    if (const auto kept = sealed ? check_keeps_quorum(target, members) : Result<void>(); !kept) return pass(kept);
  }
  return order;
}

// By the nodes' own judgement: a member with another genesis answers, and still is not heard.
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
              "group {} cannot decide that anybody leaves: {}. `hanse doctor` says what to do; `hanse group remove` "
              "gives the group up here without a decision",
              group.id, why);
}

// Answers the proposals that wait for votes. The order goes through a node that stays, or else through the one that
// leaves, which is a member until then.
Result<std::vector<OpenProposal>> take_out_of_group(const GroupTarget& target,
                                                    const std::vector<GroupFolder>& folders) {
  const auto group = find_local_group(target.folder, target.id);
  const auto leaving = node_ids_in(folders);
  if (!group)
    return fail(group.error().code,
                "{}. A node must run the group to leave it; if it has left already, use `hanse group stop`",
                group.error().text);
  if (!leaving) return pass(leaving);
  const auto order = departures(target, group->members, *leaving);
  if (!order) return pass(order);
  if (const auto decides = order->empty() ? Result<void>() : check_decides(*group); !decides) return pass(decides);
  std::map<NodeId, std::string> urls;
  for (const LocalNode& node : group->nodes) {
    const auto url =
        is_node_running(node) && runs_group(node.config, target.id) ? native_url(node.config) : std::nullopt;
    if (!url) continue;
    if (const auto key = load_key_file(group->part_of(node)->key_file)) urls[key->public_key] = *url;
  }
  const auto stays = std::ranges::find_if(
      urls, [&](const auto& one) { return !leaving->contains(one.first) && group->has_sealer(one.first); });
  std::vector<OpenProposal> open;
  for (const NodeId& id : *order) {
    const auto way = stays != urls.end() ? stays : urls.find(id);
    if (way == urls.end()) return fail(Code::unreachable, "a node must run group {} to leave it", target.id);
    const auto changed =
        change_member({way->second, target.id, id, Step::leave}, {target.from, target.accounts, group->nodes});
    if (!changed) return pass(changed);
    if (const std::optional<OpenProposal>& proposal = *changed) open.push_back(*proposal);
  }
  return open;
}

Answer undecided_departure(const GroupTarget& target, const std::vector<OpenProposal>& open) {
  std::string text;
  JsonWriter json;
  json.begin_object().key("proposals").begin_array();
  for (const OpenProposal& one : open) {
    text += fmt::format("proposal {} is not decided yet: {}\n", one.id, one.votes);
    json.number(one.id);
  }
  text += fmt::format(
      "Governors vote with `hanse proposal vote DIR NUMBER --group {}`. The group runs here until you repeat this "
      "command.\n",
      target.id);
  return {text, json.end_array().end_object().take()};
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

Result<Answer> change_group_status(const GroupTarget& target, GroupVerb verb, std::vector<LocalNode>& nodes) {
  const auto folders = folders_of_group(target, nodes);
  if (!folders) return pass(folders);
  if (const auto stopped = check_pairs_stopped(nodes); !stopped && verb != GroupVerb::leave) return pass(stopped);
  std::vector<GroupStatus> wanted;
  for (const LocalNode& node : nodes) {  // all of them before the first is changed
    const auto status = status_after(verb, node, (*folders)[wanted.size()]);
    if (!status) return pass(status);
    wanted.push_back(*status);
  }
  if (verb == GroupVerb::leave && !resumes_departure(target, nodes)) {
    const auto open = take_out_of_group(target, *folders);
    if (!open) return pass(open);
    if (!open->empty()) return undecided_departure(target, *open);
  }
  auto done = verb == GroupVerb::stop || verb == GroupVerb::remove ? check_may_stop(target, *folders) : Result<void>();
  const auto write_status = [&](std::size_t i) { return set_group_status(nodes[i], (*folders)[i], wanted[i]); };
  if (done) done = apply_group_change(nodes, target.id, target.command(), write_status);
  if (!done) return pass(done);
  Answer answer = list_groups(nodes, target.id, JsonWriter().begin_object());
  if (verb == GroupVerb::leave) answer.text += steps_after_departure(target, nodes);
  return answer;
}

// A node that cannot be read is named, and does not keep the others from being listed.
Result<Answer> group_list(const GroupTarget& target) {
  const auto folders = node_folders(target.folder);
  if (!folders) return pass(folders);
  std::vector<LocalNode> all;
  std::map<std::string, std::string> errors;
  for (const std::string& folder : *folders) {
    auto node = load_node(folder);
    all.push_back(node ? std::move(*node) : node_with_groups_only(folder));
    if (!node) errors[all.back().name] = node.error().text;
  }
  const auto nodes = named_among(std::move(all), target);
  if (!nodes) return pass(nodes);
  std::erase_if(errors, [&](const auto& one) { return std::ranges::count(*nodes, one.first, &LocalNode::name) == 0; });
  std::string notes;
  JsonWriter json;
  json.begin_object().key("errors").begin_array();
  for (const auto& [name, text] : errors) {
    notes += fmt::format("error: {}: {}\n", name, text);
    json.begin_object().key("node").text(name).key("text").text(text).end_object();
  }
  notes += list_proposed_groups(target.folder, json.end_array());
  Answer answer = list_groups(*nodes, "", json);
  answer.text += notes;
  if (!errors.empty()) answer.exit_code = kFailed;
  return answer;
}

void add_status_verb(Commands& commands, CLI::App& group, GroupVerb verb, const std::string& name,
                     const std::string& description) {
  const auto target = std::make_shared<GroupTarget>();
  target->verb = name;
  CLI::App& app = commands.add(
      group, name, description, fmt::format("hanse group {} /tmp/chain trade --node node3", name),
      [target, verb](Format) { return change_groups(*target, std::bind_front(change_group_status, *target, verb)); });
  add_target_options(app, *target);
  app.add_option("GROUP", target->id, "the group's id")->required();
  if (verb == GroupVerb::leave) add_signer_options(app, *target);
  if (verb != GroupVerb::start && verb != GroupVerb::recover)
    app.add_flag("--force", target->force, "also where the group would stand still");
}

}  // namespace

void add_target_options(CLI::App& app, GroupTarget& target) {
  app.add_option("DIR", target.folder, "the folder of a chain, an organisation or a node")->required();
  app.add_option("--node", target.nodes, "only these nodes of the folder, as node0,node1")
      ->delimiter(',')
      ->allow_extra_args(false);
}

void add_signer_options(CLI::App& app, GroupTarget& target) {
  app.add_option("--from", target.from,
                 "who signs, as for `hanse contract send`; without it the governance keys in the folder");
  app.add_option("--accounts", target.accounts, "the folder that keeps the accounts")->capture_default_str();
}

Result<Answer> change_groups(const GroupTarget& target, const GroupAction& action) {
  const auto named = target_nodes(target);
  if (!named) return pass(named);
  std::set<std::string> sites;
  for (const LocalNode& node : *named) {
    if (const auto follows = check_follows_folder(node); !follows) return pass(follows);
    sites.insert(site_of(node.folder));
  }
  return run_site_command(sites, target.command(), [&] {
    auto nodes = target_nodes(target);  // again, under the locks
    return nodes ? action(*nodes) : pass(nodes);
  });
}

Answer list_groups(const std::vector<LocalNode>& nodes, const std::string& id, JsonWriter& object) {
  std::string text;
  object.key("groups").begin_array();
  for (const LocalNode& node : nodes) {
    const auto budget_mb = node.config.memory_budget_mb;
    text += budget_mb ? fmt::format("{}, memory budget {} MiB\n", node.name, *budget_mb) : node.name + "\n";
    for (const GroupFolder& group : node.config.groups) {
      if (!id.empty() && group.id != id) continue;
      const auto present = check_has_folder(group);
      const auto genesis = present ? Genesis::load(group.genesis_file) : pass(present);
      const auto readable = read_status(group);
      const std::string_view status = readable ? node::name_of(group.status) : "unknown";
      const std::string note = !readable ? readable.error().text
                               : genesis ? process_note(node, group)
                                         : genesis.error().text;
      text += fmt::format("  {:<12}  {}", group.id, status);
      object.begin_object().key("node").text(node.name).key("group").text(group.id).key("status").text(status);
      if (genesis) {
        const std::string_view suite = genesis->config.suite == Suite::sm ? "sm" : "standard";
        const std::string_view consensus = hanse::name_of(consensus_of(genesis->config));
        text += fmt::format("  {:<5}  {:<8}  {}", consensus, suite, spoken_digest(*genesis));
        object.key("consensus").text(consensus).key("suite").text(suite).key("digest").text(spoken_digest(*genesis));
      }
      text += note.empty() ? "\n" : fmt::format("  ({})\n", note);
      object.key("note").text(note);
      if (budget_mb) object.key("memory_budget_mb").number(std::uint64_t{*budget_mb});
      object.end_object();
    }
  }
  return {text, object.end_array().end_object().take()};
}

void add_group(Commands& commands) {
  CLI::App& group = commands.noun("group", "the ledgers of a chain, which come and go while its nodes run");
  const auto target = std::make_shared<GroupTarget>();
  add_target_options(commands.add(group, "list", "the groups of each node, with the digits of their geneses",
                                  "hanse group list /tmp/chain", [target](Format) { return group_list(*target); }),
                     *target);
  add_group_founding(commands, group);
  add_status_verb(commands, group, GroupVerb::start, "start", "run a group that was stopped");
  add_status_verb(commands, group, GroupVerb::stop, "stop", "stop a group on these nodes, which stay its members");
  add_status_verb(commands, group, GroupVerb::leave, "leave", "take these nodes out of a group, then stop it there");
  add_status_verb(commands, group, GroupVerb::remove, "remove", "stop a group and put it out of use; its data stays");
  add_status_verb(commands, group, GroupVerb::recover, "recover", "bring a removed group back, as a stopped one");
  add_group_usage(commands, group);
}

}  // namespace hanse::cli
