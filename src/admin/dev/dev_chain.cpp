// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/dev/dev_chain.hpp"

#include <csignal>
#include <future>

#include "admin/chain/new_chain.hpp"
#include "admin/layout/development_mark.hpp"
#include "base/temporary_folder.hpp"
#include "os/files.hpp"
#include "protocol/genesis.hpp"
#include "server/process/node_process.hpp"

namespace hanse::admin {
namespace {

Result<std::vector<node::NodeConfig>> load_configs(const std::string& folder) {
  const auto folders = TRY(chain_nodes(folder));
  std::vector<node::NodeConfig> configs;
  for (const std::string& one : folders) {
    auto config = TRY(node::load_node_config(one));
    if (config.site.has_services())
      return fail(Code::bad_config, "{} is a Pro site with several processes; start it with `hanse chain start {}`",
                  one, folder);
    config.rpc.javascript_tracers = true;  // only the developer connects
    if (config.console == node::ConsoleConfig() && config.rpc.console_port)
      config.console = {.enabled = true, .index = node::IndexDepth::calls};
    if (config.console.anonymous_role == node::ConsoleRole::none && config.rpc.access_policy_file.empty())
      config.console.anonymous_role = node::ConsoleRole::admin;
    config.console.is_development = true;
    configs.push_back(std::move(config));
  }
  return configs;
}

Result<std::vector<std::unique_ptr<node::NodeProcess>>> start_nodes(
    const std::vector<node::NodeConfig>& configs, const std::optional<node::DevelopmentPlan>& development) {
  std::vector<std::future<Result<std::unique_ptr<node::NodeProcess>>>> starting;
  starting.reserve(configs.size());
  for (const node::NodeConfig& config : configs)
    starting.push_back(std::async(std::launch::async,
                                  [&config, &development] { return node::NodeProcess::start(config, development); }));
  std::vector<std::unique_ptr<node::NodeProcess>> nodes;
  std::optional<Error> problem;
  for (auto& one : starting) {
    auto process = one.get();
    if (process) nodes.push_back(std::move(*process));
    else if (!problem) problem = process.error();
  }
  if (problem) return std::unexpected(*problem);
  return nodes;
}

Result<std::vector<node::NodeLock>> lock_nodes(const std::vector<node::NodeConfig>& configs) {
  std::vector<node::NodeLock> locks;
  locks.reserve(configs.size());
  for (const node::NodeConfig& config : configs) locks.push_back(TRY(node::NodeLock::take(config.folder)));
  return locks;
}

}  // namespace

bool contains_sm_chain(const std::string& directory) {
  if (directory.empty() || !chain_nodes(directory)) return false;
  const auto configs = load_configs(directory);
  if (!configs || configs->front().groups.empty()) return false;
  const auto genesis = Genesis::load(configs->front().groups.front().genesis_file);
  return genesis && genesis->config.suite == Suite::sm;
}

Result<void> run_dev_chain(const DevOptions& options, const DevHooks& hooks, const node::StopSignals& stop) {
  node::allow_open_files();
  std::signal(SIGPIPE, SIG_IGN);  // a closed connection must not kill the process
  const auto accounts = TRY(accounts_of(options));
  const auto plan = TRY(chain_of(options, accounts));
  std::optional<TemporaryFolder> temporary;  // deleted on exit
  if (options.folder.empty()) temporary.emplace("dev");
  const std::string home = temporary ? temporary->path().string() : options.folder;
  if (!chain_nodes(home)) {
    TRY(write_chain(plan, home));
    TRY(write_small_file(home + kDevelopmentMark, "", kPublicMode, false));
  }
  if (hooks.before_start) TRY(hooks.before_start(home));
  const auto configs = TRY(load_configs(home));
  const auto genesis = TRY(Genesis::load(configs.front().groups.front().genesis_file));
  TRY(check_kept(options, accounts, genesis));
  auto locks = TRY(lock_nodes(configs));

  // Only a single in-memory node gets the development features.
  std::optional<node::DevelopmentPlan> development;
  if (options.is_development()) {
    development = TRY(development_of(options, accounts));
    development->watcher = hooks.on_run;
  }
  auto nodes = TRY(start_nodes(configs, development));
  if (hooks.after_start) TRY(hooks.after_start(home));
  for (node::NodeLock& one : locks) TRY(one.tell_serving());
  if (hooks.on_ready) TRY(hooks.on_ready({accounts, configs, home, genesis.config.web3_chain_id}));
  while (!stop.wait_for(nodes.front()->poll_interval())) {
    if (hooks.should_stop && hooks.should_stop()) break;
    for (const auto& node : nodes) node->answer_copy_requests();
  }
  if (hooks.before_stop) hooks.before_stop();
  const std::string& file = options.file_to_dump();
  const auto state = file.empty() ? Result<std::string>() : nodes.front()->dump_state();
  nodes.clear();
  if (!state) return pass(state);
  return file.empty() ? Result<void>() : write_state(file, *state);
}

}  // namespace hanse::admin
