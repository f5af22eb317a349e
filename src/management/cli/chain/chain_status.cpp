// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <CLI/CLI.hpp>
#include <algorithm>
#include <future>

#include "codec/json_writer.hpp"
#include "management/admin/chain/chain_files.hpp"
#include "management/cli/command.hpp"
#include "management/admin/client/node_client.hpp"
#include "management/admin/site/node_pair.hpp"
#include "management/admin/client/node_problems.hpp"
#include "management/admin/process/node_process.hpp"
#include "management/admin/site/site_health.hpp"
#include "node/folder/group_status.hpp"

namespace hanse::cli {
namespace {

struct Row {
  std::string folder;
  std::optional<node::NodeConfig> config;  // none: it cannot be read
  std::optional<pid_t> pid;
  std::optional<NodeStatus> status;        // none: does not run, or does not answer
  std::string problem;
  std::vector<NodeProblem> problems;  // that the node itself finds
};

Row look_at(const std::string& folder, const std::string& group_id) {
  Row row{.folder = folder, .config = {}, .pid = running_process(folder)};
  auto config = node::load_node_config(folder);
  if (!config) {
    row.problem = config.error().text;
    return row;
  }
  row.config = std::move(*config);
  const auto url = native_url(*row.config);
  const node::GroupFolder* named = find_group(*row.config, group_id);
  const LocalNode own{process_at(folder, Role::node), *row.config};
  if (!is_node_running(own)) {
    row.problem = "not running";
  } else if (named != nullptr && named->status != node::GroupStatus::running) {
    row.problem = fmt::format("group {} is {} here: `hanse group {}` brings it back", group_id, name_of(named->status),
                              named->status == node::GroupStatus::stopped ? "start" : "recover");
  } else if (!url) {
    row.problem =
        row.config->site.rpc_port ? "runs, but none of its RPC services runs here" : "runs without a native RPC port";
  } else if (auto status =
                 ask_own_status(*row.config, *url, group_id.empty() ? first_running_group(*row.config).id : group_id)) {
    row.status = std::move(*status);
  } else {
    row.problem = status.error().text;
  }
  if (const LocalNode active = active_member(own); active.pid != 0)
    if (auto problems = ask_problems(active.config.rpc)) row.problems = std::move(*problems);
  return row;
}

void write_port(JsonWriter& json, std::string_view key, const std::optional<std::uint16_t>& port) {
  json.key(key);
  port ? json.number(std::uint64_t{*port}) : json.null();
}

void write_row(JsonWriter& json, const Row& row) {
  json.begin_object()
      .key("index")
      .number(std::uint64_t{index_of(row.folder)})
      .key("running")
      .boolean(row.pid.has_value())
      .key("pid");
  row.pid ? json.number(std::int64_t{*row.pid}) : json.null();
  const auto port = [&](auto of) { return row.config ? of(*row.config) : std::optional<std::uint16_t>(); };
  write_port(json, "p2p", port([](const auto& config) { return std::optional(p2p_listeners(config).front().port); }));
  write_port(json, "rpc", port([](const auto& config) { return client_ports(config).native_port; }));
  write_port(json, "web3", port([](const auto& config) { return client_ports(config).web3_port; }));
  write_port(json, "console", port([](const auto& config) { return config.rpc.console_port; }));
  if (row.status) {
    json.key("block_number").number(row.status->block_number).key("block_hash").text(row.status->block_hash);
    json.key("state_root").text(row.status->state_root).key("view").number(std::uint64_t{row.status->view});
    json.key("role").text(row.status->role).key("leader").number(std::uint64_t{row.status->leader}).key("peers").number(std::uint64_t{row.status->peers});
    json.key("rules").text(row.status->rules).key("consensus").text(name_of(row.status->consensus));
  } else {
    for (std::string_view key :
         {"block_number", "block_hash", "state_root", "view", "role", "leader", "rules", "consensus"})
      json.key(key).null();
    json.key("peers").number(std::uint64_t{0}).key("problem").text(row.problem);
  }
  write_problems(json, row.problems);
  json.end_object();
}

std::string as_line(const Row& row) {
  const std::string start =
      fmt::format("{:<7} {:>8}  ", folder_name(row.folder), row.pid ? std::to_string(*row.pid) : "-");
  if (!row.status) return start + row.problem + "\n";
  const NodeStatus& status = *row.status;
  const std::string kind =
      status.consensus == ConsensusKind::pbft ? "" : fmt::format("  {}", name_of(status.consensus));
  return start + fmt::format("{:<9} block {:<8} hash {:.18}…  root {:.18}…  view {:<3} leader {:<3} peers {}{}{}\n",
                             status.role, status.block_number, status.block_hash, status.state_root, status.view,
                             status.leader, status.peers, kind, status.rules == "native" ? "  native rules" : "");
}

// Why the node could not have a transaction of the group decided; none: it could. A node reports a lost quorum only
// after a while, and not without a metrics port, so its peers are counted too.
std::optional<std::string> why_not_ready(const Row& row, const std::string& group_id) {
  if (!row.config || !row.status) return row.problem;
  const std::string& id = group_id.empty() ? first_running_group(*row.config).id : group_id;
  for (const NodeProblem& one : row.problems)
    if ((one.group.empty() || one.group == id) && (one.severity == "not_ready" || one.severity == "stopped"))
      return one.text;
  const auto members = ask_members(native_url(*row.config).value_or(""), id);
  if (!members) return members.error().text;
  const auto why = standstill(members->sealers, members->answering, members->voting);
  return why ? std::optional("no quorum: " + *why) : std::nullopt;
}

void check_ready(const std::vector<Row>& rows, const std::string& group_id, Answer& answer) {
  std::string causes;
  for (const Row& row : rows) {
    const auto why = why_not_ready(row, group_id);
    if (!why) return;
    causes += fmt::format("  {}: {}\n", folder_name(row.folder), *why);
  }
  answer.text += "error: no node here can have a transaction decided\n" + causes;
  answer.exit_code = kFailed;
}

Result<Answer> chain_status(const std::string& folder, const std::string& group_id, bool checks) {
  const auto processes = processes_in(folder);
  if (!processes) return pass(processes);
  std::vector<std::future<Row>> asked;  // a node that hangs costs its own time only
  Processes services;
  for (const LocalProcess& one : *processes) {
    if (one.role == Role::node) asked.push_back(std::async(std::launch::async, look_at, one.folder, group_id));
    else services.push_back(one);
  }
  std::vector<ProcessHealth> of_services = health_of(services);
  Answer answer;
  ProblemSummary summary;
  JsonWriter json;
  json.begin_object().key("nodes").begin_array();
  std::vector<Row> rows;
  for (auto& one : asked) {
    const Row& row = rows.emplace_back(one.get());
    write_row(json, row);
    answer.text += as_line(row);
    summary.add(folder_name(row.folder), row.problems);
  }
  json.end_array().key("services").begin_array();
  for (ProcessHealth& one : of_services) {
    write_health(json, one);
    answer.text += health_line(one);
    std::erase_if(one.problems, [](const NodeProblem& said) {  // by its line, or by its node
      return said.group.empty() ? said.name == "not_running" : said.name != "site_link";
    });
    summary.add(label_of(one.process), one.problems);
  }
  answer.text += summary.text();
  if (checks) check_ready(rows, group_id, answer);
  answer.json = json.end_array().end_object().take();
  return answer;
}

}  // namespace

void add_chain_status(Commands& commands, CLI::App& chain) {
  struct Options {
    std::string folder, group;
    bool checks = false;
  };
  auto options = std::make_shared<Options>();
  CLI::App& app = commands.add(
      chain, "status", "where every node stands, and what it finds wrong", "hanse chain status /tmp/chain -o json",
      [options](Format) { return chain_status(options->folder, options->group, options->checks); });
  app.add_option("DIR", options->folder, "a chain's or a node's folder")->required();
  app.add_option("--group", options->group, "the group to look at; without it the first one of the configuration");
  app.add_flag("--check", options->checks,
               "exit with 1 unless a node of DIR is ready and reaches a quorum of the group");
}

}  // namespace hanse::cli
