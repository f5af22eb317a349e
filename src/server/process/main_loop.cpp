// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/main_loop.hpp"

#include <chrono>
#include <csignal>

#include "access/site/service.hpp"
#include "node/config/group_status.hpp"
#include "node/config/server_tls.hpp"
#include "node/config/service_config.hpp"
#include "node/executors/executor_service.hpp"
#include "node/journal/change_journal.hpp"
#include "node/revocation/revocation_record.hpp"
#include "node/settings/running_settings.hpp"
#include "node/stores/channel_stores.hpp"
#include "node/stores/folder_access.hpp"
#include "os/private_files.hpp"
#include "os/sd_notify.hpp"
#include "server/lock/node_lock.hpp"
#include "server/process/node_process.hpp"

namespace hanse::node {
namespace {

using site::Role;

constexpr auto kServicePollInterval = std::chrono::milliseconds(500);

// A failed notification is reported and does not stop the node.
void notify_systemd(std::string_view state, const Notify& notify) {
  if (const auto told = sd_notify(state); !told) notify(told.error().text);
}

// Returns true after a stop signal, or false once `poll` returns nothing. Otherwise `poll` returns the next delay.
Result<bool> serve_until_stopped(const StopSignals& stop, NodeLock& lock, const Notify& notify,
                                 const std::function<void()>& reload,
                                 const std::function<std::optional<std::chrono::milliseconds>()>& poll) {
  TRY(lock.tell_serving());
  notify_systemd("READY=1", notify);
  while (const auto pause = poll()) {
    const auto signal = stop.wait_for(*pause);
    if (signal == SIGHUP) {
      reload();
    } else if (signal) {
      notify_systemd("STOPPING=1", notify);
      return true;
    }
  }
  return false;
}

// Returns false if the node must restart to recover a database.
Result<bool> run_once(NodeConfig& config, const StopSignals& stop, NodeLock& lock, const Notify& notify) {
  const auto process = TRY(NodeProcess::start(config));
  process->answer_group_request();
  process->publish_settings();
  Result<void> followed;
  const auto poll = [&] {
    followed = process->follow_role();
    if (!followed) return std::optional<std::chrono::milliseconds>();
    process->answer_group_request();
    process->answer_copy_requests();
    return process->must_restart() ? std::nullopt : std::optional(process->poll_interval());
  };
  auto ended = serve_until_stopped(stop, lock, notify, [&] { process->reload(); }, poll);
  config = process->config();
  return followed ? ended : pass(followed);
}

// A member of a pair that has already served retries transient errors such as a TiKV outage, because the other member
// could not take over either.
bool should_retry(const NodeConfig& config, const Error& error) {
  return config.failover.port && error.code == Code::io;
}
bool should_retry(const site::ServiceConfig&, const Error&) { return false; }

// A reload changes only a service's groups. A Web3 path is served until the process stops.
void follow_service_groups(site::ServiceConfig& running, site::ServiceConfig read) {
  for (const std::string& id : running.rpc.web3_groups)
    if (std::ranges::count(read.rpc.web3_groups, id) == 0) read.rpc.web3_groups.push_back(id);
  running.rpc.web3_groups = std::move(read.rpc.web3_groups);
  running.groups = std::move(read.groups);
}

Result<void> load_service_revocations(const site::ServiceConfig& config) {
  Revocations record;
  TRY(load_revocations(revocation_scope(config), record, Log()));
  return check_policy_keeps_revocations(config.rpc.access_policy_file, record);
}

Result<bool> run_once(const site::ServiceConfig& config, const StopSignals& stop, NodeLock& lock,
                      const Notify& notify) {
  TRY(load_service_revocations(config));
  const auto service =
      TRY(config.role == Role::executor ? start_executor_service(config) : site::Service::start(config));
  site::ServiceConfig running = config;
  RunningSettingsFile file(config.folder);
  std::vector<site::PortTrust> trust;
  const auto publish = [&] {
    trust = service->trust();
    const ConfigValues values = config_values(running);
    const auto published = file.publish(
        {.folder = config.folder, .role = config.role, .values = {values.begin(), values.end()}, .trust = trust});
    if (!published) notify("commands cannot see which settings are in force: " + published.error().text);
  };
  publish();
  const auto reload = [&] {
    if (const auto loaded = load_service_revocations(config)) service->reload();
    else notify("cannot reload, keeping the current files: " + loaded.error().text);
    if (const auto read = load_service_config(config.folder)) {
      service->add_groups(*read);
      follow_service_groups(running, *read);
    } else {
      notify("cannot reload the groups, keeping the current ones: " + read.error().text);
    }
    publish();
  };
  const auto poll = [&] {
    if (service->trust() != trust) publish();
    return std::optional(kServicePollInterval);
  };
  return serve_until_stopped(stop, lock, notify, reload, poll);
}

// An operator or an earlier release may have created these. A database may be on another volume.
template <class Config>
void restrict_directories(const Config& config, const Notify& notify) {
  std::vector<std::string> paths{config.folder};
  if constexpr (std::is_same_v<Config, NodeConfig>) {
    paths.insert(paths.end(), {ChannelFiles{config.folder}.data_folder(), console_folder(config.folder)});
    for (const GroupFolder& group : config.groups) paths.insert(paths.end(), {folder_of(group), group.data_folder});
  }
  for (const std::string& path : paths)
    if (const auto restricted = restrict_directory(path); !restricted) notify("warning: " + restricted.error().text);
}

template <class Config>
Result<void> run_folder(Result<Config> config, const std::string& folder, const auto& check_may_start,
                        const Notify& notify) {
  if (!config) return std::unexpected(explain(config.error(), folder));
  const StopSignals stop(true);  // before the lock, which invites SIGHUP
  auto lock = NodeLock::take(config->folder);
  if (!lock) return std::unexpected(explain(lock.error(), folder));
  restrict_directories(*config, notify);
  allow_open_files();
  std::signal(SIGPIPE, SIG_IGN);  // a closed connection must not kill the process
  if (const auto allowed = check_may_start(*config); !allowed) return std::unexpected(explain(allowed.error(), folder));
  for (;;) {
    const auto ended = run_once(*config, stop, *lock, notify);
    if (!ended && !(lock->has_served() && should_retry(*config, ended.error())))
      return std::unexpected(explain(ended.error(), folder));
    if (ended ? *ended : stop.wait_for(kServicePollInterval).value_or(SIGHUP) != SIGHUP) break;
  }
  return {};
}

}  // namespace

Result<void> run_node(const std::string& folder, const StartCheck& check_may_start, const Notify& notify) {
  // An interrupted command may have replaced a key and not yet its certificate.
  if (const auto recovered = recover_journaled_files(folder); !recovered) notify("warning: " + recovered.error().text);
  const auto check = [&](const NodeConfig& config) -> Result<void> {
    TRY(check_server_tls(config));
    return check_may_start(config);
  };
  return run_folder(load_node_config(folder), folder, check, notify);
}

Result<void> run_service(const std::string& folder, Role role, const Notify& notify) {
  const auto config = load_service_config(folder);
  if (config ? config->role != role : load_node_config(folder).has_value())
    return fail(Code::bad_config, "{0} is configured for the {1} role, not {2}; start it with `hanse {1} run`", folder,
                site::name_of(config ? config->role : Role::node), site::name_of(role));
  return run_folder(config, folder, [](const site::ServiceConfig&) { return Result<void>(); }, notify);
}

}  // namespace hanse::node
