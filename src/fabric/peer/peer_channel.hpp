// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A channel at a peer: its latest state, the requests that wait for blocks, and the components that fetch and commit
// them. A running peer never leaves a channel, so references stay valid while the loop runs.
#pragma once
#include "fabric/peer/block_puller.hpp"
#include "fabric/peer/contention.hpp"
#include "fabric/peer/private_data.hpp"
#include "fabric/peer/reference_peer.hpp"
#include "fabric/peer/snapshot_requests.hpp"
#include "protocol/ports/health_port.hpp"

namespace hanse::fabric {

class PeerChannel final : public BlockSource {
 public:
  PeerChannel(PeerContext& context, ChannelState state);

  void tick();  // Must be called four times per second.
  void stop() { committer_.stop(); }
  void on_packages_changed();

  ConfigPtr config() const override { return state_.config; }
  std::uint64_t height() const override { return state_.view->head.height; }
  std::uint64_t first_block() const override { return state_.view->first_block; }
  Result<std::string> block(std::uint64_t number) const override;
  HeadReport head_report() const override { return puller_.head().report(height(), context_.runtime.steady_ms()); }
  bool may_deny_blocks() const override { return head_report().is_current(); }
  // Fails with not_current if the channel may have later blocks (head_tracker.hpp). Every query at the latest state
  // and every negative answer must pass this check.
  Result<void> check_current() const;
  bool is_starting() const { return puller_.head().is_starting(height(), context_.runtime.steady_ms()); }
  // Calls `then` on a later tick, once is_starting() is false.
  void when_started(std::move_only_function<void()> then) { awaiting_start_.push_back(std::move(then)); }
  Result<OutcomePtr> outcome(std::uint64_t number) const;
  // Returns nothing for an unknown ID. Fails for a transaction that precedes the peer's snapshot.
  Result<std::optional<TxLocation>> find_tx(const std::string& tx_id) const;
  const ChannelState& state() const { return state_; }
  PeerStatus status() const;
  std::uint64_t received_height() const { return puller_.received_height(); }
  bool is_served() const { return puller_.is_served(); }
  // Returns this peer's height two probe rounds ago. A peer that reports less is behind.
  std::uint64_t earlier_height() const { return heights_.front(); }
  std::vector<port::Problem> problems() const;
  // Returns true if the peer has stopped committing until its next start, because its ledger differs from most others
  // or because it cannot validate a block.
  bool is_halted() const { return !halt_reason_.empty(); }

  // Calls `then` once `height` is reached and the blocks already received are committed, or after two seconds.
  void when_current(std::uint64_t height, std::move_only_function<void()> then);
  // Responds on the stream when the transaction is committed, unless the stream has ended by then.
  void watch_commit_status(const std::string& tx_id, const GrpcStreamPtr& stream);

  PeerDiscovery& discovery() { return discovery_; }
  const PeerDiscovery& discovery() const { return discovery_; }
  Contention& contention() { return contention_; }
  PrivateData& private_data() { return private_data_; }
  SnapshotRequests& snapshots() { return snapshots_; }
  void write_old_blocks(Committer::OldBlocks job) { committer_.push(std::move(job)); }

 private:
  struct Waiting {
    std::uint64_t height = 0;
    TimeMs until_ms = 0;
    std::move_only_function<void()> then;
  };

  CommitterRoutes routes();
  void on_published(ChannelState state, const std::vector<OutcomePtr>& outcomes);
  void release_waiting();
  std::unexpected<Error> no_such_block(std::uint64_t number) const;
  void on_rejected(const Error& why);
  std::optional<CommitSummary> own_summary(std::uint64_t number) const;
  void check_for_fork();
  void halt(std::string reason);

  PeerContext& context_;
  const Log log_;
  ChannelState state_;
  std::deque<OutcomePtr> recent_;
  std::vector<Waiting> waiting_;
  std::vector<std::move_only_function<void()>> awaiting_start_;
  std::unordered_multimap<std::string, GrpcStreamPtr> status_streams_;
  std::string store_problem_, halt_reason_;
  std::size_t tick_count_ = 0;
  std::array<std::uint64_t, 3> heights_{};
  Gauge& height_gauge_;
  Gauge& diverged_gauge_;
  Gauge& current_gauge_;
  std::map<ValidationCode, Counter*> transaction_counters_;
  Contention contention_{context_, state_};
  ForkDetector forks_;
  std::optional<ReferencePeer> reference_;
  PeerDiscovery discovery_;
  Committer committer_;
  PrivateData private_data_;
  SnapshotRequests snapshots_;
  BlockPuller puller_;
};

}  // namespace hanse::fabric
