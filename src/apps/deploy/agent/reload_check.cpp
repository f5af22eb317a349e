// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "apps/deploy/agent/reload_check.hpp"

#include "access/auth/policy/policy_file.hpp"
#include "admin/layout/policy_holders.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/pki/certificate_files.hpp"
#include "admin/process/node_problems.hpp"
#include "apps/deploy/agent/host_layout.hpp"
#include "apps/deploy/agent/messages.hpp"
#include "os/poll_until.hpp"

namespace hanse::deploy {
namespace {

// Services and the Web3 port report a rejected certificate only in the log, so the files are loaded here too.
Result<void> load_tls_files_of(const admin::LocalProcess& process, const admin::ProcessConfig& config) {
  if (const auto node = node::load_node_config(process.folder)) TRY(admin::validate_staged_tls({*node}));
  if (const auto& link = config.link) TRY(net::TlsContext::from_files(link->ca_file, link->cert_file, link->key_file));
  return admin::check_web3_tls(process);
}

Result<void> confirm_reload(const rpc::RpcConfig& config) {
  const auto problems = TRY(admin::ask_problems(config));
  std::vector<std::string> texts;
  texts.reserve(problems.size());
  for (const admin::NodeProblem& problem : problems) texts.push_back(problem.text);
  if (const std::string rejection = rejection_among(texts); !rejection.empty())
    return fail(Code::refused, "{}", rejection);
  if (config.access_policy_file.empty()) return {};
  const auto files = TRY(auth::read_policy_files(config.access_policy_file));
  if (TRY(admin::query_policy_fingerprint(config)) == auth::fingerprint(files)) return {};
  return fail(Code::refused, "it enforces another access policy than {}", config.access_policy_file);
}

}  // namespace

Result<void> check_files_in_force(const std::string& directory, std::chrono::seconds timeout) {
  const auto check = [&]() -> Result<std::string> {
    const admin::LocalProcess process = admin::process_at(directory, admin::role_of_folder(directory));
    const auto config = TRY(admin::load_process_config(process));
    TRY(load_tls_files_of(process, config));
    if (!admin::has_console(config.rpc) || poll_until(timeout, [&] { return confirm_reload(config.rpc).has_value(); }))
      return "";
    TRY(confirm_reload(config.rpc));
    return "";
  };
  const auto checked = run_as_owner(directory, static_cast<unsigned>(timeout.count()) + 60, check);
  if (!checked) return fail(checked.error(), "the process has not loaded its files: {}", checked.error().text);
  return {};
}

}  // namespace hanse::deploy
