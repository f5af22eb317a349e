// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/chain_control.hpp"

#include <future>

#include "admin/layout/chain_files.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/node_problems.hpp"
#include "admin/process/site_journal.hpp"
#include "admin/process/stale_node.hpp"
#include "admin/site/site_change.hpp"
#include "node/config/group_status.hpp"
#include "node/journal/change_journal.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

// A site must not start from half of a change. A failure here holds up no other site.
void resume_site_commands(const std::string& folder, const Notify& notify) {
  for (const std::string& node : node_folders(folder).value_or(std::vector<std::string>())) {
    if (const auto recovered = node::recover_journaled_files(node); !recovered)
      notify("warning: " + recovered.error().text);
    const std::string site = site_of(node);
    if (!find_unfinished_command(site)) continue;
    const auto resumed = lock_sites({site}, "chain start DIR", notify);
    if (!resumed) notify("warning: " + resumed.error().text);
  }
}

NodeReport query_node(const std::string& folder, const std::string& group_id) {
  NodeReport row{.folder = folder, .config = {}, .pid = node::running_process(folder)};
  auto config = node::load_node_config(folder);
  if (!config) {
    row.problem = config.error().text;
    return row;
  }
  row.config = std::move(*config);
  if (row.pid == node::kForeignPid) {  // Its ports may belong to a different node in this container.
    row.problem = "runs in another container; run this command there";
    return row;
  }
  const auto url = native_url(*row.config);
  const node::GroupFolder* named = find_group(*row.config, group_id);
  const LocalNode own{process_at(folder, Role::node), *row.config};
  if (!is_node_running(own)) {
    row.problem = "not running";
  } else if (named != nullptr && named->status != node::GroupStatus::running) {
    row.problem = fmt::format("group {} is {} on this node; run `hanse group {}`", group_id, name_of(named->status),
                              named->status == node::GroupStatus::stopped ? "start" : "recover");
  } else if (!url) {
    row.problem = row.config->site.rpc_port ? "running, but none of its RPC services is running on this machine"
                                            : "running without a native RPC port";
  } else if (auto status =
                 ask_own_status(*row.config, *url, group_id.empty() ? first_running_group(*row.config).id : group_id)) {
    row.status = std::move(*status);
  } else {
    row.problem = status.error().text;
  }
  return row;
}

// Returns why the node could not commit a transaction, or nothing if it could. A node reports a lost quorum only after
// a delay, and only on its metrics port, so its peers are counted too.
std::optional<std::string> why_not_ready(const node::NodeConfig& config, const std::vector<NodeProblem>& problems,
                                         const std::string& group_id) {
  for (const NodeProblem& one : problems)
    if ((one.group.empty() || one.group == group_id) && prevents_readiness(one)) return one.text;
  const auto members = ask_members(native_url(config).value_or(""), group_id);
  if (!members) return members.error().text;
  const auto why = standstill(members->sealers, members->answering, members->voting);
  return why ? std::optional("no quorum: " + *why) : std::nullopt;
}

Verdict verdict_of_group(const LocalProcess& process, std::vector<NodeProblem> problems, const std::string& group_id) {
  std::erase_if(problems, [&](const NodeProblem& one) {
    const bool is_other_group = !group_id.empty() && !one.group.empty() && one.group != group_id;
    return is_other_group || (one.severity == "warning" && one.name != "health");
  });
  return verdict_of(label_of(process), problems);
}

NodeReport check_node(const LocalProcess& process, const std::string& group_id) {
  NodeReport row = query_node(process.folder, group_id);
  Verdict verdict;
  if (!row.status) verdict.omit(fmt::format("{}: {}", process.name, row.problem));
  if (row.config) {
    const LocalNode own{process, *row.config};
    if (const LocalNode active = active_member(own); active.pid != 0) {
      const auto problems = ask_problems(active.config.rpc);
      if (problems) row.problems = *problems;
      else if (row.status) verdict.omit(fmt::format("{}: {}", process.name, problems.error().text));
    }
    const node::GroupFolder* named = find_group(own.config, group_id);
    if (!group_id.empty() && (named == nullptr || named->status == node::GroupStatus::removed)) return row;
    if (row.status) {
      const std::string& id = group_id.empty() ? first_running_group(own.config).id : group_id;
      const Verdict current = check_is_current(own, id);
      verdict.add(current);
      row.is_stale = !current.has_passed();
      row.obstacle = why_not_ready(own.config, row.problems, id);
    }
  }
  if (row.obstacle) verdict.fail();
  verdict.add(verdict_of_group(process, row.problems, group_id));
  row.verdict = verdict;
  return row;
}

}  // namespace

Result<StartedChain> start_chain(const std::string& folder, unsigned wait_s, const Notify& notify) {
  resume_site_commands(folder, notify);
  Processes processes = TRY(processes_in(folder));
  std::vector<std::string> errors = start_each(processes, {.within_s = wait_s});
  return StartedChain{std::move(processes), std::move(errors)};
}

Result<StoppedChain> stop_chain(const std::string& folder, const Notify& notify) {
  const Processes processes = TRY(processes_in(folder));
  warn_of_lost_quorums(processes, "until the stopped nodes are restarted", notify);
  const auto outcomes = TRY(stop_all(processes));
  std::vector<std::string> notes;
  for (const LocalProcess& stopped : processes)
    for (const LocalProcess& other : nodes_of_site(stopped.folder))
      if (other.pid != 0 && other.folder != stopped.folder)
        notes.push_back(fmt::format("{} is still running, without the services of {}", other.folder, stopped.name));
  for (const LocalProcess& stopped : processes)
    if (const auto node = load_node(stopped.folder); node && has_remote_member(node->config))
      notes.push_back(
          fmt::format("the other member of {}'s pair is on another machine, and was not stopped", stopped.name));
  return StoppedChain{processes, outcomes, std::move(notes)};
}

Result<ChainStatus> query_chain_status(const std::string& folder, const std::string& group_id) {
  const auto processes = TRY(processes_in(folder));
  for (const LocalProcess& one : processes) wait_for_start_up(one);
  std::vector<std::future<NodeReport>> asked;  // a hung node must not delay the others
  Processes services;
  for (const LocalProcess& one : processes) {
    if (one.role == Role::node) asked.push_back(std::async(std::launch::async, check_node, one, group_id));
    else services.push_back(one);
  }
  ChainStatus status;
  status.services = health_of(services);
  for (auto& one : asked) status.nodes.push_back(one.get());
  for (const NodeReport& row : status.nodes) status.verdict.add(row.verdict.value_or(Verdict()));
  for (const ProcessHealth& one : status.services)
    status.verdict.add(verdict_of_group(one.process, one.problems, group_id));
  if (!status.nodes.empty() &&
      std::ranges::none_of(status.nodes, [](const auto& row) { return row.verdict.has_value(); }))
    status.verdict.omit(fmt::format("no node in {} has the group {}", folder, group_id));
  return status;
}

}  // namespace hanse::admin
