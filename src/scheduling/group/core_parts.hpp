// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The implementation of GroupCore. Only this module's sources include it.
#pragma once

#include <deque>
#include <map>

#include "scheduling/group/batch_timer.hpp"
#include "scheduling/group/block_fill.hpp"
#include "scheduling/group/block_pacing.hpp"
#include "scheduling/group/considering.hpp"
#include "scheduling/group/early_votes.hpp"
#include "scheduling/group/empty_blocks.hpp"
#include "scheduling/group/gossip_batch.hpp"
#include "scheduling/group/group_core.hpp"
#include "scheduling/group/handover.hpp"
#include "scheduling/group/head_check.hpp"
#include "scheduling/group/idle_gossip.hpp"
#include "scheduling/group/listeners.hpp"
#include "scheduling/group/payload.hpp"
#include "scheduling/group/peer_notes.hpp"
#include "scheduling/group/quorum_time.hpp"
#include "scheduling/group/restored_parts.hpp"
#include "scheduling/group/startup_check.hpp"
#include "scheduling/group/stopped_peers.hpp"
#include "scheduling/ordering/replica.hpp"
#include "scheduling/sync/sync.hpp"

namespace hanse::group {

struct GroupCore::Parts {
  Parts(const Restored& restored, GroupLimits limits)
      : limits(limits),
        replica(ordering::make_replica(replica_start(restored), replica_limits(limits))),
        pool(pool_config(restored.config, restored.self), limits.pool, restored.head.number, pool_recent(restored)),
        sync(sync::SyncLimits{}, restored.head.number, sync::sources_of(restored.config, restored.self)),
        self(restored.self),
        listeners(restored.config, restored.self),
        appended(restored.head.number),
        appended_header(restored.head.header),
        first_whole(restored.first_whole),
        startup(restored, *replica) {
    empty_blocks.recovery = RecoveryBlocks(restored, limits.window_max);
    listeners.appended(appended);
    for (const auto& block : restored.recent) empty_blocks.decided(block.number, !block.hashes.empty());
    const GroupConfig& config = restored.config;
    for (const auto& record : restored.records) {  // their bodies are durable: the pool must not give them up
      const Proposal* proposal = ordering::proposal_in(record);
      if (!proposal) continue;
      if (proposal->head.epoch == config.epoch) voted = std::max(voted, proposal->head.number);
      const Hash hash = proposal_hash(config.suite, config.chain_id, config.group_id, proposal->head);
      if (replica->find(hash)) pool.proposed(hash, hashes_of(proposal->payload));
    }
  }

  // events
  void on(const Tick& tick, Effects& effects);
  void on(const VoteReceived& event, Effects& effects);
  void on(const PeerReceived& event, Effects& effects);
  void on(const PeerChanged& event, Effects& effects);
  void on(const TransactionsAdmitted& event, Effects& effects);
  void on(const Verified& event, Effects& effects);
  void on(const Executed& event, Effects& effects);
  void on(const Appended& event, Effects& effects);
  void on_message(const NodeId& from, const SyncStatus& message, Effects& effects);
  void on_message(const NodeId& from, const BlockRequest& message, Effects& effects);
  void on_message(const NodeId& from, const BlockReply& message, Effects& effects);
  void on_message(const NodeId& from, const ProposalRequest& message, Effects& effects);
  void on_message(const NodeId& from, const ProposalReply& message, Effects& effects);
  void on_message(const NodeId& from, const StandingRequest& message, Effects& effects);
  void on_message(const NodeId& from, const StandingReply& message, Effects& effects);
  void on_message(const NodeId&, const BodyRequest&, Effects&) {}  // the host answers these
  void on_message(const NodeId&, const Bodies&, Effects&) {}

  // core_handover.cpp
  void on(const BeginHandover& event, Effects& effects);
  void announce_shutdown_if_drained(Effects& effects);
  void on_shutdown_notice(const NodeId& from);
  void on_peer_in_sync(const NodeId& peer);
  void update_stopped_peers(const ProposalHead& decided);
  void forget_shutdown(const NodeId& peer);

  // consensus effects that the other cores answer
  void carry_out(Effects& effects);
  void answer(ordering::Consider& effect, Effects& effects);
  void answer(ordering::Forget& effect, Effects& effects);
  void answer(ordering::FetchProposal& effect, Effects& effects);
  void answer(ordering::AnswerDecided& effect, Effects& effects);
  void answer(ordering::Decide& effect, Effects& effects);
  void answer(ordering::RefuseCertified& effect, Effects& effects);
  template <class HostEffect>
  void answer(HostEffect& effect, Effects& effects) {
    if constexpr (std::is_same_v<HostEffect, Halt>) halt_reason = effect.reason;
    if constexpr (std::is_same_v<HostEffect, SendVote>) {
      gossip(gossip_batch.take(), effects);
      if (const auto* commit = std::get_if<ordering::Commit>(&effect.message)) voted = std::max(voted, commit->number);
    }
    effects.push_back(std::move(effect));
  }

  void settle(Effects& effects);
  bool is_held_up() const { return deciding.size() >= std::size_t{2} * limits.window_max; }  // The disk is behind.
  bool feed_certified();
  bool feed_early_votes();
  void gossip(std::vector<Hash> hashes, Effects& effects) const;
  void gossip_if_due(Effects& effects);
  bool is_paced() const;
  bool seal();
  bool others_pause() const;
  void update_time();
  BlockNumber highest_voted() const { return std::max(voted, replica->last_possibly_final()); }
  void report_own_vote();
  bool seal_empty_block();
  std::optional<TimeMs> recovery_block_due_since() const;
  std::optional<TimeMs> empty_block_due_since() const;
  void fetch(Effects& effects);
  std::optional<TimeMs> waiting_since() const;
  bool may_be_of_a_proposal(const Proposal& proposal) const;
  void release_bodies(Effects& effects);
  void spread_status(Effects& effects);
  void send_status(std::optional<NodeId> to, Effects& effects);
  bool is_silent() const { return ordering::is_silent(replica->condition()) || is_held_up(); }

  GroupLimits limits;
  const std::unique_ptr<ordering::Replica> replica;
  ordering::Effects asked;  // Consensus effects that have not been handled yet.
  txpool::TxPool pool;
  sync::Sync sync;
  const NodeId self;
  Listeners listeners;
  PeerNotes peer_notes;
  Considering considering;
  EarlyVotes early_votes;
  EmptyBlocks empty_blocks;
  std::deque<CertifiedBlock> fetched;   // At most a window of synced blocks that await consensus, in order.
  std::map<BlockNumber, Hash> feeding;  // Synced blocks passed to consensus, not yet decided or rejected.
  std::vector<Hash> released;           // by the pool; fetched blocks may still need the bodies
  BlockNumber appended;
  Hash appended_header;
  const BlockNumber first_whole;
  StartupCheck startup;
  HeadCheck head_check;
  BlockNumber voted = 0;  // As in SyncStatus. A commit vote follows its proposal's record, which a restart finds.
  QuorumTime time;
  std::map<BlockNumber, Hash> deciding;  // decided, not yet appended: header hashes
  TimeMs light_decided_at = 0;           // the last block with a transaction that was not heavy
  TimeMs now = 0, decided_at = 0, housekept_at = 0, dropped_at = 0;
  TimeMs overshoot = 0;  // as in Tick
  BlockFill fill;
  BlockPacing pacing;
  BatchTimer batch_timer;
  GossipBatch gossip_batch;
  IdleGossip idle_gossip;
  Handover handover;
  StoppedPeers stopped_peers;
  std::string halt_reason;
};

}  // namespace hanse::group
