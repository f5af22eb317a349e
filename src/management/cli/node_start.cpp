// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "management/cli/node_start.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <thread>

#include "crypto/pem_file.hpp"
#include "management/cli/chain_files.hpp"
#include "management/cli/node_client.hpp"
#include "management/cli/node_process.hpp"

namespace hanse::cli {
namespace {

namespace fs = std::filesystem;
using Clock = std::chrono::steady_clock;

constexpr auto kPollEvery = std::chrono::milliseconds(20);
constexpr auto kStopWithin = std::chrono::seconds(15);
constexpr auto kKilledWithin = std::chrono::seconds(5);
constexpr std::size_t kShownLines = 12;

// What the process wrote before it could open its log, or at its end.
std::string output_file(const std::string& folder) { return folder + "/log/node.out"; }

std::string last_lines(const std::string& path) {
  const auto text = read_small_file(path);
  if (!text || text->empty()) return {};
  std::size_t at = text->size() - (text->back() == '\n');
  for (std::size_t lines = 0; lines < kShownLines && at != 0 && at != text->npos; ++lines) at = text->rfind('\n', at - 1);
  return fmt::format("\n--- {}\n{}", path, std::string_view(*text).substr(at == text->npos || at == 0 ? 0 : at + 1));
}

// `hanse node run` of this very program, in a process group of its own so that the terminal's Ctrl-C does not reach it. Not in
// a session of its own: Linux shares processors out among sessions first (sched(7), autogroups), and of a chain's nodes that
// share a few under load, now one and now another would stand still for a quarter of a second, long enough for a view change.
Result<pid_t> spawn_node(const std::string& folder) {
  std::error_code failed;
  const std::string program = fs::read_symlink("/proc/self/exe", failed).string();
  fs::create_directories(folder + "/log", failed);
  const std::string output = output_file(folder);
  const char* const arguments[] = {program.c_str(), "node", "run", "--dir", folder.c_str(), nullptr};

  posix_spawn_file_actions_t files;
  posix_spawnattr_t attributes;
  posix_spawn_file_actions_init(&files);
  posix_spawnattr_init(&attributes);
  posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, output.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0644);
  posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
  pid_t pid = 0;
  const int reason = ::posix_spawn(&pid, program.c_str(), &files, &attributes, const_cast<char* const*>(arguments), environ);
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  if (reason != 0) return fail(Code::io, "{} cannot be started: {}", program, std::strerror(reason));
  return pid;
}

bool serves(const LocalNode& node) {
  if (!node.was_running) return is_serving(node.folder);  // it is of this very program, which tells
  const auto url = native_url(node.config);
  return url ? answers(*url, node.config.groups.front().id) : running_process(node.folder).has_value();
}

std::string start(LocalNode& node) {  // empty, or why not
  const auto pid = spawn_node(node.folder);
  node.was_running = false;
  node.pid = pid.value_or(0);
  return pid ? "" : pid.error().text;
}

// Empty: it serves. None: not yet. One that ran already may have been about to end.
std::optional<std::string> look_at(LocalNode& node) {
  if (node.was_running && !running_process(node.folder)) {
    if (std::string problem = start(node); !problem.empty()) return problem;
    return std::nullopt;
  }
  int status = 0;
  if (!node.was_running && ::waitpid(node.pid, &status, WNOHANG) == node.pid) {
    node.pid = 0;
    return fmt::format("stopped while it started{}{}", last_lines(node.config.log.file),
                       last_lines(output_file(node.folder)));
  }
  return serves(node) ? std::optional<std::string>("") : std::nullopt;
}

// Half a chain is no chain: what this command started is stopped again, so that the next start finds free folders. They
// are children that nobody waited for yet, so their numbers are still theirs.
void undo(std::span<const LocalNode> nodes) {
  const auto ours = [](const LocalNode& node) { return !node.was_running && node.pid != 0; };
  for (const LocalNode& node : nodes)
    if (ours(node)) ::kill(node.pid, SIGTERM);
  const auto deadline = Clock::now() + kStopWithin;
  for (const LocalNode& node : nodes) {
    if (!ours(node)) continue;
    while (::waitpid(node.pid, nullptr, WNOHANG) == 0) {
      if (Clock::now() > deadline) ::kill(node.pid, SIGKILL);
      std::this_thread::sleep_for(kPollEvery);
    }
  }
}

bool gone_within(const std::string& folder, std::chrono::seconds limit) {
  const auto deadline = Clock::now() + limit;
  while (running_process(folder)) {
    if (Clock::now() > deadline) return false;
    std::this_thread::sleep_for(kPollEvery);
  }
  return true;
}

}  // namespace

Result<LocalNode> load_node(const std::string& folder) {
  auto config = node::load_node_config(folder);
  if (!config) return pass(config);
  const auto pid = running_process(folder);
  return LocalNode{folder_name(folder), folder, std::move(*config), pid.value_or(0), pid.has_value()};
}

Result<LoadedNodes> load_each(const std::string& folder) {
  const auto folders = node_folders(folder);
  if (!folders) return pass(folders);
  LoadedNodes out;
  for (const std::string& one : *folders) {
    if (auto node = load_node(one)) out.nodes.push_back(std::move(*node));
    else out.problems.emplace_back(one, node.error().text);
  }
  return out;
}

Result<std::vector<LocalNode>> load_nodes(const std::string& folder) {
  const auto folders = node_folders(folder);
  if (!folders) return pass(folders);
  std::vector<LocalNode> nodes;
  for (const std::string& one : *folders) {
    auto node = load_node(one);
    if (!node) return pass(node);
    nodes.push_back(std::move(*node));
  }
  return nodes;
}

std::vector<std::string> start_each(std::span<LocalNode> nodes, unsigned within_s) {
  std::vector<std::optional<std::string>> seen(nodes.size());
  for (std::size_t i = 0; i < nodes.size(); ++i)
    if (!nodes[i].was_running)
      if (std::string problem = start(nodes[i]); !problem.empty()) seen[i] = std::move(problem);
  const auto deadline = Clock::now() + std::chrono::seconds(within_s);
  while (std::ranges::any_of(seen, [](const auto& one) { return !one; })) {
    for (std::size_t i = 0; i < nodes.size(); ++i)
      if (!seen[i]) seen[i] = look_at(nodes[i]);
    if (Clock::now() > deadline) break;
    std::this_thread::sleep_for(kPollEvery);
  }
  std::vector<std::string> out;
  for (std::size_t i = 0; i < nodes.size(); ++i)
    out.push_back(
        seen[i].value_or(fmt::format("runs (process {}) but does not answer at {}{}", nodes[i].pid,
                                     native_url(nodes[i].config).value_or(""), last_lines(nodes[i].config.log.file))));
  return out;
}

Result<void> start_nodes(std::span<LocalNode> nodes, unsigned within_s) {
  const std::vector<std::string> problems = start_each(nodes, within_s);
  const auto failed = std::ranges::find_if(problems, [](const std::string& problem) { return !problem.empty(); });
  if (failed == problems.end()) return {};
  undo(nodes);
  return fail(Code::internal, "{} {}", nodes[static_cast<std::size_t>(failed - problems.begin())].name, *failed);
}

Result<std::vector<std::string_view>> stop_nodes(std::span<const LocalNode> nodes) {
  for (const LocalNode& node : nodes)
    if (node.was_running && ::kill(node.pid, SIGTERM) != 0 && errno == EPERM)
      return fail(Code::refused, "{} runs as another user: sudo kill {}", node.name, node.pid);
  std::vector<std::string_view> outcomes;
  for (const LocalNode& node : nodes) {
    outcomes.push_back(node.was_running ? "stopped" : "not running");
    if (!node.was_running || gone_within(node.folder, kStopWithin)) continue;
    if (const auto pid = running_process(node.folder)) ::kill(*pid, SIGKILL);
    if (!gone_within(node.folder, kKilledWithin))
      return fail(Code::timeout, "{} (process {}) does not stop", node.name, node.pid);
    outcomes.back() = "killed";
  }
  return outcomes;
}

}  // namespace hanse::cli
