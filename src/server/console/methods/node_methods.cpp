// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Handlers for the node's processes, groups, network, logs and AMOP.
#include <filesystem>

#include "base/hex.hpp"
#include "base/text_encoding.hpp"
#include "node/config/service_config.hpp"
#include "os/own_program.hpp"
#include "os/process.hpp"
#include "server/console/log_tail.hpp"
#include "server/console/methods.hpp"

namespace hanse::console {
namespace {

// These commands observe and signal the node from outside, so they need a process of their own. They find a node by its
// POSIX lock, which the holder cannot see (running_process() would report this node as stopped). They also block on the
// node's own ports and main loop: a child is killed when the node stops, whereas a call would hold up the shutdown.
Result<Json> run_hanse(const Call& call, const char* noun, const std::string& verb,
                       const std::vector<std::string>& more = {}, bool accepts_outage = false) {
  Program program{.argv = {own_executable(), noun, verb, "-o", "json"}};
  if (accepts_outage) program.argv.emplace_back("--accept=outage");
  program.argv.insert(program.argv.end(), {"--", call.node.config.folder});
  std::ranges::copy(more, std::back_inserter(program.argv));
  const auto end = TRY(run_program(program, call.stop));
  auto answer = parse_json(end.output);
  if (!answer) return fail(Code::io, "hanse {} {}: {}", noun, verb, trimmed(end.errors));
  if (answer->contains("error")) return fail(Code::refused, "{}", answer->at("error").value("text", ""));
  return answer;
}

Json certificates_json(const node::NetworkFacts& facts) {
  constexpr std::string_view kKinds[] = {"own", "authority", "revocation_list"};
  Json all = Json::array();
  for (const node::NetworkFacts::Certificate& one : facts.certificates)
    all.push_back({{"kind", kKinds[static_cast<std::size_t>(one.kind)]},
                   {"name", one.name},
                   {"file", one.file},
                   {"until_ms", one.until_ms},
                   {"is_revoked", one.revoked}});
  return all;
}

}  // namespace

std::map<std::string, site::ServiceConfig> services_in(const node::NodeConfig& config) {
  std::map<std::string, site::ServiceConfig> services;
  std::error_code failed;
  for (std::filesystem::directory_iterator one(config.folder, failed), end; config.site.has_services() && one != end;
       one.increment(failed))
    if (auto service = node::load_service_config(one->path()))
      services.emplace(one->path().filename(), std::move(*service));
  return services;
}

Result<Json> network(const Call& call) {
  node::NetworkFacts facts = call.ledger.network();
  if (const auto info = call.ask(port::GetGroupInfo{})) facts.names[info->self] = info->node_name;
  Json neighbours = Json::array();
  for (const gateway::Neighbour& one : call.node.neighbours()) {
    Json nodes = Json::array();
    for (const auto& [group, node] : one.nodes)
      nodes.push_back({{"group", group}, {"id", to_hex(node)}, {"name", member_name(facts.names, node)}});
    neighbours.push_back(
        {{"address", one.address}, {"certificate", to_hex(one.certificate)}, {"nodes", std::move(nodes)}});
  }
  // The lists are read again at SIGHUP.
  const gateway::GatewayConfig p2p = node::load_node_config(call.node.config.folder).value_or(call.node.config).gateway;
  Series counters = parse_series(call.node.metrics.render());
  std::erase_if(counters, [](const auto& one) {
    return one.second == 0 || !(one.first.starts_with("hanse_gateway_") || one.first.starts_with("hanse_view_changes"));
  });
  return Json{{"neighbours", std::move(neighbours)},
              {"peers", p2p.peers},
              {"allow", p2p.allow},
              {"deny", p2p.deny},
              {"counters", counters},
              {"certificates", certificates_json(facts)}};
}

Result<Json> site_processes(const Call& call) { return run_hanse(call, "site", "status"); }

Result<Json> groups(const Call& call) {
  if (!call.node.config.console.is_development) return run_hanse(call, "group", "list");
  Json all = Json::array();
  for (const Ledger& ledger : call.node.ledgers()) {
    const auto info = TRY(port::ask(ledger.endpoint.node, port::GetGroupInfo{}));
    const std::string digest = to_hex(sha256(as_bytes(info.genesis))).substr(0, 40);
    all.push_back({{"group", ledger.id()}, {"status", "running"}, {"suite", "standard"}, {"digest", digest}});
  }
  return Json{{"groups", std::move(all)}};
}

Result<Json> change_group(const Call& call) {
  if (call.node.config.console.is_development)
    return fail(Code::not_supported, "cannot change the group of `hanse dev`; press Ctrl-C to stop it");
  const std::string action = call.arguments.text("action");
  const bool accepts_outage = call.arguments.flag("force");
  if (accepts_outage && action != "stop" && action != "remove")
    return fail(Code::bad_request, "`force` applies only to stop and remove");
  return run_hanse(call, "group", action, {call.arguments.text("name")}, accepts_outage);
}

Result<Json> logs(const Call& call) {
  std::map<std::string, std::string> files{{"", call.node.config.log.file}};
  for (const auto& [name, service] : services_in(call.node.config)) files[name] = service.log.file;
  const auto file = files.find(call.arguments.text("process"));
  if (file == files.end())
    return fail(Code::not_found, "service {} not found in the node directory", call.arguments.text("process"));
  if (file->second.empty())
    return fail(Code::not_supported, "this process logs to standard error; set [log] file to view its log here");
  const LogLevel level = parse_log_level(call.arguments.text("level")).value_or(LogLevel::trace);
  const auto lines =
      TRY(log_tail(file->second, {level, call.arguments.text("text"), static_cast<std::size_t>(page_count(call))}));
  Json processes = Json::array();
  for (const auto& [name, path] : files) processes.push_back(name);
  return Json{{"lines", lines}, {"processes", std::move(processes)}};
}

Result<Json> amop_listen(const Call& call) {
  const std::string topic = call.arguments.text("topic");
  const std::int64_t listener = call.arguments.number_or("listener", 0);
  return call.arguments.flag("stop") ? call.amop.stop(topic, listener) : call.amop.listen(topic, listener);
}

Result<Json> amop_publish(const Call& call) {
  return call.amop.publish({call.arguments.text("topic"), to_bytes(call.arguments.text("text"))},
                           call.arguments.flag("all"));
}

}  // namespace hanse::console
