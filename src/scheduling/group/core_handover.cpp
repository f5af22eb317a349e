// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Planned shutdowns: this node's own (handover.hpp) and those of its peers (stopped_peers.hpp).
#include <fmt/format.h>

#include "base/hex.hpp"
#include "scheduling/group/core_parts.hpp"

namespace hanse::group {

// A peer that was disconnected has missed the first gossip, and some transactions cannot be decided in time.
void GroupCore::Parts::on(const BeginHandover&, Effects& effects) {
  constexpr std::size_t kCountMax = 500;
  handover.begin(now);
  gossip(gossip_batch.take(), effects);
  gossip(pool.to_gossip_again(now, 1, kCountMax), effects);
  announce_shutdown_if_drained(effects);
}

void GroupCore::Parts::announce_shutdown_if_drained(Effects& effects) {
  if (!handover.is_draining()) return;
  // A leader that drains also cuts the batches that wait for their timeout, which may be those of other nodes' clients.
  if (pool.has_pending_from_clients() || (batch_timer.is_waiting(pool, now) && pool.size() > 0)) {
    if (!handover.has_drain_timed_out(now)) return;
    effects.push_back(Note{"shutting down before all accepted transactions are decided; peers may still decide them"});
  }
  replica->resign(asked);
  std::set<NodeId> awaited;
  for (const PeerHead& peer : sync.peers())
    if (is_sealer(replica->config(), peer.node) && !peer_notes.is_silent(peer.node)) awaited.insert(peer.node);
  handover.announce(std::move(awaited));
  effects.push_back(SendPeer{std::nullopt, StandingRequest{kShutdownNotice}});
}

void GroupCore::Parts::on_shutdown_notice(const NodeId& from) {
  if (!is_member(replica->config(), from)) return;
  if (!stopped_peers.contains(from)) asked.emplace_back(Note{fmt::format("{:.16} is shutting down", to_hex(from))});
  stopped_peers.add(from, replica->decided().number, now);
  replica->on_peer_stopping(from);
}

// Call when a message shows that its sender has caught up.
void GroupCore::Parts::on_peer_in_sync(const NodeId& peer) {
  if (stopped_peers.has_restarted(peer, now)) forget_shutdown(peer);
}

// Call for each decided block. The proposer's index is valid only in the epoch of the block.
void GroupCore::Parts::update_stopped_peers(const ProposalHead& decided) {
  const GroupConfig& config = replica->config();
  if (decided.epoch != config.epoch) {
    for (const NodeId& peer : stopped_peers.former_members(config)) forget_shutdown(peer);
  } else if (decided.proposer < config.sealers.size()) {
    const NodeId& proposer = config.sealers[decided.proposer].node;
    if (stopped_peers.is_proposed_after_notice(proposer, decided.number, limits.window_max)) forget_shutdown(proposer);
  }
}

void GroupCore::Parts::forget_shutdown(const NodeId& peer) {
  stopped_peers.remove(peer);
  replica->on_peer_returned(peer);
}

}  // namespace hanse::group
