// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/chain/chain_control.hpp"
#include "admin/layout/chain_files.hpp"
#include "cli/command.hpp"
#include "cli/site/health_output.hpp"
#include "codec/json_writer.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::cli {
namespace {

void write_port(JsonWriter& json, std::string_view key, const std::optional<std::uint16_t>& port) {
  json.key(key);
  port ? json.number(std::uint64_t{*port}) : json.null();
}

void write_row(JsonWriter& json, const NodeReport& row) {
  json.begin_object().key("index").number(std::uint64_t{index_of(row.folder)});
  json.key("running").boolean(row.pid.has_value());
  write_pid(json, row.pid.value_or(0));
  const auto port = [&](auto of) { return row.config ? of(*row.config) : std::optional<std::uint16_t>(); };
  write_port(json, "p2p", port([](const auto& config) { return std::optional(p2p_listeners(config).front().port); }));
  write_port(json, "rpc", port([](const auto& config) { return client_ports(config).native_port; }));
  write_port(json, "web3", port([](const auto& config) { return client_ports(config).web3_port; }));
  write_port(json, "wasm", port([](const auto& config) { return client_ports(config).wasm_port; }));
  write_port(json, "console", port([](const auto& config) { return config.rpc.console_port; }));
  if (row.status) {
    json.key("block_number").number(row.status->block_number).key("block_hash").text(row.status->block_hash);
    json.key("state_root").text(row.status->state_root).key("view").number(std::uint64_t{row.status->view});
    json.key("role").text(row.status->role).key("leader").number(std::uint64_t{row.status->leader}).key("peers").number(std::uint64_t{row.status->peers});
    json.key("stale").boolean(row.is_stale);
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

std::string as_line(const NodeReport& row) {
  const std::string start = fmt::format("{:<7} {:>8}  ", folder_name(row.folder), node::pid_text(row.pid.value_or(0)));
  if (!row.status) return start + row.problem + "\n";
  const NodeStatus& status = *row.status;
  const std::string kind =
      status.consensus == ConsensusKind::pbft ? "" : fmt::format("  {}", name_of(status.consensus));
  return start + fmt::format("{:<9} block {:<8} hash {:.18}…  root {:.18}…  view {:<3} leader {:<3} peers {}{}{}{}\n",
                             status.role, status.block_number, status.block_hash, status.state_root, status.view,
                             status.leader, status.peers, kind, status.rules == "native" ? "  native rules" : "",
                             row.is_stale ? "  STALE" : "");
}

Result<Answer> chain_status(const std::string& folder, const std::string& group_id) {
  ChainStatus status = TRY(query_chain_status(folder, group_id));
  Answer answer{.verdict = status.verdict};
  std::string obstacles;
  ProblemSummary summary;
  JsonWriter json;
  json.begin_object().key("nodes").begin_array();
  for (const NodeReport& row : status.nodes) {
    write_row(json, row);
    answer.text += as_line(row);
    summary.add(folder_name(row.folder), row.problems);
    if (row.obstacle) obstacles += fmt::format("  {}: {}\n", folder_name(row.folder), *row.obstacle);
  }
  json.end_array().key("services").begin_array();
  for (ProcessHealth& one : status.services) {
    write_health(json, one);
    answer.text += health_line(one);
    std::erase_if(one.problems, [](const NodeProblem& said) {  // by its line, or by its node
      return said.group.empty() ? said.name == "not_running" : said.name != "site_link";
    });
    summary.add(label_of(one.process), one.problems);
  }
  answer.text += summary.text();
  if (!obstacles.empty()) answer.text += "error: these nodes cannot commit transactions\n" + obstacles;
  answer.json = json.end_array().end_object().take();
  return answer;
}

}  // namespace

void add_chain_status(Commands& commands, Command& chain) {
  struct Options {
    std::string folder, group;
  };
  auto options = std::make_shared<Options>();
  Command& app =
      commands.add(chain, "status", "show each node's status; exit with status 0 if all are running, current and ready",
                   "hanse chain status /tmp/chain -o json",
                   [options](Format) { return chain_status(options->folder, options->group); });
  app.add_option("DIR", options->folder, "chain or node directory")->required();
  app.add_option("--group", options->group, "group ID (default: the first group)");
}

}  // namespace hanse::cli
