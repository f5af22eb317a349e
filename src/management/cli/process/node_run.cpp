// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <CLI/CLI.hpp>
#include <chrono>
#include <csignal>

#include "access/site/service.hpp"
#include "management/admin/pki/change_journal.hpp"
#include "management/cli/command.hpp"
#include "management/admin/process/node_process.hpp"
#include "management/admin/site/pair_checks.hpp"
#include "management/admin/process/sd_notify.hpp"
#include "management/admin/site/site_folder.hpp"
#include "node/executors/executor_service.hpp"
#include "node/folder/folder_access.hpp"
#include "node/process/node_process.hpp"

namespace hanse::cli {
namespace {

constexpr auto kLookEvery = std::chrono::milliseconds(500);

// A node that is not heard there runs all the same; whoever started it reads why on standard error.
void tell(std::string_view state) {
  if (const auto told = sd_notify(state); !told) fmt::print(stderr, "{}\n", told.error().text);
}

// Serves until a signal ends it (true), or until `goes_on`, which answers when to ask it again, gives no time (false).
Result<bool> serve_until_stopped(const StopSignals& stop, NodeLock& lock, const std::function<void()>& reload,
                                 const std::function<std::optional<std::chrono::milliseconds>()>& goes_on) {
  if (const auto told = lock.tell_serving(); !told) return pass(told);
  tell("READY=1");
  while (const auto pause = goes_on()) {
    const auto signal = stop.wait_for(*pause);
    if (signal == SIGHUP) reload();
    else if (signal) return tell("STOPPING=1"), true;
  }
  return false;
}

// A node begins again (false) when a store can go on in no other way.
Result<bool> run_once(node::NodeConfig& config, const StopSignals& stop, NodeLock& lock) {
  if (const auto allowed = lock.has_served() ? Result<void>() : check_member_may_start(config); !allowed)
    return pass(allowed);
  const auto process = node::NodeProcess::start(config);
  if (!process) return pass(process);
  (*process)->answer_group_request();
  Result<void> followed;
  const auto goes_on = [&] {
    followed = (*process)->follow_role();
    if (!followed) return std::optional<std::chrono::milliseconds>();
    (*process)->answer_group_request();
    (*process)->answer_copy_requests();
    return (*process)->must_begin_again() ? std::nullopt : std::optional((*process)->look_every());
  };
  auto ended = serve_until_stopped(stop, lock, [&] { (*process)->reload(); }, goes_on);
  config = (*process)->config();
  return followed ? ended : pass(followed);
}

// One of a pair that has served does not give up for what may pass, such as a TiKV that is away: the other cannot
// take over from it.
bool tries_again(const node::NodeConfig& config, const Error& error) {
  return config.failover.port && error.code == Code::io;
}
bool tries_again(const site::ServiceConfig&, const Error&) { return false; }

Result<bool> run_once(const site::ServiceConfig& config, const StopSignals& stop, NodeLock& lock) {
  const auto service =
      config.role == Role::executor ? node::start_executor_service(config) : site::Service::start(config);
  if (!service) return pass(service);
  const auto reload = [&] {
    (*service)->reload();
    if (const auto read = node::load_service_config(config.folder)) (*service)->add_groups(*read);
    else fmt::print(stderr, "the groups stay as they are: {}\n", read.error().text);
  };
  return serve_until_stopped(stop, lock, reload, [] { return std::optional(kLookEvery); });
}

template <class Config>
Result<Answer> run_folder(Result<Config> config, const std::string& folder) {
  if (!config) return std::unexpected(node::explain(config.error(), folder));
  const StopSignals stop(true);  // first: whoever sees the lock may send SIGHUP
  auto lock = NodeLock::take(config->folder);
  if (!lock) return std::unexpected(node::explain(lock.error(), folder));
  allow_open_files();
  std::signal(SIGPIPE, SIG_IGN);  // a peer that went away is an error of one write, not the end
  for (;;) {
    const auto ended = run_once(*config, stop, *lock);
    if (!ended && !(lock->has_served() && tries_again(*config, ended.error())))
      return std::unexpected(node::explain(ended.error(), folder));
    if (ended ? *ended : stop.wait_for(kLookEvery).value_or(SIGHUP) != SIGHUP) break;
  }
  return Answer{};
}

Result<Answer> node_run(const std::string& folder) {
  // An interrupted command may have replaced a key and not yet its certificate.
  if (const auto recovered = recover_journaled_files(folder); !recovered)
    fmt::print(stderr, "warning: {}\n", recovered.error().text);
  return run_folder(node::load_node_config(folder), folder);
}

Result<Answer> service_run(const std::string& folder, Role role) {
  const auto config = node::load_service_config(folder);
  if (config ? config->role != role : node::load_node_config(folder).has_value())
    return fail(Code::bad_config, "the process of {0} has the role {1}, not {2}: `hanse {1} run` starts it", folder,
                site::name_of(config ? config->role : Role::node), site::name_of(role));
  return run_folder(config, folder);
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

void add_service_run(Commands& commands) {
  const auto folder = std::make_shared<std::string>();
  for (const Role role : {Role::rpc, Role::gateway, Role::executor}) {
    const std::string name(site::name_of(role));
    CLI::App& noun =
        commands.noun(name, role == Role::rpc        ? "the service of a site that clients call"
                            : role == Role::executor ? "the service of a site that runs contracts for its node"
                                                     : "the service of a site that speaks with other members");
    CLI::App& app = commands.add(noun, "run",
                                 "run the service in the foreground until SIGINT or SIGTERM; SIGHUP reads its "
                                 "certificates and new groups, and reopens the log",
                                 fmt::format("hanse {0} run --dir /tmp/chain/node0/{0}0", name),
                                 [folder, role](Format) { return service_run(*folder, role); });
    app.add_option("--dir", *folder, "the service's folder, which holds config.ini")->required();
  }
}

}  // namespace hanse::cli
