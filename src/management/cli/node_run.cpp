// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <CLI/CLI.hpp>
#include <chrono>
#include <csignal>

#include "management/cli/command.hpp"
#include "management/cli/node_process.hpp"
#include "management/cli/sd_notify.hpp"
#include "node/folder/folder_access.hpp"
#include "node/process/node_process.hpp"

namespace hanse::cli {
namespace {

constexpr auto kLookEvery = std::chrono::milliseconds(500);

// A node that is not heard there runs all the same; whoever started it reads why on standard error.
void tell(std::string_view state) {
  if (const auto told = sd_notify(state); !told) fmt::print(stderr, "{}\n", told.error().text);
}

// Runs until a signal ends it (true), or until a store can only go on when the node begins again (false).
Result<bool> run_once(const node::NodeConfig& config, const StopSignals& stop, NodeLock& lock) {
  const auto process = node::NodeProcess::start(config);
  if (!process) return pass(process);
  if (const auto told = lock.tell_serving(); !told) return pass(told);
  tell("READY=1");
  while (!(*process)->must_begin_again()) {
    const auto signal = stop.wait_for(kLookEvery);
    (*process)->answer_copy_requests();
    if (signal == SIGHUP) (*process)->reload();
    else if (signal) return tell("STOPPING=1"), true;
  }
  return false;
}

Result<Answer> node_run(const std::string& folder) {
  auto config = node::load_node_config(folder);
  if (!config) return std::unexpected(node::explain(config.error(), folder));
  auto lock = NodeLock::take(config->folder);
  if (!lock) return std::unexpected(node::explain(lock.error(), folder));
  allow_open_files();
  std::signal(SIGPIPE, SIG_IGN);                 // a peer that went away is an error of one write, not the end
  const StopSignals stop(true);
  for (;;) {
    const auto ended = run_once(*config, stop, *lock);
    if (!ended) return std::unexpected(node::explain(ended.error(), folder));
    if (*ended) break;
  }
  return Answer{};
}

}  // namespace

void add_node_run(Commands& commands, CLI::App& node) {
  auto folder = std::make_shared<std::string>();
  CLI::App& app = commands.add(node, "run",
                               "run a node in the foreground until SIGINT or SIGTERM; SIGHUP reads certificates, "
                               "authorities, revocation lists, [p2p] allow and deny again and reopens the log",
                               "hanse node run --dir /tmp/chain/node0", [folder](Format) { return node_run(*folder); });
  app.add_option("--dir", *folder, "the node's folder, which holds config.ini")->required();
}

}  // namespace hanse::cli
