// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/governance/group_target.hpp"

#include <filesystem>
#include <future>

#include "admin/governance/group_proposal.hpp"
#include "admin/governance/local_group.hpp"
#include "admin/layout/chain_files.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/stale_node.hpp"
#include "base/config_file.hpp"
#include "node/config/memory_budget.hpp"

namespace hanse::admin {
namespace {

using node::GroupFolder;
using node::GroupStatus;

struct FoundingProposal {
  std::string decided_in;
  NumberedProposal numbered;
};

std::set<std::string> genesis_files_in(const std::string& folder) {
  std::set<std::string> files;
  std::error_code failed;
  for (std::filesystem::directory_iterator one(folder, failed), end; one != end; one.increment(failed))
    if (one->path().extension() == ".genesis") files.insert(one->path());
  return files;
}

// `--in` may have named any group.
std::optional<FoundingProposal> proposal_for(const Genesis& genesis, const std::string& folder,
                                             const std::set<std::string>& groups) {
  for (const std::string& id : groups) {
    const auto group = find_local_group(folder, id);
    if (!group || !is_governed(*group->client).value_or(false)) continue;
    const auto committee = ask_committee(*group->client);
    if (!committee) continue;
    if (auto found = find_founding(*group->client, *committee, genesis).value_or(std::nullopt))
      return FoundingProposal{id, std::move(*found)};
  }
  return std::nullopt;
}

std::vector<ProposedGroup> list_proposed_groups(const std::string& folder) {
  std::set<std::string> joined;
  for (const LocalNode& node : load_nodes(folder).value_or(std::vector<LocalNode>()))
    for (const node::GroupFolder& group : node.config.groups) joined.insert(group.id);
  std::vector<ProposedGroup> proposed;
  for (const std::string& file : genesis_files_in(folder)) {
    const auto genesis = Genesis::load(file);
    if (!genesis || joined.contains(genesis->config.group_id)) continue;
    const auto found = proposal_for(*genesis, folder, joined);
    if (!found) continue;
    const ProposalStatus status = found->numbered.proposal.status;
    if (status != ProposalStatus::open && status != ProposalStatus::passed) continue;
    proposed.push_back(
        {genesis->config.group_id, file, found->decided_in, found->numbered.id, status == ProposalStatus::open});
  }
  return proposed;
}

Result<std::vector<LocalNode>> named_among(Result<std::vector<LocalNode>> nodes, const GroupTarget& target) {
  if (!nodes || target.nodes.empty()) return nodes;
  for (const std::string& name : target.nodes)
    if (std::ranges::count(*nodes, name, &LocalNode::name) == 0)
      return fail(Code::not_found, "--node {}: {} has no such node; expected a name such as {}", name, target.folder,
                  nodes->front().name);
  std::erase_if(*nodes, [&](const LocalNode& node) { return std::ranges::count(target.nodes, node.name) == 0; });
  return nodes;
}

// Loads only the list of groups, for a node whose full configuration is invalid.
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

// Describes how the group's state in the process differs from its status file.
std::string process_note(const LocalNode& node, const GroupFolder& group) {
  const bool is_wanted = group.status == GroupStatus::running;
  if (!is_node_running(node)) return is_wanted ? "once the node is started" : "";
  const auto report = node::read_groups_report(active_member(node).folder);
  if (!report) return "";
  const auto found = report->groups.find(group.id);
  const bool is_known = found != report->groups.end();
  if (is_known && !found->second.empty()) return found->second;
  return is_known == is_wanted ? "" : "the node has not applied the change yet; repeat the last command";
}

ListedGroup inspect_group(const LocalNode& node, const GroupFolder& group) {
  const auto present = check_has_folder(group);
  auto genesis = present ? Genesis::load(group.genesis_file) : pass(present);
  const auto readable = read_status(group);
  ListedGroup listed{group.id, std::string(readable ? node::name_of(group.status) : "unknown")};
  if (!readable) listed.note = readable.error().text;
  else listed.note = genesis ? process_note(node, group) : genesis.error().text;
  if (genesis) listed.genesis = std::move(*genesis);
  return listed;
}

Verdict check_groups(const LocalNode& node) {
  Verdict verdict;
  for (const GroupFolder& group : node.config.groups) {
    if (group.status == GroupStatus::removed) continue;
    const ListedGroup listed = inspect_group(node, group);
    if (!listed.genesis || !read_status(group))
      verdict.omit(fmt::format("{} {}: {}", node.name, group.id, listed.note));
    else if (group.status == GroupStatus::running) verdict.add(check_is_current(node, group.id));
    else if (!listed.note.empty()) verdict.fail();
  }
  return verdict;
}

}  // namespace

// A standby's directory stands for its node's, from which it gets its files.
Result<std::vector<LocalNode>> target_nodes(const GroupTarget& target) {
  const bool is_standby = role_of_folder(target.folder) == Role::standby;
  return named_among(load_nodes(is_standby ? site_of(target.folder) : target.folder), target);
}

Result<LockedNodes> lock_target_nodes(const GroupTarget& target, const Notify& notify) {
  auto nodes = TRY(target_nodes(target));
  std::set<std::string> sites;
  for (const LocalNode& node : nodes) {
    TRY(check_follows_folder(node));
    sites.insert(site_of(node.folder));
  }
  SiteLocks locks = TRY(lock_sites(sites, target.command(), notify));
  nodes = TRY(target_nodes(target));  // they may have changed before the locks were taken
  return LockedNodes{std::move(locks), std::move(nodes)};
}

std::vector<ListedNode> list_groups(const std::vector<LocalNode>& nodes, const std::string& id) {
  std::vector<ListedNode> listed;
  for (const LocalNode& node : nodes) {
    const std::size_t default_mb = node::memory_budget_mb_default(kept_group_count(node.config));
    listed.push_back({node.name, node.config.memory_budget_mb.value_or(default_mb)});
    for (const GroupFolder& group : node.config.groups)
      if (id.empty() || group.id == id) listed.back().groups.push_back(inspect_group(node, group));
  }
  return listed;
}

// An unreadable node is reported, and the other nodes are still listed.
Result<GroupListing> group_list(const GroupTarget& target) {
  const auto folders = TRY(node_folders(target.folder));
  std::vector<LocalNode> all;
  std::map<std::string, std::string> errors;
  for (const std::string& folder : folders) {
    auto node = load_node(folder);
    all.push_back(node ? std::move(*node) : node_with_groups_only(folder));
    if (!node) errors[all.back().name] = node.error().text;
  }
  const auto nodes = TRY(named_among(std::move(all), target));
  std::erase_if(errors, [&](const auto& one) { return std::ranges::count(nodes, one.first, &LocalNode::name) == 0; });
  GroupListing listing{
      .errors = std::move(errors), .proposed = list_proposed_groups(target.folder), .nodes = list_groups(nodes, "")};
  std::vector<std::future<Verdict>> checked;  // A hung node must not delay the others.
  for (const LocalNode& node : nodes) {
    if (listing.errors.contains(node.name)) listing.verdict.omit(node.name + ": its configuration cannot be read");
    else checked.push_back(std::async(std::launch::async, check_groups, std::cref(node)));
  }
  for (auto& one : checked) listing.verdict.add(one.get());
  return listing;
}

}  // namespace hanse::admin
