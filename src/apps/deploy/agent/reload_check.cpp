// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/reload_check.hpp"

#include <fmt/ranges.h>

#include "access/auth/policy/policy_file.hpp"
#include "admin/layout/policy_holders.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/pki/certificate_files.hpp"
#include "admin/process/node_problems.hpp"
#include "admin/process/settings_in_force.hpp"
#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/agent/messages.hpp"
#include "base/config_file.hpp"
#include "os/files.hpp"
#include "os/poll_until.hpp"
#include "protocol/ports/health_port.hpp"
#include "server/console/sign_in/settings.hpp"

namespace hanse::deploy {
namespace {

// Services and the Web3 port report a rejected certificate only in the log, so the files are loaded here too.
Result<void> load_tls_files_of(const admin::LocalProcess& process, const admin::ProcessConfig& config) {
  if (const auto node = node::load_node_config(process.folder)) TRY(admin::validate_staged_tls({*node}));
  if (const auto& link = config.link) TRY(net::TlsContext::from_files(link->ca_file, link->cert_file, link->key_file));
  return admin::check_web3_tls(process);
}

Result<void> load_sign_in_file(const std::string& directory) {
  const auto config = node::load_node_config(directory);
  if (!config || !config->console.enabled || config->console.sign_in_file.empty()) return {};
  const auto saved = TRY(read_small_file(config->console.sign_in_file));
  TRY(console::parse_sign_in_settings(saved, config->console.sign_in_file, read_small_file));
  return {};
}

std::optional<node::RunningSettings> settings_running_in(const std::string& directory) {
  return admin::running_settings(admin::process_at(directory, admin::role_of_folder(directory)));
}

std::string read_reload_mark(const std::string& directory) {
  const auto running = settings_running_in(directory);
  return running ? fmt::format("{} {}", running->pid, running->version) : "";
}

Result<void> confirm_access_files(const admin::LocalProcess& process, const rpc::RpcConfig& config) {
  for (const admin::NodeProblem& problem : TRY(admin::ask_problems(config)))
    if (problem.subject == port::kRejectedFiles) return fail(Code::refused, "{}", problem.text);
  if (config.access_policy_file.empty()) return {};
  const auto files = TRY(auth::read_policy_files(config.access_policy_file));
  if (TRY(admin::running_policy_fingerprint(process)) == auth::fingerprint(files)) return {};
  return fail(Code::refused, "it enforces another access policy than {}", config.access_policy_file);
}

// Until the process has handled the signal, it has had no chance to reject anything.
Result<void> confirm_reload(const admin::LocalProcess& process, const rpc::RpcConfig& config,
                            const std::string& earlier_mark) {
  if (!earlier_mark.empty() && read_reload_mark(process.folder) == earlier_mark)
    return fail(Code::timeout, "it has not reacted to SIGHUP");
  if (admin::has_console(config)) TRY(confirm_access_files(process, config));
  const std::vector<std::string> keys = find_unapplied_keys(process.folder);
  if (keys.empty()) return {};
  return fail(Code::refused, "it still uses the earlier value of {}; see `hanse deploy logs`", fmt::join(keys, ", "));
}

}  // namespace

std::string reload_mark(const std::string& directory) {
  return run_as_owner(directory, 60, [&]() -> Result<std::string> { return read_reload_mark(directory); }).value_or("");
}

// Keys that the file omits are skipped, because the process may be of a release with other defaults than the agent.
std::vector<std::string> find_unapplied_keys(const std::string& directory) {
  const auto running = settings_running_in(directory);
  const auto file = ConfigFile::load(directory + "/config.ini");
  std::vector<std::string> keys;
  if (!running || !file) return keys;
  const auto differences = node::find_setting_differences(directory, *running);
  if (!differences) return keys;
  for (const std::string& section : file->sections())
    for (const std::string& key : file->keys(section))
      if (const std::string name = fmt::format("[{}] {}", section, key);
          section != "groups" && key != "web3_groups" &&
          std::ranges::count(*differences, name, &node::SettingDifference::name) > 0)
        keys.push_back(fmt::format("{}.{}", section, key));
  return keys;
}

Result<void> check_optional_files(const std::string& directory) {
  const auto checked = change_as_owner(directory, 60, [&] { return load_sign_in_file(directory); });
  if (!checked) return fail(checked.error(), "the process has not loaded its files: {}", checked.error().text);
  return {};
}

Result<void> check_files_in_force(const std::string& directory, std::chrono::seconds timeout,
                                  const std::string& earlier_mark) {
  const auto check = [&]() -> Result<std::string> {
    const admin::LocalProcess process = admin::process_at(directory, admin::role_of_folder(directory));
    const auto config = TRY(admin::load_process_config(process));
    TRY(load_tls_files_of(process, config));
    TRY(load_sign_in_file(directory));
    const auto confirm = [&] { return confirm_reload(process, config.rpc, earlier_mark); };
    if (!poll_until(timeout, [&] { return confirm().has_value(); })) TRY(confirm());
    return "";
  };
  const auto checked = run_as_owner(directory, static_cast<unsigned>(timeout.count()) + 60, check);
  if (!checked) return fail(checked.error(), "the process has not loaded its files: {}", checked.error().text);
  return {};
}

}  // namespace hanse::deploy
