// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/process/process_control.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <filesystem>

#include "admin/process/monitoring_client.hpp"
#include "admin/process/node_client.hpp"
#include "admin/process/node_pair.hpp"
#include "admin/process/quorum_check.hpp"
#include "admin/process/site_health.hpp"
#include "base/temporary_folder.hpp"
#include "keys/key_file.hpp"
#include "node/config/group_status.hpp"
#include "os/files.hpp"
#include "os/own_program.hpp"
#include "os/poll_until.hpp"
#include "os/process.hpp"
#include "protocol/release_window.hpp"
#include "server/lock/node_lock.hpp"

namespace hanse::admin {
namespace {

namespace fs = std::filesystem;
using std::chrono::seconds;

constexpr seconds kStopWithin{15}, kKilledWithin{5}, kLinkedWithin{10};
constexpr std::size_t kShownLines = 12;

// This file gets the process's output before its log opens and when it exits.
std::string output_file(const std::string& folder) { return folder + "/log/node.out"; }

std::string last_lines(const std::string& path) {
  const auto text = read_small_file(path);
  if (!text || text->empty()) return {};
  std::size_t at = text->size() - (text->back() == '\n');
  for (std::size_t lines = 0; lines < kShownLines && at != 0 && at != text->npos; ++lines)
    at = text->rfind('\n', at - 1);
  return fmt::format("\n--- {}\n{}", path, std::string_view(*text).substr(at == text->npos || at == 0 ? 0 : at + 1));
}

std::string end_of_log(const LocalProcess& process) {
  const auto config = load_process_config(process);
  return config ? last_lines(config->log.file) : "";
}

// The child gets its own process group, so that Ctrl-C does not reach it. It stays in this session: Linux divides CPU
// time among sessions first (autogroups in sched(7)), which stalls busy nodes for about 250 ms, long enough to cause a
// view change.
Result<pid_t> spawn(const std::vector<std::string>& argv, const std::string& output) {
  auto pid = spawn_process({.argv = argv,
                            .executable = argv.front(),
                            .files = {{.path = "/dev/null", .flags = O_RDONLY},
                                      {.path = output, .flags = O_WRONLY | O_CREAT | O_TRUNC, .mode = 0644},
                                      {.descriptor = STDOUT_FILENO}},
                            .signals = ChildSignals::inherit,
                            .has_own_process_group = true});
  if (!pid) return fail(Code::io, "cannot start {}: {}", argv.front(), pid.error().text);
  return pid;
}

Result<pid_t> launch(const LocalProcess& process, const std::string& program) {
  std::error_code failed;
  fs::create_directories(process.folder + "/log", failed);
  return spawn(
      {program.empty() ? own_program().string() : program,
       std::string(site::name_of(is_node(process.role) ? Role::node : process.role)), "run", "--dir", process.folder},
      output_file(process.folder));
}

// The pid of a child cannot be reused until it is reaped, so it is safe to signal.
void end_child(pid_t pid) {
  const auto has_ended = [pid] { return ::waitpid(pid, nullptr, WNOHANG) != 0; };
  ::kill(pid, SIGTERM);
  if (poll_until(kStopWithin, has_ended)) return;
  ::kill(pid, SIGKILL);
  poll_until(kKilledWithin, has_ended);
}

// A process that was already running is queried: it may hang, or its release may not report that it is serving.
bool serves(const LocalProcess& process) {
  if (!process.was_running) return node::is_serving(process.folder);
  if (const auto air = node::load_node_config(process.folder); air && !air->site.has_services()) {
    const auto url = native_url(*air);
    return !url || answers(*url, first_running_group(*air).id);
  }
  const auto config = load_process_config(process);
  return config && node::is_serving(process.folder) && (!has_console(config->rpc) || query_process_status(config->rpc));
}

// Returns an empty string if the process is serving, an error text if it failed, or nothing while it starts. A process
// that was already running is launched again if it has since exited.
std::optional<std::string> advance_start(LocalProcess& process, const std::string& program) {
  if (process.was_running ? !node::running_process(process.folder) : process.pid == 0) {
    const auto pid = launch(process, program);
    process.was_running = false;
    process.pid = pid.value_or(0);
    return pid ? std::nullopt : std::optional(pid.error().text);
  }
  if (!process.was_running && ::waitpid(process.pid, nullptr, WNOHANG) == process.pid) {
    // A process that an interrupted command had launched may have taken the directory's lock first.
    process.pid = node::running_process(process.folder).value_or(0);
    process.was_running = process.pid != 0;
    if (process.was_running) return std::nullopt;
    return fmt::format("exited during startup{}{}", end_of_log(process), last_lines(output_file(process.folder)));
  }
  return serves(process) ? std::optional<std::string>("") : std::nullopt;
}

// Starts either the nodes or the services, skipping those that already have a problem.
void start_together(std::span<LocalProcess> all, bool nodes, const StartOptions& options,
                    std::vector<std::string>& problems) {
  std::set<std::size_t> waiting;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (is_node(all[i].role) != nodes || !problems[i].empty()) continue;
    if (const auto config = load_process_config(all[i])) waiting.insert(i);
    else problems[i] = config.error().text;
  }
  poll_until(seconds(options.within_s), [&] {
    std::erase_if(waiting, [&](std::size_t i) {
      const auto outcome = advance_start(all[i], options.program);
      problems[i] = outcome.value_or("");
      return outcome.has_value();
    });
    return waiting.empty();
  });
  for (const std::size_t i : waiting)
    problems[i] =
        fmt::format("is running (process {}) but not responding{}", node::pid_text(all[i].pid), end_of_log(all[i]));
}

// A missing link is reported for the service, or for the node if only the node is being started.
void wait_for_links(std::span<const LocalProcess> all, seconds limit, std::vector<std::string>& problems) {
  std::vector<std::pair<std::size_t, LocalProcess>> waiting;  // the index in `problems`, and the service
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!problems[i].empty()) continue;
    if (all[i].role != Role::node) waiting.emplace_back(i, all[i]);
    else
      for (const LocalProcess& service : services_in(site_of(all[i].folder)))
        if (service.pid != 0 && std::ranges::count(all, service.pid, &LocalProcess::pid) == 0)
          waiting.emplace_back(i, service);
  }
  poll_until(limit, [&] {
    std::erase_if(waiting, [](const auto& one) { return check_linked(one.second).has_value(); });
    return waiting.empty();
  });
  for (const auto& [i, service] : waiting)
    if (const auto linked = check_linked(service); !linked)
      problems[i] = fmt::format("is running, but {} is not connected: {}", service.name, linked.error().text);
}

// Returns the processes that serve a node and have no standby to take over.
std::vector<LocalNode> nodes_going_down(const Processes& stopping) {
  std::vector<LocalNode> nodes;
  for (const LocalProcess& process : stopping) {
    if (!is_node(process.role) || process.pid == 0 || stands_by(process)) continue;
    auto node = load_node(process.folder);
    if (!node || std::ranges::count(nodes, node->folder, &LocalNode::folder) > 0) continue;
    const auto status = query_process_status(node->config.rpc);
    const bool hangs = !status && status.error().code != Code::io && has_console(node->config.rpc);
    if (hangs) continue;  // It does not vote now either.
    const auto other = other_member(process.folder);
    const bool other_stays = !other || std::ranges::count(stopping, other->pid, &LocalProcess::pid) == 0;
    if (other_stays && status && status->is_standby_in_sync) continue;
    nodes.push_back(std::move(*node));
  }
  return nodes;
}

bool stalls_other_sealers(RunningGroup group, const std::vector<LocalNode>& nodes) {
  GroupMembers& members = group.members;
  if (standstill(members.sealers, members.answering, members.voting)) return false;
  for (const LocalNode& node : nodes)
    if (const node::GroupFolder* folder = find_group(node.config, group.id))
      if (const auto key = load_key_file(folder->key_file)) members.answering.erase(key->public_key);
  const auto remains = [&](const Sealer& sealer) { return members.answering.contains(sealer.node); };
  return std::ranges::any_of(members.sealers, remains) &&
         standstill(members.sealers, members.answering, members.voting);
}

std::unexpected<Error> in_another_container(const LocalProcess& process) {
  return fail(Code::refused, "{} runs in another container; stop or restart that container", label_of(process));
}

}  // namespace

std::vector<std::string> start_each(std::span<LocalProcess> processes, const StartOptions& options) {
  std::vector<std::string> problems(processes.size());
  start_together(processes, true, options, problems);
  std::set<std::string> failed, running;  // sites, by their nodes
  for (const LocalProcess& one : processes)
    if (is_node(one.role)) (one.pid == 0 ? failed : running).insert(site_of(one.folder));
  for (std::size_t i = 0; i < processes.size(); ++i) {
    if (is_node(processes[i].role) || processes[i].pid != 0) continue;
    const std::string home = site_of(processes[i].folder);
    if (failed.contains(home) && !running.contains(home)) problems[i] = "not started because its node is not running";
  }
  start_together(processes, false, options, problems);
  wait_for_links(processes, std::min(kLinkedWithin, seconds(options.within_s)), problems);
  return problems;
}

Result<void> start_all(std::span<LocalProcess> processes, const StartOptions& options) {
  const std::vector<std::string> problems = start_each(processes, options);
  const auto failed = std::ranges::find_if(problems, [](const std::string& problem) { return !problem.empty(); });
  if (failed == problems.end()) return {};
  for (LocalProcess& one : processes)
    if (!one.was_running && one.pid != 0) end_child(std::exchange(one.pid, 0));
  return fail(Code::internal, "{} {}", label_of(processes[static_cast<std::size_t>(failed - problems.begin())]),
              *failed);
}

Result<std::vector<std::string_view>> stop_all(std::span<const LocalProcess> processes) {
  std::vector<std::string_view> outcomes(processes.size(), "not running");
  const std::array order{Role::rpc, Role::gateway, Role::executor, Role::standby, Role::node};
  // A primary goes last, or the other process would take over.
  std::vector<Role> stages;
  for (const LocalProcess& process : processes) {
    const LocalProcess current = process_at(process.folder, process.role);
    if (current.pid == node::kForeignPid) return in_another_container(process);
    Role stage = process.role;
    if (stage == Role::standby && leads(current)) stage = Role::node;
    else if (stage == Role::node && stands_by(current)) stage = Role::standby;
    stages.push_back(stage);
  }
  for (const Role role : order) {
    std::vector<std::size_t> told;
    for (std::size_t i = 0; i < processes.size(); ++i) {
      const auto pid = stages[i] == role ? node::running_process(processes[i].folder) : std::nullopt;
      if (!pid) continue;
      if (::kill(*pid, SIGTERM) != 0 && errno == EPERM)
        return fail(Code::refused, "{} runs as another user: sudo kill {}", label_of(processes[i]), *pid);
      told.push_back(i);
    }
    for (const std::size_t i : told) {
      const LocalProcess& process = processes[i];
      const auto is_gone = [&] { return !node::running_process(process.folder); };
      outcomes[i] = "stopped";
      if (poll_until(kStopWithin, is_gone)) continue;
      if (const auto pid = node::running_process(process.folder)) ::kill(*pid, SIGKILL);
      if (!poll_until(kKilledWithin, is_gone))
        return fail(Code::timeout, "{} (process {}) did not stop", label_of(process), process.pid);
      outcomes[i] = "killed";
    }
  }
  return outcomes;
}

Result<void> restart_process(LocalProcess& process, const StartOptions& options) {
  TRY(stop_all(std::span(&process, 1)));
  process.pid = 0;
  process.was_running = false;
  const std::vector<std::string> problems = start_each(std::span(&process, 1), options);
  if (problems.front().empty()) return {};
  return fail(Code::internal, "{} {}", label_of(process), problems.front());
}

Result<void> check_restartable(const LocalProcess& process) {
  if (process.pid == 0) return {};
  if (process.pid == node::kForeignPid) return in_another_container(process);
  const std::string groups = read_small_file(fmt::format("/proc/{}/cgroup", process.pid)).value_or("");
  for (const char* unit : {"/hanse@", "/hanse-rpc@", "/hanse-gateway@", "/hanse-executor@"})
    if (const std::size_t at = groups.find(unit); at != groups.npos)
      return fail(Code::refused, "{} is managed by systemd as {}; stop and start it with systemctl", label_of(process),
                  groups.substr(at + 1, groups.find('\n', at) - at - 1));
  struct stat owner{};
  if (::stat(fmt::format("/proc/{}", process.pid).c_str(), &owner) == 0 && owner.st_uid != ::geteuid())
    return fail(Code::refused, "{} runs as another user: sudo -u '#{}' hanse …", label_of(process), owner.st_uid);
  return {};
}

Result<void> check_program(const std::string& program) {
  const TemporaryFolder folder("program");
  const std::string output = (folder.path() / "output").string();
  const auto pid = TRY(spawn({program, "--version"}, output));
  if (!poll_until(kStopWithin, [&] { return ::waitpid(pid, nullptr, WNOHANG) != 0; })) end_child(pid);
  const std::string printed = read_small_file(output).value_or("");
  if (!printed.starts_with("hanse "))
    return fail(Code::not_supported, "{} is not a hanse binary that can run a site{}", program, last_lines(output));
  return check_peer_build(program, printed.substr(printed.find(' ') + 1));
}

void warn_of_lost_quorums(const Processes& stopping, std::string_view duration, const Notify& notify) {
  const std::vector<LocalNode> nodes = nodes_going_down(stopping);
  const auto groups = query_running_groups(nodes);
  if (!groups && groups.error().code == Code::refused)
    notify("warning: cannot check the quorum: " + groups.error().text);
  for (const RunningGroup& group : groups.value_or(std::vector<RunningGroup>()))
    if (stalls_other_sealers(group, nodes))
      notify(fmt::format("warning: group {} has no quorum {}, and cannot commit blocks", group.id, duration));
  std::map<std::string, std::int64_t> stopped_consenters;
  for (const LocalNode& node : nodes) {
    const auto status = query_process_status(node.config.rpc);
    if (!status) continue;
    for (const rpc::ProcessStatus::Channel& channel : status->channels) {
      if (stopped_consenters[channel.id] == channel.quorum_margin)
        notify(fmt::format("warning: channel {} has no quorum {}, and cannot commit blocks", channel.id, duration));
      ++stopped_consenters[channel.id];
    }
  }
}

}  // namespace hanse::admin
