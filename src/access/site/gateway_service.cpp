// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A gateway service: a relay for each node that is linked, and the pages for operators.
#include "access/rpc/monitoring.hpp"
#include "access/site/node_links.hpp"
#include "access/site/relay.hpp"
#include "base/cores.hpp"

namespace hanse::site {
namespace {

class RelayEnd final : public Endpoint {
 public:
  explicit RelayEnd(Relay& relay) : relay_(relay) {}
  void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
    ToGatewayWire::serve(relay_, head, body, std::move(reply));
  }
  void tick() override { relay_.report(); }

 private:
  Relay& relay_;
};

class GatewayService final : public Service {
 public:
  GatewayService(const ServiceConfig& config, Log log)
      : config_(config), log_(std::move(log)), trust_(config.nodes.size()), relays_(config.nodes.size()) {}
  ~GatewayService() override {
    links_.stop();
    log_.info("stopped");
  }

  Result<void> start() {
    CHECK(config_.p2p_ports.size() == config_.nodes.size());
    for (const std::uint16_t port : config_.p2p_ports)  // A relay binds only after its node connects.
      TRY(net::check_port_is_free(config_.p2p_host, port));
    const auto on_open = [this](std::size_t node, NodeDialer& dialer, const Peer& peer) {
      relays_[node] = std::make_unique<Relay>(net::HostPort{config_.p2p_host, config_.p2p_ports[node]}, peer, dialer,
                                              metrics_, relays_.size() > 1, log_);
      relays_[node]->on_tls = [this, node](const net::TlsContext& tls) { set_trust(node, trust_of(tls)); };
      return std::make_unique<RelayEnd>(*relays_[node]);
    };
    const std::size_t threads = std::clamp<std::size_t>(core_count() / 4, 1, 8);
    const auto on_close = [this](std::size_t node) {
      relays_[node].reset();
      set_trust(node, {});
    };
    TRY(links_.open(config_, threads, metrics_, log_, {on_open, on_close}));
    TRY(console_.open(config_.rpc, metrics_, [this] { return links_.problems(port::Severity::not_ready); }));
    links_.start();
    return {};
  }

  void reload() override {
    log_.flush();
    if (const auto taken = links_.reload_certificates(config_)) log_.info("reloaded certificates");
    else log_.error("cannot reload certificates; keeping the current ones: {}", taken.error().text);
  }

  std::vector<PortTrust> trust() override {
    const std::lock_guard lock(mutex_);
    return trust_;
  }

 private:
  void set_trust(std::size_t node, PortTrust trust) {
    const std::lock_guard lock(mutex_);
    trust_[node] = std::move(trust);
  }

  const ServiceConfig config_;
  const Log log_;
  Registry metrics_;
  std::mutex mutex_;                            // Guards the next member.
  std::vector<PortTrust> trust_;                // By node. It is empty while the port is closed.
  std::vector<std::unique_ptr<Relay>> relays_;  // by node; null: it has no link
  NodeLinks links_;
  rpc::MonitoringPort console_;
};

}  // namespace

Result<std::unique_ptr<Service>> start_gateway_service(const ServiceConfig& config, const Log& log) {
  auto service = std::make_unique<GatewayService>(config, log);
  TRY(service->start());
  return service;
}

}  // namespace hanse::site
