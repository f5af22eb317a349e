// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/node_access.hpp"

#include "access/auth/audit/audit_checkpoint.hpp"
#include "access/rpc/access_config.hpp"
#include "node/folder/paths.hpp"

namespace hanse::node {

NodeAccess::NodeAccess(NodeConfig& settings, Registry& metrics, const Log& log)
    : settings_(settings), log_(log.with("access")), gate_(settings.folder, metrics, log_) {}

Result<void> NodeAccess::load() {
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

void NodeAccess::reload() {
  // An error in config.ini must not hold up a revocation. The reload of the peer lists reports it.
  if (const auto read = load_node_config(settings_.folder)) {
    if (gate_.has_policy() && read->rpc.access_policy_file.empty())
      log_.warn("config.ini no longer sets [rpc] access_policy; the policy stays in force until the node restarts");
    rpc::update_access_settings(settings_.rpc, read->rpc);
  }
  if (const auto loaded = rpc::load_policy(gate_, settings_.rpc); !loaded)
    log_.error("cannot reload the access policy; nothing has changed: {}", loaded.error().text);
  if (const auto tls = rpc::read_web3_tls(served_rpc(settings_))) web3_tls_ = *tls;
  else log_.error("cannot reload the Web3 port's certificate; nothing has changed: {}", tls.error().text);
}

site::ClientAccess NodeAccess::for_services() const {
  return {gate_.policy_files(), web3_tls_ ? web3_tls_->files() : net::TlsFiles(), settings_.rpc.web3_plain};
}

}  // namespace hanse::node
