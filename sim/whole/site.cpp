// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/site.hpp"

#include "sim/whole/world.hpp"

namespace hanse::whole {
namespace {

constexpr TimeUs kSiteSilenceMax = 800'000;
constexpr TimeUs kSiteAnswerWithin = 16'000'000;  // the deadline of a submission, and a tick

Hash process_of(NodeNumber peer) { return Hash{{static_cast<std::uint8_t>(peer)}}; }

}  // namespace

class Site::RpcService final : public site::Endpoint {
 public:
  RpcService(Site& site, std::shared_ptr<port::Channel> channel) : site_(site) {
    site.balancer_.node_up(0, std::move(channel), {site.group_});
  }
  ~RpcService() override {
    site_.world_.probes().hit(Probe::call_lost_its_link, site_.is_off_ ? 0 : site_.calls_.size());
    site_.balancer_.node_down(0);
    site_.dial_later(kRpc);
  }
  void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
    site::ToRpcWire::serve(*this, head, body, std::move(reply));
  }
  void handle(site::GroupStates told) { site_.balancer_.set_states(0, std::move(told.states)); }
  void handle(const auto&...) {}

 private:
  Site& site_;
};

// Has a session with each peer that can be reached and that, as far as the node has said, no other gateway holds.
class Site::GatewayService final : public site::Endpoint {
 public:
  GatewayService(Site& site, std::size_t number, port::Channel& node) : site_(site), number_(number), node_(node) {
    site.gateways_[number] = this;
  }
  ~GatewayService() override {
    site_.gateways_[number_] = nullptr;
    site_.dial_later(number_);
  }
  void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
    site::ToGatewayWire::serve(*this, head, body, std::move(reply));
  }
  void tick() override {
    for (const NodeNumber peer : site_.reachable_)
      if (is_assigned_ && std::ranges::count(held_elsewhere_, process_of(peer)) == 0) hold(peer, true);
  }

  void handle(const site::Assignment&) {
    is_assigned_ = true;
    site::FromGatewayWire::notify(node_, site::GatewayReport{{}, {{}}});
    tick();
  }
  void handle(site::HeldElsewhere told) {
    held_elsewhere_ = std::move(told.processes);
    tick();
  }
  void handle(const site::Release& told) {
    site_.world_.probes().hit(Probe::peer_handed_over);
    hold(told.process.bytes[0], false);
  }
  void handle(const site::Send& send) {
    for (const NodeNumber peer : held_)
      if (std::ranges::count(send.to, id_of(peer)) != 0)
        site_.world_.carry(site_.node_.number(), peer, std::make_shared<const Bytes>(to_bytes(send.message)));
  }
  void handle(const auto&) {}

  void hold(NodeNumber peer, bool is_held) {
    if (is_held ? !held_.insert(peer).second : held_.erase(peer) == 0) return;
    site::FromGatewayWire::notify(node_, site::ProcessChanged{process_of(peer), is_held});
    site::FromGatewayWire::notify(node_, site::PeerChanged{0, id_of(peer), is_held});
  }
  bool receive(NodeNumber from, const Bytes& message) {
    if (held_.contains(from)) site::FromGatewayWire::notify(node_, site::Received{0, id_of(from), message});
    return held_.contains(from);
  }

 private:
  const NodeId& id_of(NodeNumber peer) const { return site_.world_.keys()[peer].public_key; }

  Site& site_;
  const std::size_t number_;
  port::Channel& node_;
  bool is_assigned_ = false;
  std::vector<Hash> held_elsewhere_;
  std::set<NodeNumber> held_;
};

Site::Site(World& world, Node& node)
    : world_(world),
      node_(node),
      group_{world.plan().config.group_id, world.plan().config.suite},
      balancer_({group_}, {"node"}, world.plan().seed, world.metrics(), Log()),
      ports_(balancer_.ports(0, port::Balancer::WithoutNode::fail)),
      feed_(balancer_.ports(0, port::Balancer::WithoutNode::wait)) {
  for (std::size_t service = 0; service < kServiceCount; ++service) dial_later(service);
  follow();
  tick();
}

site::RelayedGroup Site::relayed_group() {
  node::GroupHost& host = node_.host();
  const auto on_peer = [this, &host](const NodeId& peer, bool is_connected) {
    if (is_connected ? !connected_.insert(peer).second : connected_.erase(peer) == 0)
      world_.violations().add("site", "node {} hears twice that a peer has {}", node_.number(),
                              is_connected ? "come" : "gone");
    if (node_.up()) host.on_peer(peer, is_connected);
  };
  return {{group_.id, group_.suite, node_.id(), std::bind_front(&node::GroupHost::is_member, &host),
           std::bind_front(&node::GroupHost::on_message, &host), on_peer},
          std::bind_front(&node::GroupHost::members, &host)};
}

void Site::node_starts() {
  node::GroupHost& host = node_.host();
  const site::ServedGroup served{
      {port::local<port::NodePort>(node_.service()), port::local<port::HealthPort>(node_.service())},
      [&host] { return host.view()->head().number; },
      [&host] { return host.is_serving(); }};
  rpc_hub_.emplace(site::RpcOffer{{served}}, world_.metrics(), Log());
  gateway_hub_.emplace(gateway::GatewayConfig(), nullptr, gateway::NodeIdentity(), std::vector{relayed_group()},
                       gateway::ProcessMessages());
}

void Site::node_loses_power() {
  for (const auto& link : links_) link->cut();
}

void Site::node_ends() {
  reachable_.clear();
  for (const auto& link : links_) {
    link->close(SiteLink::kNode);
    link->close_after(SiteLink::kService, time_to_notice());
  }
  if (!connected_.empty()) world_.violations().add("site", "node {} keeps a peer without any gateway", node_.number());
}

void Site::break_link() {
  if (links_.empty()) return;
  world_.trace("a link inside site {} breaks", node_.number());
  world_.probes().hit(Probe::site_link_broke);
  SiteLink& link = *links_[world_.prng().below(links_.size())];
  link.cut();
  for (const auto side : {SiteLink::kNode, SiteLink::kService}) link.close_after(side, time_to_notice());
}

TimeUs Site::time_to_notice() {
  return between(world_.prng(), 0, world_.prng().chance(1, 4) ? kSiteSilenceMax : 1'000);
}

void Site::switch_off() {
  is_off_ = true;
  balancer_.stop();
  for (const auto& link : links_) {
    link->close(SiteLink::kNode);
    link->close(SiteLink::kService);
  }
  CHECK(calls_.empty());
}

void Site::dial_later(std::size_t service) {
  world_.schedule().after(between(world_.prng(), 1'000, 60'000), [this, service] { dial(service); });
}

void Site::dial(std::size_t service) {
  if (!node_.up()) return dial_later(service);
  std::erase_if(links_,
                [](const auto& link) { return !link->is_open(SiteLink::kNode) && !link->is_open(SiteLink::kService); });
  SiteLink& link = *links_.emplace_back(std::make_shared<SiteLink>(world_.schedule(), world_.prng()));
  const auto &at_node = link.channel(SiteLink::kNode), &at_service = link.channel(SiteLink::kService);
  link.open(SiteLink::kNode, service == kRpc ? rpc_hub_->join(at_node, "rpc") : gateway_hub_->join(at_node));
  if (service == kRpc) link.open(SiteLink::kService, std::make_unique<RpcService>(*this, at_service));
  else link.open(SiteLink::kService, std::make_unique<GatewayService>(*this, service, *at_service));
}

void Site::send(NodeNumber to, const port::SharedBytes& message) {
  gateway_hub_->send(group_.id, world_.keys()[to].public_key, message);
}

void Site::receive(NodeNumber from, const Bytes& message) {
  for (GatewayService* gateway : gateways_)
    if (gateway && gateway->receive(from, message)) return;
}

void Site::set_reachable(NodeNumber peer, bool is_reachable) {
  if (is_reachable) {
    reachable_.insert(peer);
    if (GatewayService* dialed = gateways_[1 + world_.prng().below(kServiceCount - 1)]) dialed->tick();
    return;
  }
  reachable_.erase(peer);
  for (GatewayService* gateway : gateways_)
    if (gateway) gateway->hold(peer, false);
}

void Site::follow() {
  feed_.node->send(port::WaitBlocks{followed_to_, 10'000}, [this](const Result<std::vector<Hash>>& hashes) {
    if (is_off_) return;
    if (!hashes && hashes.error().code != Code::io)  // a sector that cannot be read ends a subscription in every form
      world_.violations().add("subscription", "at site {}: {}", node_.number(), hashes.error().text);
    for (const Hash& hash : hashes.value_or(std::vector<Hash>()))
      world_.chain().shown_to_web3(node_.number(), ++followed_to_, hash);
    follow();
  });
}

void Site::tick() {
  balancer_.advance(site::kTickMs);
  if (!calls_.empty() && world_.schedule().now() - calls_.begin()->second > kSiteAnswerWithin)
    world_.violations().add("one reply", "a call at site {} has none", node_.number());
  world_.schedule().after(site::kTickMs * 1'000, [this] { tick(); });
}

std::uint64_t Site::begin_call() {
  calls_[++last_call_] = world_.schedule().now();
  return last_call_;
}

void Site::end_call(std::uint64_t call) {
  if (calls_.erase(call) == 0) world_.violations().add("one reply", "a call at site {} has two", node_.number());
}

}  // namespace hanse::whole
