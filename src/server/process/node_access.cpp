// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/node_access.hpp"

#include "access/auth/audit/audit_checkpoint.hpp"
#include "access/auth/policy/policy_file.hpp"
#include "access/rpc/access_config.hpp"
#include "access/rpc/facades.hpp"
#include "node/folder/damaged_policy.hpp"
#include "node/folder/paths.hpp"
#include "node/folder/revocation_record.hpp"
#include "os/files.hpp"

namespace hanse::node {

NodeAccess::NodeAccess(NodeConfig& settings, Registry& metrics, const Log& log)
    : settings_(settings), log_(log.with("access")), gate_(settings.folder, metrics, log_) {}

Result<void> NodeAccess::load() {
  TRY(check_clients_stay_revoked(settings_));
  TRY(check_certificates_stay_revoked(settings_));
  TRY(rpc::load_policy(gate_, settings_.rpc));
  const std::string audit = auth::audit_directory(settings_.folder);
  if (!gate_.has_policy() && (path_exists(audit) || path_exists(auth::audit_checkpoint_file(audit)))) {
    gate_.audit_log().record({.source = "node",
                              .action = "start without policy",
                              .outcome = "ok",
                              .detail = "access control is off, and nothing is recorded until a policy is loaded"});
  }
  web3_tls_ = TRY(rpc::read_web3_tls(served_rpc(settings_)));
  return rpc::check_clients_secured(settings_.rpc, gate_.has_policy(), web3_tls_ != nullptr);
}

void NodeAccess::apply_revocations(const std::string& path) {
  const auto text = read_text_file(path);
  if (!text || !gate_.has_policy()) return;
  const auto files = auth::read_policy_files(path, *text);
  if (files && auth::parse_policy(*files, rpc::method_names())) return;
  const auto next = with_revocations(gate_.policy_files(), *text);
  if (next && *next != gate_.policy_files() && gate_.set_policy(next))
    log_.warn("{} has an error, so only its revocations were applied", path);
}

void NodeAccess::reload() {
  rpc::RpcConfig& current = settings_.rpc;
  NodeConfig next = settings_;
  // An error in config.ini must not hold up a revocation. The reload of the peer lists reports it.
  if (const auto read = load_node_config(settings_.folder)) {
    if (gate_.has_policy() && read->rpc.access_policy_file.empty())
      log_.warn("config.ini no longer sets [rpc] access_policy; the policy stays in force until the node restarts");
    rpc::update_access_settings(next.rpc, read->rpc);
  }
  apply_revocations(next.rpc.access_policy_file);
  const auto checked = check_clients_stay_revoked(next);
  const auto loaded = checked ? rpc::load_policy(gate_, next.rpc) : gate_.set_policy(pass(checked));
  if (loaded) current.access_policy_file = next.rpc.access_policy_file;
  else log_.error("cannot reload the access policy; nothing has changed: {}", loaded.error().text);
  current.web3_plain = next.rpc.web3_plain;
  const auto tls = rpc::read_web3_tls(served_rpc(next));
  if (!tls) {
    log_.error("cannot reload the Web3 port's certificate; nothing has changed: {}", tls.error().text);
    return;
  }
  web3_tls_ = *tls;
  current.web3_ca_file = next.rpc.web3_ca_file;
  current.web3_cert_file = next.rpc.web3_cert_file;
  current.web3_key_file = next.rpc.web3_key_file;
}

site::ClientAccess NodeAccess::for_services() const {
  return {gate_.policy_files(), web3_tls_ ? web3_tls_->files() : net::TlsFiles(), settings_.rpc.web3_plain};
}

}  // namespace hanse::node
