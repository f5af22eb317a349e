// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The ports of a node for its services, as far as its `[site]` names any. A node without services has an empty one.
#pragma once

#include "access/site/gateway_hub.hpp"
#include "access/site/rpc_hub.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::site {
class ServiceListener;
struct Peer;
}  // namespace hanse::site

namespace hanse::node {

class Executors;

class SitePorts {
 public:
  // `config` and `metrics` outlive it, and it outlives the last reply of the groups.
  SitePorts(const NodeConfig& config, Registry& metrics, const Log& log);
  ~SitePorts();

  // Errors of each: bad_config, bad_certificate, io (a taken port, named). The hub is used until close().
  Result<void> listen_for_gateways(const site::Hello& hello, site::GatewayHub& hub);
  Result<void> listen_for_rpc(const site::Hello& hello, site::RpcOffer offer);
  Result<void> listen_for_executors(const site::Hello& hello, Executors& executors);
  void close();

  // A group keeps its place among those of the hello when it stops. Both may be called before it listens.
  void add_group(site::RelayedGroup relayed, site::ServedGroup served);
  void with_gateway_hub(const std::function<void(site::GatewayHub&)>& change);  // on the hub's thread, if there is one

  Result<void> reload_certificates();                 // of the site, and those that RPC services show to clients
  std::vector<std::string> missing_services() const;  // their roles; any thread

 private:
  using Join = std::function<std::unique_ptr<site::Endpoint>(const site::Peer&)>;
  Result<void> listen(site::Role role, std::uint16_t port, std::size_t thread_count, const site::Hello& hello,
                      Join join);
  Result<void> read_client_tls();

  const NodeConfig& config_;
  Registry& metrics_;
  const Log log_;
  mutable std::mutex mutex_;  // of the next three
  std::vector<port::GroupName> groups_;
  site::GatewayHub* gateway_hub_ = nullptr;
  std::unique_ptr<site::RpcHub> rpc_hub_;
  std::vector<std::unique_ptr<site::ServiceListener>> listeners_;  // that for gateways first
};

}  // namespace hanse::node
