// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/node_access.hpp"

#include "access/auth/audit/audit_checkpoint.hpp"
#include "access/auth/policy/policy_file.hpp"
#include "access/rpc/access_config.hpp"
#include "access/rpc/facades.hpp"
#include "net/tls/tls_reload.hpp"
#include "node/config/paths.hpp"
#include "node/revocation/damaged_policy.hpp"
#include "node/revocation/revocation_record.hpp"
#include "os/files.hpp"

namespace hanse::node {

NodeAccess::NodeAccess(NodeConfig& settings, Registry& metrics, const Log& log)
    : settings_(settings), log_(log.with("access")), gate_(settings.folder, metrics, log_) {}

Result<void> NodeAccess::load() {
  TRY(update_record());
  note_trust(true);
  TRY(load_policy(settings_.rpc.access_policy_file));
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

// An error in config.ini must not hold up a revocation. The reload of the peer lists reports it.
NodeConfig NodeAccess::next_settings() const {
  NodeConfig next = settings_;
  if (const auto read = load_node_config(settings_.folder)) {
    rpc::update_access_settings(next.rpc, read->rpc);
    next.gateway.deny = read->gateway.deny;
  }
  return next;
}

Result<void> NodeAccess::update_record() {
  TRY(load_revocations(revocation_scope(next_settings()), record_, log_));
  saved_trust_.clear();
  for (const std::string& bundle : {settings_.gateway.ca_file, served_rpc(settings_).ca_file})
    saved_trust_.emplace_back(read_text_file(bundle).value_or(""),
                              read_text_file(net::revocation_file(bundle)).value_or(""));
  return {};
}

void NodeAccess::note_trust(bool has_loaded) {
  if (has_loaded) trust_ = saved_trust_;
  for (std::size_t port = 0; port < trust_.size(); ++port) trust_[port].second = saved_trust_[port].second;
}

std::vector<site::PortTrust> NodeAccess::trust() const {
  std::vector<site::PortTrust> ports = trust_;
  if (web3_tls_) ports.push_back(site::trust_of(*web3_tls_));
  return ports;
}

Result<void> NodeAccess::load_policy(const std::string& path) {
  if (path.empty()) return {};
  const auto files = auth::read_policy_files(path);
  const auto policy = files ? auth::parse_policy(*files, rpc::method_names()) : pass(files);
  const auto checked = policy ? check_keeps_revocations(*policy, path, record_) : pass(policy);
  if (checked) return gate_.set_policy(files);
  if (gate_.has_policy()) {
    const auto next = with_revocations(gate_.policy_files(), policy ? "" : read_text_file(path).value_or(""), record_);
    if (next && *next != gate_.policy_files() && gate_.set_policy(next))
      log_.warn("{} has an error, so only its revocations were applied", path);
  }
  return gate_.set_policy(pass(checked));
}

Result<void> NodeAccess::reload() {
  rpc::RpcConfig& current = settings_.rpc;
  const NodeConfig next = next_settings();
  if (const auto read = load_node_config(settings_.folder);
      read && gate_.has_policy() && read->rpc.access_policy_file.empty())
    log_.warn("config.ini no longer sets [rpc] access_policy; the policy stays in force until the node restarts");
  auto recorded = update_record();
  if (const auto loaded = load_policy(next.rpc.access_policy_file))
    current.access_policy_file = next.rpc.access_policy_file;
  else log_.error("cannot reload the access policy; nothing has changed: {}", loaded.error().text);
  current.web3_plain = next.rpc.web3_plain;
  const auto tls = net::reload_tls(web3_tls_, recorded ? rpc::read_web3_tls(served_rpc(next)) : pass(recorded),
                                   net::TlsPeers::clients);
  if (!tls) {
    log_.error("cannot reload the Web3 port's certificate; nothing has changed: {}", tls.error().text);
    return recorded;
  }
  current.web3_ca_file = next.rpc.web3_ca_file;
  current.web3_cert_file = next.rpc.web3_cert_file;
  current.web3_key_file = next.rpc.web3_key_file;
  return {};
}

site::ClientAccess NodeAccess::for_services() const {
  return {gate_.policy_files(), web3_tls_ ? web3_tls_->files() : net::TlsFiles(), settings_.rpc.web3_plain};
}

}  // namespace hanse::node
