// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/site/gateway_hub.hpp"

#include "access/gateway/admission.hpp"
#include "net/address.hpp"
#include "net/tls/tls_reload.hpp"

namespace hanse::site {
namespace {

constexpr std::size_t kPeersMax = 4'096;  // Per group; bounds the memory that gateways can consume.
constexpr std::size_t kParkedBytesMax = 32u << 20;
constexpr TimeMs kHandoverMs = 500;         // How long only the chosen gateway may dial.
constexpr TimeMs kSettleMs = 1'000;         // Delay between a gateway or peer joining and the next handover.
constexpr TimeMs kGoneAfterMs = 300;        // AMOP keeps a process's topics while another gateway takes over
constexpr TimeMs kAnnounceAgainMs = 1'200;  // The first announcement may be lost with a short-lived session.

}  // namespace

class GatewayHub::GatewayEnd final : public Endpoint {
 public:
  GatewayEnd(GatewayHub& hub, GatewayId id) : hub_(hub), id_(id) {}
  ~GatewayEnd() override { hub_.leave(id_); }

  void serve(const port::Head& head, BytesView body, port::RawReply reply) override {
    hub_.gateways_.at(id_).heard_ms = hub_.now_ms_;
    FromGatewayWire::serve(*this, head, body, std::move(reply));
  }
  void tick() override {
    if (id_ == hub_.gateways_.begin()->first) hub_.tick();
  }

  void handle(const ProveSession& request, port::ReplyTo<ProveSession> reply) {
    hub_.node_.introduce(request.session, std::move(reply));
  }
  void handle(Received received) {
    if (received.group >= hub_.groups_.size()) return;
    const RelayedGroup& group = hub_.groups_[received.group];
    if (group.is_member(received.from)) group.on_message(received.from, std::move(received.message));
  }
  void handle(const PeerChanged& change) {
    if (change.group < hub_.groups_.size()) hub_.set_peer(id_, change.group, change.peer, change.is_connected);
  }
  void handle(const ProcessChanged& change) {
    hub_.set_process(id_, change.process, change.is_connected);
    hub_.tell_held_elsewhere();
  }
  void handle(const ProcessMessage& received) {
    if (hub_.process_routes_.carrier_of(received.process))
      hub_.processes_.on_message(received.process, to_bytes(received.message));
  }
  void handle(GatewayReport report) {
    if (report.groups.size() > hub_.groups_.size()) return;
    const std::lock_guard lock(hub_.mutex_);
    if (std::exchange(hub_.gateways_.at(id_).report, std::move(report))) return;
    hub_.handed_over_.clear();
    hub_.next_handover_ms_ = hub_.now_ms_ + kSettleMs;
  }

 private:
  GatewayHub& hub_;
  const GatewayId id_;
};

GatewayHub::GatewayHub(gateway::GatewayConfig config, std::shared_ptr<const net::TlsContext> tls,
                       gateway::NodeIdentity node, std::vector<RelayedGroup> groups, gateway::ProcessMessages processes)
    : node_(std::move(node)), processes_(std::move(processes)), config_(std::move(config)), tls_(std::move(tls)) {
  for (RelayedGroup& group : groups) add_group(std::move(group));
}

void GatewayHub::add_group(RelayedGroup group) {
  const std::lock_guard lock(mutex_);
  members_.push_back({static_cast<std::uint16_t>(groups_.size()), std::vector<NodeId>()});
  groups_.push_back(std::move(group));
  peer_routes_.emplace_back();
  resend_.emplace_back();
}

void GatewayHub::start_group(const std::string& group_id, const NodeId& node_id) {
  const std::size_t group = index_of(group_id);
  tell_members();
  {
    const std::lock_guard lock(mutex_);
    groups_[group].node_id = node_id;
    groups_[group].is_stopped = false;
    for (const auto& [id, gateway] : gateways_) assign(*gateway.channel);
  }
  // Replay the routes that remain: a gateway may not yet have reported them lost when the group last stopped.
  for (const NodeId& peer : peer_routes_[group].all()) groups_[group].on_peer(peer, true);
}

void GatewayHub::stop_group(const std::string& group_id) {
  const std::lock_guard lock(mutex_);
  groups_[index_of(group_id)].is_stopped = true;
  for (const auto& [id, gateway] : gateways_) assign(*gateway.channel);
}

// The assignment comes last: the gateway starts with it.
std::unique_ptr<Endpoint> GatewayHub::join(std::shared_ptr<port::Channel> channel) {
  drop_old_messages();
  tell_members();
  for (const Members& members : members_) ToGatewayWire::notify(*channel, members);
  const std::lock_guard lock(mutex_);
  const Gateway& joined = gateways_[++last_id_] = {std::move(channel)};
  tell_held_elsewhere();
  assign(*joined.channel);
  return std::make_unique<GatewayEnd>(*this, last_id_);
}

void GatewayHub::leave(GatewayId id) {
  for (std::size_t group = 0; group < groups_.size(); ++group)
    for (const NodeId& peer : peer_routes_[group].held_by(id)) set_peer(id, group, peer, false);
  for (const Hash& process : process_routes_.held_by(id)) set_process(id, process, false);
  {
    const std::lock_guard lock(mutex_);
    gateways_.erase(id);
  }
  handover_.reset();
  tell_held_elsewhere();
  if (!gateways_.empty()) return;
  for (const auto& entry : std::exchange(announce_at_ms_, {})) processes_.on_process(entry.first, false);
}

// Messages may be lost when a peer moves to another gateway, so the group sees a move as a reconnection.
void GatewayHub::set_peer(GatewayId id, std::size_t group, const NodeId& peer, bool is_connected) {
  using Change = Routes<NodeId>::Change;
  if (is_connected && (peer_routes_[group].size() >= kPeersMax || peer == groups_[group].node_id)) return;
  std::unique_lock lock(mutex_);
  const Change change = peer_routes_[group].set(peer, id, is_connected);
  if (change == Change::gone || change == Change::moved) resend_[group].lost(peer, gateways_.at(id).heard_ms - kTickMs);
  if (const auto carrier = peer_routes_[group].carrier_of(peer))
    for (const port::SharedBytes& message : resend_[group].take_for(peer))
      ToGatewayWire::notify(*gateways_.at(*carrier).channel, Send{static_cast<std::uint16_t>(group), {peer}, *message});
  lock.unlock();
  if (groups_[group].is_stopped) return;
  if (change == Change::gone || change == Change::moved) groups_[group].on_peer(peer, false);
  if (change == Change::came || change == Change::moved) groups_[group].on_peer(peer, true);
}

void GatewayHub::set_process(GatewayId id, const Hash& process, bool is_connected) {
  using Change = Routes<Hash>::Change;
  if (is_connected && process_routes_.size() + announce_at_ms_.size() >= 2 * kPeersMax) return;
  std::unique_lock lock(mutex_);
  const Change change = process_routes_.set(process, id, is_connected);
  if (change == Change::came) unpark(process, gateways_.at(id).channel.get());
  lock.unlock();
  if (change == Change::none) return;
  announce_at_ms_[process] = now_ms_ + (change == Change::gone ? kGoneAfterMs : kAnnounceAgainMs);
  if (change == Change::gone) return;
  processes_.on_process(process, true);
  if (!handover_) next_handover_ms_ = now_ms_ + kSettleMs;
}

void GatewayHub::unpark(const Hash& process, port::Channel* to) {
  const auto parked = parked_.extract(process);
  if (!parked) return;
  for (const port::SharedBytes& message : parked.mapped()) {
    parked_bytes_ -= message->size();
    if (to) ToGatewayWire::notify(*to, ProcessMessage{process, *message});
  }
}

void GatewayHub::drop_old_messages() {
  const std::lock_guard lock(mutex_);
  for (ResendBuffer& buffer : resend_) buffer.advance_to(now_ms_);
  for (auto at = parked_.begin(); at != parked_.end();)
    if (const Hash process = at++->first; !announce_at_ms_.contains(process)) unpark(process, nullptr);
}

void GatewayHub::tick() {
  now_ms_ += kTickMs;
  tell_members();
  std::erase_if(announce_at_ms_, [this](const auto& entry) {
    const bool is_due = entry.second <= now_ms_;
    if (is_due) processes_.on_process(entry.first, process_routes_.carrier_of(entry.first).has_value());
    return is_due;
  });
  drop_old_messages();
  if (now_ms_ < next_handover_ms_) return;
  next_handover_ms_ = now_ms_ + kHandoverMs;
  if (std::exchange(handover_, std::nullopt)) tell_held_elsewhere();
  else hand_over_one();
}

void GatewayHub::tell_members() {
  for (Members& told : members_) {
    auto members = groups_[told.group].members();
    if (members == told.nodes) continue;
    told.nodes = std::move(members);
    for (const auto& [id, gateway] : gateways_) ToGatewayWire::notify(*gateway.channel, told);
  }
}

void GatewayHub::tell_held_elsewhere() {
  for (auto& [id, gateway] : gateways_) {
    std::vector<Hash> held = process_routes_.held_beside(id);
    if (handover_ && handover_->to != id) held.push_back(handover_->process);
    if (held == gateway.held_elsewhere) continue;
    gateway.held_elsewhere = held;
    ToGatewayWire::notify(*gateway.channel, HeldElsewhere{std::move(held)});
  }
}

void GatewayHub::hand_over_one() {
  std::vector<std::pair<std::size_t, GatewayId>> loads;
  for (const auto& [id, gateway] : gateways_)
    if (gateway.report) loads.emplace_back(process_routes_.held_by(id).size(), id);
  std::ranges::sort(loads);
  if (loads.empty() || loads.back().first < loads.front().first + 2) return;
  const GatewayId from = loads.back().second;
  for (const Hash& process : process_routes_.held_by(from)) {
    if (handed_over_.size() >= kPeersMax || !handed_over_.insert(process).second) continue;
    handover_ = {process, loads.front().second};
    tell_held_elsewhere();
    for (const auto& [load, id] : loads)  // The current holder is notified last.
      if (id != handover_->to) ToGatewayWire::notify(*gateways_.at(id).channel, Release{process});
    return;
  }
}

std::size_t GatewayHub::index_of(const std::string& group_id) const {
  const auto found = std::ranges::find(groups_, group_id, &RelayedGroup::group_id);
  CHECK(found != groups_.end());
  return static_cast<std::size_t>(found - groups_.begin());
}

// One frame for each gateway, which copies the message to its peers. Encoding megabytes holds no lock.
void GatewayHub::multicast(const std::string& group_id, std::span<const NodeId> to, port::SharedBytes message) {
  std::unique_lock finding(mutex_);
  const std::size_t group = index_of(group_id);
  const auto& is_member = groups_[group].is_member;
  resend_[group].add(to, message);
  finding.unlock();
  std::vector<std::pair<std::shared_ptr<port::Channel>, Send>> sends;
  for (const NodeId& peer : to) {
    if (!is_member(peer)) continue;
    const std::lock_guard lock(mutex_);
    const auto carrier = peer_routes_[group].carrier_of(peer);
    if (!carrier) continue;
    const auto& channel = gateways_.at(*carrier).channel;
    auto same = std::ranges::find_if(sends, [&](const auto& one) { return one.first == channel; });
    if (same == sends.end())
      same = sends.insert(same, {channel, Send{static_cast<std::uint16_t>(group), {}, *message}});
    same->second.to.push_back(peer);
  }
  for (const auto& [channel, send] : sends) ToGatewayWire::notify(*channel, send);
}

void GatewayHub::broadcast(const std::string& group_id, port::SharedBytes message) {
  std::unique_lock lock(mutex_);
  const std::vector<NodeId> all = peer_routes_[index_of(group_id)].all();
  lock.unlock();
  multicast(group_id, all, std::move(message));
}

void GatewayHub::send_to_process(const Hash& process, port::SharedBytes message) {
  std::unique_lock lock(mutex_);
  const auto carrier = process_routes_.carrier_of(process);
  if (!carrier) {
    if (parked_bytes_ + message->size() > kParkedBytesMax) return;
    parked_bytes_ += message->size();
    return parked_[process].push_back(std::move(message));
  }
  const auto channel = gateways_.at(*carrier).channel;
  lock.unlock();
  ToGatewayWire::notify(*channel, ProcessMessage{process, *message});
}

void GatewayHub::assign(port::Channel& channel) const {
  Assignment assignment{.instance = node_.instance,
                        .peers = config_.peers,
                        .allow = config_.allow,
                        .deny = config_.deny,
                        .tls = tls_ ? tls_->files() : net::TlsFiles(),
                        .frame_bytes_max = config_.frame_bytes_max,
                        .queue_bytes_max = config_.queue_bytes_max,
                        .peer_bytes_per_second_max = config_.peer_bytes_per_second_max};
  for (const RelayedGroup& group : groups_) {
    assignment.node_ids.push_back(group.node_id);
    assignment.groups.push_back({{group.group_id, group.suite}, group.is_stopped});
  }
  ToGatewayWire::notify(channel, assignment);
}

Result<void> GatewayHub::set_lists(const std::vector<std::string>& allow, const std::vector<std::string>& deny) {
  TRY(gateway::AccessLists::parse(allow, deny));
  const std::lock_guard lock(mutex_);
  config_.allow = allow;
  config_.deny = deny;
  for (const auto& [id, gateway] : gateways_) assign(*gateway.channel);
  return {};
}

Result<void> GatewayHub::set_peers(const std::vector<std::string>& addresses) {
  for (const std::string& address : addresses) TRY(net::parse_host_port(address));
  const std::lock_guard lock(mutex_);
  if (std::exchange(config_.peers, addresses) == addresses) return {};
  for (const auto& [id, gateway] : gateways_) assign(*gateway.channel);
  return {};
}

Result<void> GatewayHub::reload_certificates() {
  std::unique_lock lock(mutex_);
  auto [files, tls] = std::pair(config_, tls_);
  lock.unlock();
  auto reloaded = net::reload_tls(tls, gateway::read_next_tls(files, *tls), net::TlsPeers::nodes);
  lock.lock();
  tls_ = std::move(tls);
  for (const auto& [id, gateway] : gateways_) assign(*gateway.channel);
  return reloaded;
}

std::size_t GatewayHub::gateway_count() const {
  const std::lock_guard lock(mutex_);
  return static_cast<std::size_t>(
      std::ranges::count_if(gateways_, [](const auto& one) { return one.second.report.has_value(); }));
}

std::vector<gateway::Neighbour> GatewayHub::neighbours() const {
  std::vector<gateway::Neighbour> all;
  std::set<Hash> seen;
  const std::lock_guard lock(mutex_);
  for (const auto& [id, gateway] : gateways_)
    if (gateway.report)
      std::ranges::copy_if(gateway.report->neighbours, std::back_inserter(all),
                           [&](const auto& one) { return seen.insert(one.certificate).second; });
  return all;
}

gateway::Outlook GatewayHub::outlook(const std::string& group_id) const {
  gateway::Outlook all;
  const std::lock_guard lock(mutex_);
  for (const auto& [id, gateway] : gateways_) {
    if (!gateway.report || index_of(group_id) >= gateway.report->groups.size()) continue;
    const GroupOutlook& one = gateway.report->groups[index_of(group_id)];
    all.names.insert(one.names.begin(), one.names.end());
    all.two_processes.insert(one.two_processes.begin(), one.two_processes.end());
    all.rejects_peers |= one.rejects_peers;
  }
  return all;
}

}  // namespace hanse::site
