// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Buffers PBFT votes beyond the window, which a replica would drop. If the others decide more than a window during each
// fetch, a syncing sealer would never catch up and vote. So each sealer's latest votes are kept and delivered when the
// window reaches them, as a slow network might deliver them.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "scheduling/group/events.hpp"

namespace hanse::group {

class EarlyVotes {
 public:
  static constexpr std::size_t kVotesMax = 96, kBytesMax = 1u << 20;  // of one sender

  // Returns the block number voted on, or nothing for other messages.
  static std::optional<BlockNumber> number_of(const ordering::Message& message) {
    if (const auto* one = std::get_if<pbft::PrePrepare>(&message)) return one->proposal.head.number;
    if (const auto* one = std::get_if<pbft::Prepare>(&message)) return one->number;
    if (const auto* one = std::get_if<ordering::Commit>(&message)) return one->number;
    return std::nullopt;
  }

  void keep(const VoteReceived& vote) {
    if (bytes_of(vote) > kBytesMax) return;
    Kept& kept = senders_[vote.from];
    kept.bytes += bytes_of(kept.votes.emplace_back(vote));
    for (; kept.votes.size() > kVotesMax || kept.bytes > kBytesMax; kept.votes.pop_front())
      kept.bytes -= bytes_of(kept.votes.front());
  }

  // Removes and returns the votes up to `last`, the end of the window. Returns none if the window has not moved.
  std::vector<VoteReceived> take(BlockNumber last) {
    std::vector<VoteReceived> due;
    if (std::exchange(last_, last) == last) return due;
    for (auto& [sender, kept] : senders_)
      for (VoteReceived& vote : std::exchange(kept.votes, {})) {
        const bool is_due = number_of(vote.message) <= last;
        if (is_due) {
          kept.bytes -= bytes_of(vote);
          due.push_back(std::move(vote));
        } else kept.votes.push_back(std::move(vote));
      }
    std::erase_if(senders_, [](const auto& one) { return one.second.votes.empty(); });
    return due;
  }

  void forget(const NodeId& sender) { senders_.erase(sender); }

 private:
  struct Kept {
    std::deque<VoteReceived> votes;
    std::size_t bytes = 0;
  };

  static std::size_t bytes_of(const VoteReceived& vote) {
    const Proposal* proposal = ordering::proposal_in(vote.message);
    return vote.signature.size() + (proposal != nullptr ? proposal->payload.size() : 0);
  }

  std::map<NodeId, Kept> senders_;
  BlockNumber last_ = 0;
};

}  // namespace hanse::group
