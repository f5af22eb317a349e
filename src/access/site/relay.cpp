// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/site/relay.hpp"

namespace hanse::site {
namespace {

constexpr TimeMs kProofWithinMs = 5'000;  // as long as a peer waits for our hello

port::SharedBytes copy_of(BytesView message) { return std::make_shared<const Bytes>(to_bytes(message)); }

}  // namespace

Relay::Relay(net::HostPort listen_at, Peer node, NodeDialer& dialer, Registry& metrics, bool shares_metrics, Log log)
    : listen_at_(std::move(listen_at)),
      node_(std::move(node)),
      dialer_(dialer),
      metrics_(metrics),
      shares_metrics_(shares_metrics),
      log_(std::move(log)),
      members_(gateway::kClaimCountMax, std::set<NodeId>()) {}

Relay::~Relay() {
  std::unique_lock lock(start_mutex_);
  const auto stopping = std::move(gateway_);  // Destroyed outside the lock: its threads may call started().
  lock.unlock();
}

gateway::Gateway* Relay::started() {
  const std::lock_guard lock(start_mutex_);
  return gateway_.get();
}

void Relay::handle(Assignment assignment) {
  dialer_.post([this, assignment = std::move(assignment)]() mutable {
    if (const auto taken = assign(std::move(assignment)); !taken) return dialer_.close(taken.error());
    dialer_.io()->at(0).post([this] { report(); });
    dialer_.set_ready();
  });
}

Result<void> Relay::assign(Assignment assignment) {
  auto tls = TRY(net::TlsContext::from(std::move(assignment.tls), net::TlsPeers::nodes));
  if (assignment.node_ids.size() != assignment.groups.size() || assignment.groups.size() > members_.size())
    return fail(Code::bad_frame, "the node sent an inconsistent list of groups");
  std::unique_lock lock(told_mutex_);
  const std::vector<AssignedGroup> before = std::exchange(groups_, assignment.groups);
  lock.unlock();
  gateway::Gateway* running = started();
  if (running) running->set_tls(tls);
  if (on_tls) on_tls(*tls);
  if (!running) return start(std::move(assignment), std::move(tls));
  TRY(running->set_lists(assignment.allow, assignment.deny));
  TRY(running->set_peers(assignment.peers));
  return follow_groups(*running, before, assignment);
}

Result<void> Relay::follow_groups(gateway::Gateway& running, const std::vector<AssignedGroup>& before,
                                  const Assignment& assignment) {
  for (std::size_t place = 0; place < assignment.groups.size(); ++place) {
    const auto& [name, is_stopped] = assignment.groups[place];
    const bool was_stopped = place >= before.size() || before[place].is_stopped;
    if (is_stopped == was_stopped) continue;
    if (is_stopped) running.remove_group(name.id);
    else TRY(running.add_group(membership_of(place, assignment)));
    if (is_stopped && !shares_metrics_) metrics_.erase("group", name.id);
  }
  return {};
}

std::optional<std::string> Relay::id_of(std::size_t group) {
  const std::shared_lock lock(told_mutex_);
  return group < groups_.size() ? std::optional(groups_[group].name.id) : std::nullopt;
}

Result<void> Relay::start(Assignment assignment, std::shared_ptr<const net::TlsContext> tls) {
  std::vector<gateway::GroupMembership> groups;
  for (std::size_t place = 0; place < assignment.groups.size(); ++place)
    if (!assignment.groups[place].is_stopped) groups.push_back(membership_of(place, assignment));
  gateway::GatewayConfig config{.listen_host = listen_at_.host,
                                .listen_port = listen_at_.port,
                                .peers = std::move(assignment.peers),
                                .chain_id = node_.hello.chain_id,
                                .allow = std::move(assignment.allow),
                                .deny = std::move(assignment.deny),
                                .frame_bytes_max = assignment.frame_bytes_max,
                                .queue_bytes_max = assignment.queue_bytes_max,
                                .peer_bytes_per_second_max = assignment.peer_bytes_per_second_max};
  const auto introduce = [this](const gateway::SessionView& session, port::OneReply<Bytes> reply) {
    FromGatewayWire::call(*node_.channel, ProveSession{session}, kProofWithinMs, std::move(reply));
  };
  const auto is_held_elsewhere = [this](const Hash& process) {
    const std::shared_lock lock(told_mutex_);
    return held_elsewhere_.contains(process);
  };
  const std::lock_guard lock(start_mutex_);
  gateway_ =
      TRY(gateway::Gateway::start(std::move(config), {assignment.instance, introduce}, std::move(groups), metrics_,
                                  log_, process_messages(), {dialer_.io(), std::move(tls), is_held_elsewhere}));
  return {};
}

gateway::GroupMembership Relay::membership_of(std::size_t place, const Assignment& assignment) {
  const auto group = static_cast<std::uint16_t>(place);
  port::Channel& node = *node_.channel;
  return {.group_id = assignment.groups[group].name.id,
          .suite = assignment.groups[group].name.suite,
          .node_id = assignment.node_ids[group],
          .is_member =
              [this, group](const NodeId& peer) {
                const std::shared_lock lock(told_mutex_);
                return !members_[group] || members_[group]->contains(peer);
              },
          .on_message =
              [&node, group](const NodeId& from, Bytes message) {
                FromGatewayWire::notify(node, Received{group, from, std::move(message)});
              },
          .on_peer = [&node, group](
                         const NodeId& peer,
                         bool is_connected) { FromGatewayWire::notify(node, PeerChanged{group, peer, is_connected}); }};
}

gateway::ProcessMessages Relay::process_messages() {
  port::Channel& node = *node_.channel;
  return {
      [&node](const Hash& from, const Bytes& message) { FromGatewayWire::notify(node, ProcessMessage{from, message}); },
      [&node](const Hash& process, bool is_connected) {
        FromGatewayWire::notify(node, ProcessChanged{process, is_connected});
      }};
}

void Relay::handle(const Members& members) {
  if (members.group >= members_.size()) return;
  {
    const std::unique_lock lock(told_mutex_);
    members_[members.group].reset();
    if (members.nodes) members_[members.group].emplace(members.nodes->begin(), members.nodes->end());
  }
  if (gateway::Gateway* running = started()) running->look_again();
}

void Relay::handle(const HeldElsewhere& held) {
  {
    const std::unique_lock lock(told_mutex_);
    held_elsewhere_ = std::set<Hash>(held.processes.begin(), held.processes.end());
  }
  if (gateway::Gateway* running = started()) running->look_again();
}

void Relay::handle(const Release& release) {
  if (gateway::Gateway* running = started()) running->release(release.process);
}

void Relay::handle(const Send& send) {
  const auto id = id_of(send.group);
  if (gateway::Gateway* running = started(); running && id) running->multicast(*id, send.to, copy_of(send.message));
}

void Relay::handle(const ProcessMessage& message) {
  if (gateway::Gateway* running = started()) running->send_to_process(message.process, copy_of(message.message));
}

void Relay::report() {
  const gateway::Gateway* running = started();
  if (!running) return;
  GatewayReport now{running->neighbours()};
  while (const auto id = id_of(now.groups.size())) {
    const auto [names, two_processes, rejects_peers] = running->outlook(*id);
    now.groups.push_back({{names.begin(), names.end()}, {two_processes.begin(), two_processes.end()}, rejects_peers});
  }
  if (now != reported_) FromGatewayWire::notify(*node_.channel, reported_ = std::move(now));
}

}  // namespace hanse::site
