// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "cli/site/health_output.hpp"

#include <algorithm>

#include "admin/layout/chain_files.hpp"
#include "base/display/name_list.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::cli {
namespace {

void write_optional(JsonWriter& json, std::string_view key, std::optional<std::int64_t> number) {
  number ? json.key(key).number(*number) : json.key(key).null();
}

}  // namespace

void write_pid(JsonWriter& json, pid_t pid) {
  if (pid == 0 || pid == node::kForeignPid) json.key("pid").null();
  else json.key("pid").number(std::int64_t{pid});
}

void write_health(JsonWriter& json, const ProcessHealth& health) {
  const LocalProcess& process = health.process;
  json.begin_object().key("site").text(folder_name(site_of(process.folder))).key("name").text(process.name);
  json.key("role").text(site::name_of(process.role)).key("folder").text(process.folder);
  write_pid(json, process.pid);
  health.build.empty() ? json.key("build").null() : json.key("build").text(health.build);
  json.key("ready").boolean(health.is_ready).key("peers").number(health.peer_count).key("links").begin_array();
  for (const auto& [to, is_up] : health.links)
    json.begin_object().key("to").text(to).key("up").boolean(is_up).end_object();
  json.end_array();
  if (health.leads) json.key("primary").boolean(*health.leads).key("in_step").boolean(health.is_in_sync);
  write_optional(json, "block_number", health.block_number);
  write_optional(json, "web3", health.config.rpc.web3_port);
  write_optional(json, "wasm", health.config.rpc.wasm_port);
  write_optional(json, "rpc", health.config.rpc.native_port);
  write_optional(json, "p2p", health.config.p2p_port);
  write_optional(json, "console", health.config.rpc.console_port);
  write_problems(json, health.problems);
  json.end_object();
}

std::string health_line(const ProcessHealth& health) {
  const LocalProcess& process = health.process;
  std::string line =
      fmt::format("{:<16} {:<8} {:>8}  ", label_of(process), site::name_of(process.role), node::pid_text(process.pid));
  if (health.build.empty()) return line + (process.pid == 0 ? "not running\n" : "not responding\n");
  line += fmt::format("{}  {:<9}", health.build, health.is_ready ? "ready" : "not ready");
  const auto up = std::ranges::count_if(health.links, [](const auto& link) { return link.second; });
  if (health.config.link) line += fmt::format("  links {}/{}", up, health.links.size());
  if (health.leads) line += *health.leads ? "  primary" : health.is_in_sync ? "  standby, in sync" : "  standby";
  if (process.role == Role::gateway || (is_node(process.role) && health.leads != false))
    line += fmt::format("  peers {}", health.peer_count);
  if (health.block_number) line += fmt::format("  block {}", *health.block_number);
  return line + '\n';
}

void write_problems(JsonWriter& json, const std::vector<NodeProblem>& problems) {
  json.key("problems").begin_array();
  for (const NodeProblem& one : problems) {
    json.begin_object().key("group").text(one.group).key("problem").text(one.name).key("severity").text(one.severity);
    json.key("text").text(one.text).key("fix").text(one.fix).end_object();
  }
  json.end_array();
}

void ProblemSummary::add(const std::string& who, const std::vector<NodeProblem>& problems) {
  for (const NodeProblem& one : problems) {
    auto same = std::ranges::find(entries_, one, &Entry::first);
    if (same == entries_.end()) same = entries_.insert(same, Entry{one, {}});
    same->second.push_back(who);
  }
}

std::string ProblemSummary::text() const {
  std::string text;
  for (const auto& [one, who] : entries_)
    add_advice(text,
               fmt::format("{}: {}{}{}: {}\n", one.severity == "warning" ? "warning" : "error", some_of(who),
                           one.group.empty() ? "" : " ", one.group, one.text),
               fmt::format("  fix: {}\n", one.fix));
  return text;
}

}  // namespace hanse::cli
