// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/site/service_access.hpp"

#include "access/rpc/access_config.hpp"
#include "net/tls/tls_reload.hpp"

namespace hanse::site {

ServiceAccess::ServiceAccess(const ServiceConfig& config, Registry& metrics, const Log& log)
    : config_(config.rpc), log_(log.with("access")), gate_(config.folder, metrics, log_) {
  gate_.set_waiting(config_.access_policy_file.empty());
}

Result<void> ServiceAccess::load_own() {
  auto loaded = rpc::load_policy(gate_, config_);
  TRY(net::reload_tls(own_tls_, rpc::read_web3_tls(config_), net::TlsPeers::clients));
  return loaded;
}

const ServiceAccess::FromNode* ServiceAccess::first_with(bool (ClientAccess::*has)() const) const {
  for (const bool is_linked : {true, false})
    for (const auto& entry : nodes_)
      if (entry.second.is_linked == is_linked && (has == nullptr || (entry.second.access.*has)())) return &entry.second;
  return nullptr;
}

Result<void> ServiceAccess::follow_nodes() {
  if (!config_.access_policy_file.empty()) return {};
  const FromNode* const source = first_with(&ClientAccess::has_policy);
  return source ? gate_.set_policy(source->access.policy) : Result<void>();
}

Result<void> ServiceAccess::set_node(std::size_t node, ClientAccess access) {
  if (access.web3_plain > net::Plain::none)
    return fail(Code::bad_config, "the node sent an unknown `web3_plain` value");
  std::shared_ptr<const net::TlsContext> tls;
  if (access.has_web3_tls()) {
    const bool is_mutual = !access.web3_tls.authorities.path.empty();
    tls = TRY(net::TlsContext::from(access.web3_tls, is_mutual ? net::TlsPeers::clients : net::TlsPeers::browsers));
  }
  rpc::RpcConfig effective = config_;
  effective.web3_plain = web3_plain_with(access);
  TRY(rpc::check_clients_secured(effective, gate_.has_policy() || access.has_policy(), own_tls_ || tls));
  nodes_[node] = {std::move(access), std::move(tls)};
  TRY(follow_nodes());
  gate_.set_waiting(false);
  return {};
}

void ServiceAccess::lose_node(std::size_t node) {
  const auto found = nodes_.find(node);
  if (found == nodes_.end()) return;
  found->second.is_linked = false;
  if (const auto followed = follow_nodes(); !followed)
    log_.error("cannot use the next node's access policy: {}", followed.error().text);
}

// The values are ordered from `all` to `none`, and an unset one is less than all of them.
std::optional<net::Plain> ServiceAccess::web3_plain_with(const ClientAccess& node) const {
  return own_tls_ ? config_.web3_plain : std::max(config_.web3_plain, node.web3_plain);
}

std::shared_ptr<const net::TlsContext> ServiceAccess::web3_tls() const {
  const FromNode* const with_tls = own_tls_ ? nullptr : first_with(&ClientAccess::has_web3_tls);
  return with_tls ? with_tls->web3_tls : own_tls_;
}

void ServiceAccess::apply_tls(rpc::Server& server) const {
  const FromNode* const with_tls = own_tls_ ? nullptr : first_with(&ClientAccess::has_web3_tls);
  const FromNode* const source = with_tls ? with_tls : first_with(nullptr);
  server.set_web3_tls(web3_tls(), source ? web3_plain_with(source->access) : config_.web3_plain);
}

}  // namespace hanse::site
