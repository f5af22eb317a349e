// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/site_health.hpp"

#include <algorithm>
#include <ctime>
#include <filesystem>
#include <future>
#include <thread>

#include "admin/layout/standby_files.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/settings_in_force.hpp"
#include "admin/process/site_journal.hpp"
#include "base/display/name_list.hpp"
#include "base/utc_time.hpp"
#include "keys/certificate_files.hpp"
#include "os/poll_until.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

constexpr std::int64_t kExpiryWarningS = std::int64_t{30} * 86'400;

void add_expiry(const std::string& file, const std::string& fix, std::vector<NodeProblem>& problems) {
  const auto certificate = x509::load_certificate(file);
  if (!certificate) return problems.push_back({"", "certificate", "error", certificate.error().text, fix});
  const std::int64_t left_s = certificate->valid_until_s - std::time(nullptr);
  if (left_s > kExpiryWarningS) return;
  problems.push_back({"", "certificate", left_s > 0 ? "warning" : "error",
                      fmt::format("the site certificate {} {} on {}", file, left_s > 0 ? "expires" : "expired",
                                  date_of(certificate->valid_until_s)),
                      fix});
}

// A node's metrics still list removed services, and omit services that have never connected.
void complete_links_of_node(ProcessHealth& health) {
  std::erase_if(health.links, [](const auto& link) { return !link.second; });
  if (health.leads == false) return;  // services link with the primary
  const std::string home = site_of(health.process.folder);
  const Processes here = services_in(home);
  for (const std::string& name : certified_names(home)) {
    if (!service_role_in(name)) continue;
    const bool is_down = health.links.try_emplace(name, false).second;
    if (is_down && !health.build.empty() && std::ranges::count(here, name, &LocalProcess::name) == 0)
      health.problems.push_back(
          {"", "site_link", "warning", name + " (on another machine) is not connected",
           fmt::format("start it on that machine, or remove it: hanse site remove {} {}", home, name)});
  }
}

void ask_process(ProcessHealth& health) {
  const rpc::RpcConfig& console = health.config.rpc;
  const auto status = query_process_status(console);
  const auto problems = status ? ask_problems(console) : pass(status);
  if (!problems && !has_console(console))
    return health.problems.push_back({"", "health", "warning", problems.error().text,
                                      "set [rpc] console_port in config.ini and restart the process"});
  if (!problems)
    return health.problems.push_back({"", "health", "stopped", "running but not responding: " + problems.error().text,
                                      fmt::format("check its log: hanse site log {}", health.process.folder)});
  health.is_ready = std::ranges::none_of(*problems, prevents_readiness);
  std::ranges::copy(*problems, std::back_inserter(health.problems));
  health.build = status->build;
  for (const auto& [to, count] : status->site_links) health.links[to] = count > 0;
  health.leads = status->is_primary;
  health.is_in_sync = status->is_standby_in_sync;
  if (!is_node(health.process.role)) health.peer_count = static_cast<std::uint64_t>(status->session_count);
  if (status->groups.empty()) return;
  health.block_number = status->groups.front().block_number;
  health.peer_count = static_cast<std::uint64_t>(status->groups.front().peer_count);
}

// Finds what an edit of config.ini leaves behind.
void add_pair_mismatch(const LocalProcess& standby, std::vector<NodeProblem>& problems) {
  const auto home = other_member(standby.folder);
  if (!home || role_of_folder(standby.folder) != Role::standby) return;
  const std::vector<std::string> certified = certified_names(home->folder);
  const bool is_revoked = !certified.empty() && std::ranges::count(certified, standby.name) == 0;
  if (home->config.failover.port && !is_revoked) return;
  problems.push_back({"", "failover", "error",
                      is_revoked
                          ? "the standby is only partly removed: its certificate is revoked"
                          : "the standby is only partly removed: the node's config.ini has no [failover] section",
                      fmt::format("hanse site remove {} {}", home->folder, standby.name)});
}

ProcessHealth health_of_one(const LocalProcess& process) {
  ProcessHealth health{.process = process};
  if (process.pid == 0)
    health.problems.push_back(
        {"", "not_running", "stopped", "not running",
         fmt::format("hanse chain start {}", process.role == Role::node ? process.folder : site_of(process.folder))});
  if (const auto unfinished = find_unfinished_command(process.folder)) health.problems.push_back(*unfinished);
  if (process.role == Role::standby) add_pair_mismatch(process, health.problems);
  const auto config = load_process_config(process);
  if (!config) {
    health.problems.push_back({"", "config", "error", config.error().text, "correct config.ini"});
    return health;
  }
  health.config = *config;
  if (process.pid != 0) ask_process(health);
  if (health.build.empty())
    for (const std::string& address : config->nodes) health.links[address] = false;
  const auto& link = config->link;
  if (!link) return health;
  if (is_node(process.role)) complete_links_of_node(health);
  const std::string home = site_of(process.folder);
  if (const auto stale = process.role == Role::standby ? stale_files(process) : std::vector<std::string>();
      !stale.empty() && !has_newer_files(process))
    health.problems.push_back({"", "failover", "warning",
                               "the standby's files differ from the node's: " + some_of(stale),
                               "hanse site sync " + home});
  add_expiry(link->cert_file,
             role_of_folder(home) == Role::node
                 ? "hanse site renew " + home
                 : "replace this service: run `hanse site add`, then `hanse site remove`, on the site directory",
             health.problems);
  add_expiry(link->ca_file,
             "restore the site's ca.crt, or create a new CA with `hanse site merge` and `hanse site split`",
             health.problems);
  return health;
}

void add_port_collisions(ProcessHealth& health, const ProcessHealth& other) {
  for (const ListenPort& own : health.config.ports)
    for (const ListenPort& theirs : other.config.ports)
      if (&own != &theirs && ports_collide(own, theirs))
        health.problems.push_back({"", "port", "error",
                                   fmt::format("port {} ({}) conflicts with {} of {}", own.number, own.key, theirs.key,
                                               label_of(other.process)),
                                   "change one of the two ports in config.ini"});
}

int worst_severity(const ProcessHealth& health) {
  int worst = 0;
  for (const NodeProblem& one : health.problems)
    worst = std::max(worst, one.severity == "stopped"     ? 4
                            : one.severity == "not_ready" ? 3
                            : one.severity == "error"     ? 2
                                                          : 1);
  return worst;
}

}  // namespace

std::vector<ProcessHealth> health_of(const Processes& processes) {
  std::vector<std::future<ProcessHealth>> asked;
  asked.reserve(processes.size());
  for (const LocalProcess& one : processes) asked.push_back(std::async(std::launch::async, health_of_one, one));
  std::vector<ProcessHealth> all;
  all.reserve(asked.size());
  for (auto& one : asked) all.push_back(one.get());
  for (ProcessHealth& one : all)
    for (const ProcessHealth& other : all) add_port_collisions(one, other);
  return all;
}

Result<void> check_ready(const LocalProcess& process) {
  if (!node::is_serving(process.folder)) return fail(Code::unreachable, "the process is not running");
  const auto config = TRY(load_process_config(process));
  if (!has_console(config.rpc)) return {};
  const auto problems = TRY(ask_problems(config.rpc));
  const auto found = std::ranges::find_if(problems, prevents_readiness);
  if (found == problems.end()) return {};
  return fail(Code::unreachable, "{}", found->text);
}

Result<void> wait_until_ready(const Processes& processes, unsigned within_s) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(within_s);
  for (const LocalProcess& process : processes)
    for (auto ready = check_ready(process); !ready; ready = check_ready(process)) {
      if (std::chrono::steady_clock::now() > deadline)
        return fail(Code::timeout, "{} is not ready after {} s: {}", label_of(process), within_s, ready.error().text);
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
  return {};
}

// Uses /problems, because the link metric is set just before a gateway listens or an RPC service knows its groups.
Result<void> check_linked(const LocalProcess& service) {
  const auto config = node::load_service_config(service.folder);
  if (!config || !has_console(config->rpc)) return {};
  const auto problems = TRY(ask_problems(config->rpc));
  for (const LocalProcess& process : nodes_of_site(site_of(service.folder))) {
    const auto of_node = node::load_node_config(process.folder);
    const auto place = of_node && node::is_serving(process.folder) ? place_in_service(*config, *of_node) : std::nullopt;
    if (!place) continue;
    const std::string& address = config->nodes[*place];
    for (const NodeProblem& one : problems)
      if (one.name == "site_link" && one.subject == address) return fail(Code::unreachable, "{}", one.text);
  }
  return {};
}

void wait_for_start_up(const LocalProcess& process) {
  constexpr std::array<std::string_view, 7> kPassingProblems{"no_peers",  "no_quorum", "behind",  "votes_lost",
                                                             "site_link", "executor",  "failover"};
  std::error_code failed;
  const auto started = std::filesystem::last_write_time(process.folder + "/node.pid", failed);
  const auto port = running_console_port(process);
  if (process.pid == 0 || failed || !port || !has_console(*port)) return;
  const auto age = std::chrono::floor<std::chrono::milliseconds>(std::chrono::file_clock::now() - started);
  if (age.count() < 0 || age >= kStartUpTime) return;
  const auto is_passing = [&](const NodeProblem& one) { return std::ranges::count(kPassingProblems, one.name) != 0; };
  const auto has_started = [&] {
    const auto problems = ask_problems(*port);
    return problems && std::ranges::none_of(*problems, is_passing);
  };
  poll_until(kStartUpTime - age, has_started, std::chrono::milliseconds(100));
}

Verdict verdict_of(const std::string& process, const std::vector<NodeProblem>& problems) {
  Verdict verdict;
  for (const NodeProblem& one : problems) {
    if (one.group.empty() && (one.name == "not_running" || one.name == "health"))
      verdict.omit(fmt::format("{}: {}", process, one.text));
    else verdict.fail();
  }
  return verdict;
}

Verdict verdict_of(const std::vector<ProcessHealth>& processes) {
  Verdict verdict;
  for (const ProcessHealth& one : processes) verdict.add(verdict_of(label_of(one.process), one.problems));
  return verdict;
}

Result<std::vector<ProcessHealth>> site_status(const std::string& folder) {
  const auto processes = TRY(sites_in(folder));
  std::vector<ProcessHealth> all = health_of(processes);
  std::ranges::stable_sort(all, std::greater(), worst_severity);
  return all;
}

}  // namespace hanse::admin
