// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An RPC service: the same server as in an Air node, forwarding requests to nodes in other processes.
#include <random>

#include "access/site/node_links.hpp"
#include "access/site/remote_broker.hpp"
#include "access/site/service_access.hpp"
#include "net/tls/tls_reload.hpp"

namespace hanse::site {
namespace {

using port::Balancer;

// Reports the problems of a group's node and of the links to it. Restarting this process fixes none of them, so
// their severity is capped at not_ready.
struct GroupHealth {
  void handle(port::GetProblems request, port::ReplyTo<port::GetProblems> reply) {
    node->send(request, [&links = links, &gate = gate,
                         reply = std::move(reply)](Result<std::vector<port::Problem>> found) mutable {
      using port::Severity;
      auto problems = links.problems(found ? Severity::warning : Severity::not_ready);
      if (found) problems.insert(problems.begin(), found->begin(), found->end());
      else if (problems.empty())
        problems.push_back(
            {port::ProblemKind::site_link, Severity::not_ready, found.error().text,
             "check that the nodes in [site] nodes host every group in [groups] of this service's config.ini",
             "groups"});
      std::ranges::move(gate.problems(), std::back_inserter(problems));
      for (port::Problem& problem : problems) problem.severity = std::min(problem.severity, Severity::not_ready);
      reply(std::move(problems));
    });
  }
  port::Caller<port::HealthPort> node;
  const NodeLinks& links;
  const auth::Gate& gate;
};

class RpcService final : public Service {
 public:
  RpcService(const ServiceConfig& config, const Log& log)
      : config_(config), log_(log), balancer_({}, config.nodes, std::random_device()(), metrics_, log.with("site")) {}
  ~RpcService() override {
    if (server_) server_->drain([this] { balancer_.stop(); });
    timer_.stop();
    balancer_.stop();
    links_.stop();
    log_.info("stopped");
  }

  Result<void> start() {
    const auto on_open = [this](std::size_t node, NodeDialer& dialer, const Peer& peer) {
      return std::make_unique<NodeEnd>(*this, node, dialer, peer);
    };
    TRY(access_.load_own());
    own_tls_ = TRY(rpc::read_tls(config_.rpc));
    TRY(links_.open(config_, 1, metrics_, log_, {on_open}));
    links_.start();  // Link before listening, so that the first client can be served.
    const std::lock_guard lock(server_mutex_);
    list_groups(config_);
    std::vector<rpc::GroupEndpoint> groups;
    for (Group& group : groups_) {
      group.is_served = true;
      groups.push_back(group.endpoint);
    }
    server_ = TRY(rpc::Server::start(
        config_.rpc, std::move(groups), *broker_, metrics_, log_, {}, [this] { return neighbours(); }, {},
        &access_.gate()));
    access_.apply_tls(*server_);
    use_tls_of_first_node();
    add_web3_paths(config_);
    follow_groups();
    tick();
    return {};
  }

  void reload() override {
    log_.flush();
    const auto linked = links_.reload_certificates(config_);
    const std::lock_guard lock(server_mutex_);
    const auto served = net::reload_tls(own_tls_, rpc::read_tls(config_.rpc), net::TlsPeers::clients);
    if (own_tls_) server_->set_tls(own_tls_);
    if (const auto& taken = linked ? served : linked) log_.info("reloaded certificates");
    else log_.error("cannot reload certificates; keeping the current ones: {}", taken.error().text);
    if (const auto loaded = access_.load_own(); !loaded)
      log_.error("cannot reload the access settings; keeping the current ones: {}", loaded.error().text);
    access_.apply_tls(*server_);
  }

  std::vector<PortTrust> trust() override {
    const std::lock_guard lock(server_mutex_);
    const auto native = config_.rpc.ca_file.empty() && !client_tls_.empty() ? client_tls_.begin()->second : own_tls_;
    std::vector<PortTrust> ports;
    for (const auto& tls : {native, access_.web3_tls()})
      if (tls) ports.push_back(trust_of(*tls));
    return ports;
  }

  void add_groups(const ServiceConfig& config) override {
    const std::lock_guard lock(server_mutex_);
    list_groups(config);
    add_web3_paths(config);
    follow_groups();
  }

 private:
  struct Group {
    rpc::GroupEndpoint endpoint;
    bool is_served = false;
  };

  class NodeEnd final : public Endpoint {
   public:
    NodeEnd(RpcService& service, std::size_t node, NodeDialer& dialer, const Peer& peer)
        : service_(service), node_(node), dialer_(dialer), peer_(peer) {}
    ~NodeEnd() override {
      if (is_up_) {
        service_.broker_->node_down(node_);
        service_.balancer_.node_down(node_);
      }
      handle(Neighbours());
      const std::lock_guard lock(service_.server_mutex_);
      service_.client_tls_.erase(node_);
      service_.use_tls_of_first_node();
      service_.access_.lose_node(node_);
      if (service_.server_) service_.access_.apply_tls(*service_.server_);
    }
    void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
      ToRpcWire::serve(*this, head, body, std::move(reply));
    }

    // The node receives calls only after its access settings are in force.
    void handle(ClientAccess told) {
      std::unique_lock lock(service_.server_mutex_);
      const auto applied = service_.access_.set_node(node_, std::move(told));
      if (service_.server_) service_.access_.apply_tls(*service_.server_);
      lock.unlock();
      if (!applied) {
        dialer_.post([&dialer = dialer_, why = applied.error()] { dialer.close(why); });
        return;
      }
      if (std::exchange(is_up_, true)) return;
      service_.balancer_.node_up(node_, peer_.channel, peer_.hello.groups);
      service_.broker_->node_up(node_, peer_.channel, peer_.hello.amop);
      if (early_states_) handle(std::move(*early_states_));
    }
    void handle(GroupStates told) {
      if (!is_up_) {
        early_states_ = std::move(told);
        return;
      }
      service_.balancer_.set_states(node_, std::move(told.states), std::move(told.groups));
      const std::lock_guard lock(service_.server_mutex_);
      service_.follow_groups();
    }
    void handle(const Deliver& delivery, port::ReplyTo<Deliver> read) {
      service_.broker_->deliver(delivery, std::move(read));
    }
    void handle(Neighbours told) {
      const std::lock_guard lock(service_.neighbours_mutex_);
      service_.neighbours_[node_] = std::move(told.processes);
    }
    void handle(ClientTls told) {
      if (auto tls = net::TlsContext::from(std::move(told.files), net::TlsPeers::clients)) {
        const std::lock_guard lock(service_.server_mutex_);
        service_.client_tls_[node_] = std::move(*tls);
        service_.use_tls_of_first_node();
      } else {
        service_.log_.error("cannot use the node's certificates for the client port: {}", tls.error().text);
      }
      if (is_up_) dialer_.set_ready();
    }

   private:
    RpcService& service_;
    const std::size_t node_;
    NodeDialer& dialer_;
    const Peer peer_;
    bool is_up_ = false;
    std::optional<GroupStates> early_states_;  // They may overtake the access settings.
  };

  // This and the next three run under server_mutex_.
  void list_groups(const ServiceConfig& config) {
    for (const auto& [id, suite] : config.groups) {
      const std::size_t place = balancer_.place_of({id, suite});
      if (place < groups_.size()) continue;
      const port::GroupPorts ports = balancer_.ports(place, Balancer::WithoutNode::fail);
      groups_.push_back(
          {{id, suite, ports.node, port::owning<port::HealthPort>(GroupHealth{ports.health, links_, access_.gate()}),
            balancer_.ports(place, Balancer::WithoutNode::wait).node}});
    }
  }

  void add_web3_paths(const ServiceConfig& config) {
    for (const Group& group : groups_)
      if (std::ranges::count(config.rpc.web3_groups, group.endpoint.group_id) != 0)
        server_->add_web3_path(group.endpoint);
  }

  // A group keeps its current state while its nodes are unreachable.
  void follow_groups() {
    for (std::size_t place = 0; server_ && place < groups_.size(); ++place) {
      Group& group = groups_[place];
      const bool runs = balancer_.is_running(place).value_or(group.is_served);
      if (std::exchange(group.is_served, runs) == runs) continue;
      if (runs) server_->add_group(group.endpoint);
      else server_->remove_group(group.endpoint.group_id);
    }
  }

  // Keeps the current certificates if no node is linked.
  void use_tls_of_first_node() {
    if (server_ && config_.rpc.ca_file.empty() && !client_tls_.empty()) server_->set_tls(client_tls_.begin()->second);
  }

  std::vector<gateway::Neighbour> neighbours() {
    std::vector<gateway::Neighbour> all;
    std::map<Hash, std::size_t> places;
    const std::lock_guard lock(neighbours_mutex_);
    for (const auto& entry : neighbours_)
      for (const gateway::Neighbour& one : entry.second) {
        const auto [place, is_new] = places.try_emplace(one.certificate, all.size());
        if (is_new) all.push_back(one);
        auto& known = all[place->second].nodes;  // each of our nodes knows only those of its own groups
        for (const auto& node : one.nodes)
          if (std::ranges::count(known, node) == 0) known.push_back(node);
      }
    return all;
  }

  void tick() {
    timer_.after(std::chrono::milliseconds(kTickMs), [this] {
      balancer_.advance(kTickMs);
      tick();
    });
  }

  const ServiceConfig config_;
  const Log log_;
  Registry metrics_;
  ServiceAccess access_{config_, metrics_, log_};  // Guarded by server_mutex_. It outlives every reply.
  Balancer balancer_;
  const std::shared_ptr<RemoteBroker> broker_ = std::make_shared<RemoteBroker>();
  std::mutex neighbours_mutex_;
  std::map<std::size_t, std::vector<gateway::Neighbour>> neighbours_;  // by node
  NodeLinks links_;
  net::IoLoop timer_;
  std::mutex server_mutex_;    // Guards the next two members and the server's start.
  std::vector<Group> groups_;  // In the balancer's order.
  std::map<std::size_t, std::shared_ptr<const net::TlsContext>> client_tls_;  // by node; second owner: the server
  std::shared_ptr<const net::TlsContext> own_tls_;  // From [rpc] ca, if it is set. Second owner: the server.
  std::unique_ptr<rpc::Server> server_;
};

}  // namespace

Result<std::unique_ptr<Service>> start_rpc_service(const ServiceConfig& config, const Log& log) {
  auto service = std::make_unique<RpcService>(config, log);
  TRY(service->start());
  return service;
}

}  // namespace hanse::site
