// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/site_ports.hpp"

#include "access/rpc/server.hpp"
#include "access/site/service_listener.hpp"
#include "base/cores.hpp"
#include "crypto/x509/x509.hpp"
#include "keys/certificate_files.hpp"
#include "net/tls/tls_reload.hpp"
#include "node/executors/executors.hpp"

namespace hanse::node {
namespace {

using site::Role;

// With a shared CA, another organisation's node could pose as a gateway and obtain signatures from this node's key.
Result<void> check_authorities_differ(const NodeConfig& config) {
  const auto of_site = TRY(x509::load_certificates(config.site.link.ca_file));
  for (const std::string& file : {config.gateway.ca_file, served_rpc(config).ca_file}) {
    const auto outside = TRY(x509::load_certificates(file));
    for (const x509::Certificate& one : outside)
      if (std::ranges::count(of_site, one.fingerprint, &x509::Certificate::fingerprint) != 0)
        return fail(Code::bad_certificate,
                    "CA {} is in both [site] ca and {}, so outsiders could pose as services; use a separate site CA, "
                    "as created by `hanse site split`",
                    one.name, file);
  }
  return {};
}

}  // namespace

Result<net::LinkConfig> read_link_config(const NodeConfig& config, Role peer) {
  TRY(check_authorities_differ(config));
  return site::link_config(config.site.link, Role::node, peer);
}

SitePorts::SitePorts(const NodeConfig& config, Registry& metrics, const Log& log)
    : config_(config), metrics_(metrics), log_(log.with("site")) {}
SitePorts::~SitePorts() = default;

Result<void> SitePorts::listen(Role role, std::uint16_t port, std::size_t thread_count, const site::Hello& hello,
                               Join join) {
  auto link = TRY(read_link_config(config_, role));
  const auto groups = [this] {
    const std::lock_guard lock(mutex_);
    return groups_;
  };
  auto listener = TRY(
      site::ServiceListener::start(config_.site.listen_host, port, thread_count,
                                   {hello, role, std::move(link), metrics_, log_, std::move(join), groups, progress_}));
  log_.info("listening for {} services on port {}", name_of(role), listener->port());
  listeners_.push_back(std::move(listener));
  return {};
}

Result<void> SitePorts::listen_for_gateways(const site::Hello& hello, site::GatewayHub& hub) {
  {
    const std::lock_guard lock(mutex_);
    gateway_hub_ = &hub;
  }
  return listen(Role::gateway, *config_.site.gateway_port, 1, hello,
                [&hub](const site::Peer& peer) { return hub.join(peer.channel); });
}

Result<void> SitePorts::listen_for_rpc(const site::Hello& hello, site::RpcOffer offer, site::ClientAccess access) {
  {
    const std::lock_guard lock(mutex_);
    rpc_hub_ = std::make_unique<site::RpcHub>(std::move(offer), metrics_, log_);
  }
  rpc_hub_->set_client_access(std::move(access));
  TRY(read_client_tls());
  return listen(Role::rpc, *config_.site.rpc_port, std::clamp<std::size_t>(core_count() / 4, 2, 8), hello,
                [this](const site::Peer& peer) { return rpc_hub_->join(peer.channel, peer.name); });
}

Result<void> SitePorts::listen_for_executors(const site::Hello& hello, Executors& executors) {
  return listen(
      Role::executor, *config_.site.executor_port, std::clamp<std::size_t>(core_count() / 2, 2, 16), hello,
      [&executors](const site::Peer& peer) { return executors.join(peer.channel, peer.name, peer.hello.build); });
}

void SitePorts::add_group(site::RelayedGroup relayed, site::ServedGroup served) {
  const port::GroupName name = served.name;
  with_gateway_hub([&](site::GatewayHub& hub) { hub.add_group(std::move(relayed)); });
  if (rpc_hub_) rpc_hub_->add_group(std::move(served));
  const std::lock_guard lock(mutex_);
  groups_.push_back(name);
}

void SitePorts::with_gateway_hub(const std::function<void(site::GatewayHub&)>& change) {
  if (gateway_hub_) listeners_.front()->first_loop().run_and_wait([&] { change(*gateway_hub_); });
}

void SitePorts::close_all_but_gateways() {
  while (listeners_.size() > (gateway_hub_ ? 1u : 0u)) listeners_.pop_back();
}

void SitePorts::close() {
  while (!listeners_.empty()) listeners_.pop_back();
  const std::lock_guard lock(mutex_);
  gateway_hub_ = nullptr;
}

Result<void> SitePorts::read_client_tls() {
  rpc::RpcConfig clients = served_rpc(config_);
  clients.native_port = 0;  // the services have one, whether or not the node does
  auto reloaded = net::reload_tls(client_tls_, rpc::read_tls(clients), net::TlsPeers::clients);
  if (client_tls_) rpc_hub_->set_client_tls(client_tls_->files());
  return reloaded;
}

Result<void> SitePorts::reload_certificates() {
  if (listeners_.empty()) return {};
  auto of_clients = rpc_hub_ ? read_client_tls() : Result<void>();
  const auto link = TRY(read_link_config(config_, Role::rpc));
  for (const auto& listener : listeners_) listener->set_tls(link.tls);
  return of_clients;
}

void SitePorts::set_client_access(site::ClientAccess access) {
  if (rpc_hub_) rpc_hub_->set_client_access(std::move(access));
}

std::vector<std::string> SitePorts::missing_services() const {
  std::vector<std::string> roles;
  const std::lock_guard lock(mutex_);
  if (gateway_hub_ && gateway_hub_->gateway_count() == 0) roles.emplace_back("gateway");
  if (rpc_hub_ && rpc_hub_->service_count() == 0) roles.emplace_back("RPC");
  return roles;
}

}  // namespace hanse::node
