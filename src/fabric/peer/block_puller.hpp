// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Where a peer's blocks come from: the orderer in its own node, else the channel's orderers, else other peers. A source
// that fails, sends a bad block, or keeps back blocks that other peers have, gives way to the next. Another node is
// first asked for its newest header, by which it shows that it serves even when no block is due.
#pragma once
#include "fabric/peer/discovery.hpp"
#include "fabric/validator/committer.hpp"

namespace hanse::fabric {

class BlockPuller {
 public:
  // All of them outlive it; `state` is the channel's latest.
  BlockPuller(PeerContext& context, const ChannelState& state, PeerDiscovery& discovery, Committer& committer, Log log)
      : context_(context),
        state_(state),
        discovery_(discovery),
        committer_(committer),
        log_(std::move(log)),
        next_(state.view->head.height) {}

  void tick();
  void pull();  // as much as the committer has room for
  void on_rejected(const Error& why);

  std::uint64_t received_height() const { return next_; }
  const std::string& problem() const { return problem_; }  // of the last source that failed, until another serves
  bool is_served() const { return is_served_; }            // false until a source serves, and once all have failed

 private:
  void choose_source();
  void drop_source(const std::string& why);
  void request_blocks(const SeekInfo& seek);
  void on_response(const DeliverResponse& response);
  void handle_block(Result<Block> block, bool is_trusted);

  PeerContext& context_;
  const ChannelState& state_;
  PeerDiscovery& discovery_;
  Committer& committer_;
  const Log log_;
  SourcePtr own_, followed_;
  ClientPtr client_;
  GrpcStreamPtr stream_;
  std::string source_, problem_;
  std::uint64_t next_, requested_up_to_ = 0;
  std::size_t rotation_ = 0;           // 0: the own orderer's
  std::size_t failure_count_ = 0;  // of sources, since one has served
  TimeMs heard_ms_ = 0;
  bool awaits_header_ = false, is_served_ = false;
};

}  // namespace hanse::fabric
