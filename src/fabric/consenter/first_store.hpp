// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether a new store is its consenter's first. Neither the store nor a clock can tell a late join from a lost
// disk. The other consenters can, because each keeps the id of the first store that it saw of every other consenter.
//
// A consenter with a new store does not vote, like a sealer that lost its log (docs/internals/pbft/recovery.md). It
// starts to vote when consenters that form a quorum with it name this store as its first, and it has their blocks. Two
// such sets share 2Q - n - 1 >= f consenters under PBFT, and a lost disk is one of the f faults, so an honest consenter
// would name the earlier store. A consenter that is not confirmed uses the core's recovery from a lost log.
#pragma once
#include <map>

#include "fabric/config/channel_config.hpp"
#include "protocol/types.hpp"

namespace hanse::fabric {

using StoreId = TimeMs;  // The time at which the store was created.

// Sent when a link comes up, as a request by an unconfirmed consenter, and as the response to that request.
struct Introduction {
  StoreId own_store = 0;
  StoreId your_first_store = 0;  // Durable at the sender, or 0 if it has seen no store of the receiver.
  std::uint64_t height = 0;
  bool is_request = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.own_store), field(2, self.your_first_store), field(3, self.height), field(4, self.is_request);
  }
};

enum class StoreRank : std::uint8_t {
  unwitnessed,  // Created without other consenters, so the core compares its age with that of the blocks.
  unconfirmed,
  first,
  later,  // Contains a block that the consenter signed with an earlier store.
};

// What a store records about itself and about the stores of the other consenters.
struct KnownStores {
  StoreRank own_rank = StoreRank::unwitnessed;
  // Set while the store is unconfirmed, if is_dispensable() was true for one of its blocks.
  bool was_dispensable = false;
  std::vector<std::pair<NodeId, StoreId>> first_stores;

  // Returns the first store that was seen of the consenter, or 0.
  StoreId first_of(const NodeId& consenter) const;
  static void fields(auto& self, auto&& field) {
    field(1, self.own_rank), field(2, self.was_dispensable), field(3, self.first_stores);
  }
};

// Returns true if this is a consenter without which the others still form a quorum.
bool is_dispensable(const ChannelConfig& config, const NodeId& consenter);

// The responses that an unconfirmed consenter has received since it started.
class Witnesses {
 public:
  // `first_height` is the height of the channel before these consenters have ordered a block.
  Witnesses(const NodeId& self, StoreId store, std::uint64_t first_height = 1)
      : self_(self), store_(store), first_height_(first_height) {}

  // Records the response. Returns true the first time that its sender names another store.
  bool record_response(const NodeId& from, const Introduction& response, TimeMs now_ms);
  // Returns true if that other consenter has not responded, or has reported more blocks than `height`.
  bool is_awaited(const NodeId& consenter, std::uint64_t height) const;
  // Returns true if the responses so far allow this consenter to vote.
  bool may_vote(const ChannelConfig& config, std::uint64_t height, bool was_dispensable, TimeMs now_ms) const;

 private:
  struct Response {
    bool confirms = true;
    std::uint64_t height = 0;  // The lowest height that the consenter has reported.
    TimeMs at_ms = 0;
  };
  NodeId self_;
  StoreId store_;
  std::uint64_t first_height_;
  std::map<NodeId, Response> responses_;
};

}  // namespace hanse::fabric
