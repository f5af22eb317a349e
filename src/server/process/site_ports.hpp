// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The listeners on which a node accepts its services, as configured in `[site]`. A node without services has none.
#pragma once

#include "access/site/gateway_hub.hpp"
#include "access/site/rpc_hub.hpp"
#include "net/link/link.hpp"
#include "node/config/node_config.hpp"

namespace hanse::site {
class ServiceListener;
struct Peer;
}  // namespace hanse::site

namespace hanse::node {

class Executors;

// Loads the files with which a node listens for services of this role.
Result<net::LinkConfig> read_link_config(const NodeConfig& config, site::Role peer);

class SitePorts {
 public:
  // `config` and `metrics` must outlive this object, which must outlive the groups' last reply.
  SitePorts(const NodeConfig& config, Registry& metrics, const Log& log);
  ~SitePorts();

  void exchange_progress(site::ProgressExchange progress) { progress_ = std::move(progress); }  // before listening
  // These fail with bad_config, bad_certificate or io (names a port that is in use). The hub is used until close().
  Result<void> listen_for_gateways(const site::Hello& hello, site::GatewayHub& hub);
  Result<void> listen_for_rpc(const site::Hello& hello, site::RpcOffer offer, site::ClientAccess access);
  Result<void> listen_for_executors(const site::Hello& hello, Executors& executors);
  void close_all_but_gateways();
  void close();

  // A stopped group keeps its index in the hello message. The next two functions may be called before listening.
  void add_group(site::RelayedGroup relayed, site::ServedGroup served);
  void with_gateway_hub(const std::function<void(site::GatewayHub&)>& change);  // on the hub's thread, if there is one

  Result<void> reload_certificates();  // Reloads the site's certificates and those that RPC services present.
  void set_client_access(site::ClientAccess access);  // Passes it to the RPC services, if there are any.
  std::vector<std::string> missing_services() const;  // Returns the missing roles. Thread-safe.

 private:
  using Join = std::function<std::unique_ptr<site::Endpoint>(const site::Peer&)>;
  Result<void> listen(site::Role role, std::uint16_t port, std::size_t thread_count, const site::Hello& hello,
                      Join join);
  Result<void> read_client_tls();

  const NodeConfig& config_;
  Registry& metrics_;
  const Log log_;
  std::shared_ptr<const net::TlsContext> client_tls_;  // What the RPC services were sent last.
  std::optional<site::ProgressExchange> progress_;
  mutable std::mutex mutex_;  // Guards the next three members.
  std::vector<port::GroupName> groups_;
  site::GatewayHub* gateway_hub_ = nullptr;
  std::unique_ptr<site::RpcHub> rpc_hub_;
  std::vector<std::unique_ptr<site::ServiceListener>> listeners_;  // The gateway listener comes first.
};

}  // namespace hanse::node
