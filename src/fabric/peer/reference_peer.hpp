// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Compares each block of this peer with another peer of its organisation, usually one that runs Fabric. It reads that
// peer's validation codes and commit hashes through Deliver. The operator has named the peer, so a single difference
// counts, unlike in fork_detector.hpp.
#pragma once
#include "fabric/peer/fork_detector.hpp"
#include "fabric/peer/peer_context.hpp"

namespace hanse::fabric {

class ReferencePeer {
 public:
  // `context` and `channel` must outlive this object. The comparison starts with the channel's newest block.
  ReferencePeer(PeerContext& context, const BlockSource& channel, std::string address, ForkDetector::Lookup own);

  void tick();  // Starts a round unless one is in progress.

  const std::string& difference() const { return difference_; }  // The first difference, or "".
  const std::string& problem() const { return problem_; }        // Why the last round failed, or "".

 private:
  void on_newest(const Block& newest);
  void on_response(const DeliverResponse& response);
  void compare(const Block& block);
  void send(const SeekInfo& seek);
  void end_round(const std::string& why);

  PeerContext& context_;
  const BlockSource& channel_;
  const std::string address_;
  const ForkDetector::Lookup own_;
  Gauge& compared_height_;
  GrpcStreamPtr stream_;
  std::uint64_t next_;
  std::optional<std::uint64_t> last_;  // The last block of this round. Not set until the peer's height is known.
  std::string difference_, problem_;
};

}  // namespace hanse::fabric
