// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Fetches a peer's blocks from the local orderer, else from its organisation's leader (leader_election.hpp), else from
// the channel's orderers, else from other peers. It switches to the next source if one fails, sends an invalid block,
// or withholds blocks that other peers have. It first requests a remote source's newest header, which shows that the
// source works even if the channel is idle. Fabric's BFT orderers are also asked for their heights, in turn.
// The reports of the source and of the orderers go to a HeadTracker.
#pragma once
#include "fabric/peer/discovery.hpp"
#include "fabric/peer/fork_detector.hpp"
#include "fabric/validator/committer.hpp"

namespace hanse::fabric {

class BlockPuller {
 public:
  // All references must outlive this object. The caller keeps `state` up to date.
  BlockPuller(PeerContext& context, const ChannelState& state, PeerDiscovery& discovery, Committer& committer,
              ForkDetector& forks, Log log)
      : context_(context),
        state_(state),
        discovery_(discovery),
        committer_(committer),
        forks_(forks),
        log_(std::move(log)),
        next_(state.view->head.height),
        head_(context.runtime.steady_ms()),
        from_orderers_(received_counter("orderer")),
        from_peers_(received_counter("peer")) {}

  // `recent_height` is this peer's height some seconds ago. A peer with fewer blocks is not followed.
  void tick(std::uint64_t recent_height);
  void pull();  // Fetches as many blocks as the committer has capacity for.
  void on_rejected(const Error& why);
  void halt();  // Stops fetching. The caller must not call tick() afterwards.

  std::uint64_t received_height() const { return next_; }
  // Returns the error of the last source that failed, or "" once another source works.
  const std::string& problem() const { return problem_; }
  // Returns false until a source works, and again after all sources have failed.
  bool is_served() const { return is_served_; }
  OrdererLink orderer_link() const;
  const HeadTracker& head() const { return head_; }

 private:
  Counter& received_counter(const char* source) const;
  std::optional<RemotePeer> find_leader() const;
  void follow_election();
  void check_for_withholding();
  void track_head();
  void probe_orderer(const HeadTracker::Probe& probe);
  void choose_source();
  void connect(const RemotePeer& source);  // An orderer has only an address.
  void on_newest_header(std::uint64_t newest);
  void drop_source(const std::string& why);
  void request_blocks(const SeekInfo& seek);
  void on_response(const DeliverResponse& response);
  void handle_block(Result<Block> block, bool is_trusted);

  PeerContext& context_;
  const ChannelState& state_;
  PeerDiscovery& discovery_;
  Committer& committer_;
  ForkDetector& forks_;
  const Log log_;
  SourcePtr own_, followed_;
  ClientPtr client_;
  IdentityPtr source_peer_;  // Null unless the source is another peer.
  GrpcStreamPtr stream_;
  std::string source_, problem_;
  std::uint64_t next_, requested_up_to_ = 0;
  HeadTracker head_;
  std::size_t rotation_ = 0;       // Selects the source. 0 is the local orderer.
  std::size_t failure_count_ = 0;  // Counts the sources that have failed in a row.
  TimeMs heard_ms_ = 0;
  bool awaits_header_ = false, is_served_ = false;
  bool follows_leader_ = false;  // True if `source_peer_` is the organisation's leader.
  std::uint64_t recent_height_ = 0;
  TimeMs avoids_leader_until_ms_ = 0;
  TimeMs probed_ms_ = 0;
  std::size_t probe_count_ = 0;
  std::uint64_t claimed_height_ = 0;  // By the orderer that was probed last.
  Counter &from_orderers_, &from_peers_;
};

}  // namespace hanse::fabric
