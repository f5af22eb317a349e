// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>

#include "admin/access/policy_queries.hpp"
#include "admin/doctor/doctor.hpp"
#include "admin/doctor/doctor_upgrade.hpp"
#include "admin/layout/site_addresses.hpp"
#include "admin/pki/lifetimes.hpp"
#include "admin/process/node_pair.hpp"
#include "base/config_file.hpp"
#include "base/display/name_list.hpp"
#include "base/utc_time.hpp"
#include "node/config/certificates.hpp"
#include "node/config/paths.hpp"
#include "node/group/health/expiry.hpp"
#include "node/revocation/revocation_record.hpp"

namespace hanse::admin {
namespace {

constexpr TimeMs kKeyWarningMs = kClientCredentialDaysMin * 86'400'000;

Finding client_warning(std::string text, std::string fix, bool is_advisory = false) {
  return {
      .stops = false, .subject = "clients", .text = std::move(text), .fix = std::move(fix), .is_advisory = is_advisory};
}

// Returns 0 for no policy, and nothing for a policy that cannot be read.
std::optional<std::uint64_t> fingerprint_on_disk(const rpc::RpcConfig& config) {
  if (config.access_policy_file.empty()) return 0;
  const auto files = auth::read_policy_files(config.access_policy_file);
  return files ? std::optional(auth::fingerprint(*files)) : std::nullopt;
}

// `node` is the configuration that an RPC service follows. It is null if that node is on another machine.
void look_at_exposure(const LocalProcess& process, const rpc::RpcConfig& own, const rpc::RpcConfig* node,
                      Findings& out) {
  if (!serves_remote_clients(own)) return;
  const std::string folder = node != nullptr ? site_of(process.folder) : "NODE_DIR";
  const bool node_lacks_policy = node != nullptr
                                     ? node->access_policy_file.empty()
                                     : process.pid != 0 && running_policy_fingerprint(process) == std::uint64_t{0};
  const bool is_required = own.secures_remote_clients.value_or(true);
  const auto report = [&](std::string_view lack, std::string fix) {
    Finding& finding = out.emplace_back(client_warning(
        fmt::format("[rpc] listen_host is {}, and {}", own.listen_host, lack), std::move(fix), !is_required));
    finding.stops = is_required;
    if (is_required) finding.text += "; only `remote_clients = open` allows that";
  };
  if (own.access_policy_file.empty() && node_lacks_policy)
    report(own.web3_port ? "there is no access policy, so anyone who reaches the Web3 port can read the whole ledger"
                         : "there is no access policy, so all clients may call every method",
           "hanse client init " + folder);
  if (std::max(own.web3_plain, node != nullptr ? node->web3_plain : std::nullopt) == net::Plain::all)
    return;  // A proxy terminates TLS.
  if (own.web3_port && own.web3_cert_file.empty() && node != nullptr && node->web3_cert_file.empty())
    report("the Web3 port has no TLS", fmt::format("hanse certificate web3 {} --host NAME", folder));
}

void look_at_secret_mode(const std::string& path, Findings& out) {
  struct stat status{};
  if (::stat(path.c_str(), &status) != 0 || (status.st_mode & (S_IROTH | S_IWOTH)) == 0) return;
  out.push_back(client_warning(fmt::format("{} is accessible to all users (mode {:o})", path, status.st_mode & 0777),
                               "chmod 600 " + path));
}

// Only a client's last key counts, because the others are meant to expire.
void look_at_key_expiry(const auth::Policy& policy, TimeMs now_ms, Findings& out) {
  constexpr const char* kFix =
      "hanse client rotate DIR NAME, or hanse client revoke DIR NAME if it is no longer needed";
  std::vector<std::string> expiring, expired;
  for (const auto& [name, client] : policy.clients) {
    if (client.is_revoked || client.keys.empty()) continue;
    const TimeMs last_ms = std::ranges::max(client.keys, {}, &auth::KeyEntry::expires_ms).expires_ms;
    if (last_ms - now_ms < kKeyWarningMs)
      (last_ms > now_ms ? expiring : expired).push_back(fmt::format("{} ({})", name, utc_text(last_ms)));
  }
  if (!expiring.empty()) out.push_back(client_warning("API keys expire within 14 days: " + some_of(expiring), kFix));
  if (!expired.empty()) out.push_back(client_warning("API keys have expired: " + some_of(expired), kFix, true));
}

// Returns false if the policy is invalid.
bool look_at_policy_file(const LocalProcess& process, const std::string& path, TimeMs now_ms, Findings& out) {
  const auto loaded = load_policy(path);
  if (!loaded) {
    out.push_back({true, "clients", loaded.error().text,
                   fmt::format("correct the file, because the process cannot start with it; then run: hanse client "
                               "reload {}",
                               process.folder)});
    return false;
  }
  look_at_secret_mode(path, out);
  if (auto file = ConfigFile::parse(loaded->files.text, path); file && loaded->policy.wallet)
    look_at_secret_mode(std::filesystem::path(path).parent_path() / file->text_or("wallet", "secret_file", ""), out);
  if (process.role == Role::standby && site_of(process.folder) != process.folder) return true;  // It is a copy.
  if (loaded->policy.only_logs)
    out.push_back(client_warning("the access policy has `mode = log`, so no request is denied",
                                 "set `mode = enforce` in the policy, then run: hanse client reload DIR", true));
  look_at_key_expiry(loaded->policy, now_ms, out);
  look_at_denied_calls(loaded->policy, out);
  for (const PolicyHolder& holder : find_policy_holders(process.folder).value_or(PolicyHolders()))
    if (holder.rpc.access_policy_file == path)
      for (std::string& text : find_ungrouped_contracts(loaded->policy, holder.groups))
        out.push_back(client_warning(std::move(text), "edit the policy, then run: hanse client reload DIR", true));
  return true;
}

void look_at_policy_in_force(const LocalProcess& process, const rpc::RpcConfig& own, const rpc::RpcConfig& source,
                             Findings& out) {
  if (process.pid == 0) return;
  const auto on_disk = fingerprint_on_disk(source);
  const auto in_force = running_policy_fingerprint(process);
  if (!on_disk || !in_force || *on_disk == *in_force) return;
  if (*on_disk == 0)
    out.push_back(client_warning(
        "an access policy is in force, but config.ini does not set one, so a restart will turn access control off",
        "set [rpc] access_policy again, or restart the process to turn access control off"));
  else
    out.push_back(
        client_warning("the access policy on disk differs from the policy in force",
                       "hanse client reload " + (&own == &source ? process.folder : site_of(process.folder))));
}

// A node's certificate is checked with its other certificates.
void look_at_web3_tls(const LocalProcess& process, const rpc::RpcConfig& own, TimeMs now_ms, Findings& out) {
  if (own.web3_cert_file.empty()) return;
  look_at_secret_mode(own.web3_key_file, out);
  const auto certificate = node::own_certificate(own.web3_cert_file, process.folder);
  if (!certificate && process.role == Role::node) return;
  const std::string fix = is_node(process.role)
                              ? fmt::format("hanse certificate web3 {} --host NAME", site_of(process.folder))
                              : "replace the certificate and its key, then send the service SIGHUP";
  if (const auto tls = check_web3_tls(process); !tls) {
    out.push_back({true, "clients", tls.error().text, "correct the Web3 port's TLS files, or: " + fix});
  } else if (certificate && process.role == Role::rpc) {
    if (auto problem = node::expiry_problem(*certificate, now_ms))
      out.push_back({problem->is_over, "clients", std::move(problem->text), fix});
  }
}

// Compares a standby, or a further node behind the same RPC services, with the site's first node.
void look_at_agreement(const LocalProcess& process, const rpc::RpcConfig& own, const rpc::RpcConfig& home,
                       Findings& out) {
  const std::string site = site_of(process.folder);
  const auto ours = fingerprint_on_disk(own), theirs = fingerprint_on_disk(home);
  if (ours && theirs && ours != theirs)
    out.push_back(process.role == Role::standby
                      ? client_warning("its access policy differs from the node's", "hanse site sync " + site)
                      : client_warning(fmt::format("the access policy differs from that of {}, which shares the RPC "
                                                   "services, so either policy may apply to a client",
                                                   site),
                                       "make the policies identical, then run: hanse client reload " + site));
  if (process.role == Role::node && own.web3_cert_file.empty() != home.web3_cert_file.empty())
    out.push_back(client_warning(
        fmt::format("only one of this node and {} has a Web3 certificate", site),
        fmt::format("hanse certificate web3 {} --host NAME", own.web3_cert_file.empty() ? process.folder : site)));
}

// Returns false if the policy must not be reloaded as it is.
bool look_at_lost_protection(const node::NodeConfig& config, Findings& out) {
  const auto clients = node::check_policy_keeps_revocations(config.rpc.access_policy_file, config.folder);
  if (!clients)
    out.push_back({.stops = true,
                   .subject = "clients",
                   .text = clients.error().text,
                   .fix = "restore the revocation or lift it; until then, the node does not load the file or start"});
  const auto record = node::read_revocations(config.folder).value_or(node::Revocations());
  const std::vector<std::string> denied = node::with_revoked_nodes(config.gateway.deny, record);
  for (const std::string& id : std::span(denied).subspan(config.gateway.deny.size()))
    out.push_back(
        client_warning(fmt::format("node {:.16}… stays denied, although [p2p] deny does not list it", id),
                       fmt::format("list it again, or: hanse revocation lift {} node:{}", config.folder, id)));
  const std::string unused = config.folder + "/conf/access.ini";
  if (config.rpc.access_policy_file.empty() && node::path_exists(unused))
    out.push_back(client_warning(fmt::format("{} is not used, because [rpc] access_policy is empty or unset", unused),
                                 "set the key and restart the node, or delete the file to leave the ports open"));
  return clients.has_value();
}

Findings find_client_problems(const LocalProcess& process, const rpc::RpcConfig& own, TimeMs now_ms) {
  const std::string site = site_of(process.folder);
  const auto home = node::load_node_config(site);
  const rpc::RpcConfig* const node = is_node(process.role) ? &own : home ? &home->rpc : nullptr;
  const std::string& path = own.access_policy_file;
  Findings out;
  look_at_exposure(process, own, node, out);
  look_at_web3_tls(process, own, now_ms, out);
  if (const auto config = node::load_node_config(process.folder); is_node(process.role) && config)
    if (!look_at_lost_protection(*config, out)) return out;
  if (!path.empty() && !look_at_policy_file(process, path, now_ms, out)) return out;
  if (home && !home->rpc.access_policy_file.empty() && !load_policy(home->rpc.access_policy_file)) return out;
  if (!path.empty() || is_node(process.role)) look_at_policy_in_force(process, own, own, out);
  else if (const auto followed = load_node(site); followed && is_node_running(*followed))
    look_at_policy_in_force(process, own, followed->config.rpc, out);
  if (home && is_node(process.role)) look_at_agreement(process, own, home->rpc, out);
  return out;
}

}  // namespace

void look_at_clients(const std::string& folder, TimeMs now_ms, Findings& out) {
  const Processes processes = processes_in(folder).value_or(Processes());
  for (const LocalProcess& process : processes) {
    const auto config = load_process_config(process);  // Other checks report an invalid config.ini.
    if (!config || (!is_node(process.role) && process.role != Role::rpc)) continue;
    for (Finding& finding : find_client_problems(process, config->rpc, now_ms)) {
      if (&process != &processes.front()) finding.text = fmt::format("{}: {}", process.name, finding.text);
      out.push_back(std::move(finding));
    }
  }
}

}  // namespace hanse::admin
