// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Whether a new store is the first one of its consenter. The store cannot tell a late join from a lost disk, and
// neither can clocks. The other consenters can: each keeps the id of the first store that it met of each other one.
//
// A consenter with a new store is silent like a sealer that lost its log (docs/CONSENSUS.md, "A lost disk"). It votes
// as soon as others that make a quorum with it name this store as its first, and it has their blocks. Two such sets
// share 2Q - n - 1 >= f consenters under PBFT, and a lost disk is one of the f faults, so an honest one would name the
// earlier store. A consenter that is not confirmed takes the core's way back from a lost log.
#pragma once
#include <map>

#include "fabric/config/channel_config.hpp"
#include "protocol/types.hpp"

namespace hanse::fabric {

using StoreId = TimeMs;  // when the store began

// Sent when a link comes up, as a question by a consenter that is not confirmed, and as the answer to that.
struct Introduction {
  StoreId own_store = 0;
  StoreId your_first_store = 0;  // durable at the sender; 0: it has met none
  std::uint64_t height = 0;
  bool is_question = false;
  static void fields(auto& self, auto&& field) {
    field(1, self.own_store), field(2, self.your_first_store), field(3, self.height), field(4, self.is_question);
  }
};

enum class StoreRank : std::uint8_t {
  unwitnessed,  // it began without other consenters, so the core compares its date with the blocks'
  unconfirmed,
  first,
  later,  // it has a block that an earlier store signed
};

// What a store keeps of itself and of the others.
struct KnownStores {
  StoreRank own_rank = StoreRank::unwitnessed;
  bool was_dispensable = false;  // while unconfirmed: for one of its blocks the others were a quorum without it
  std::vector<std::pair<NodeId, StoreId>> first_stores;

  StoreId first_of(const NodeId& consenter) const;  // 0: it has met none
  static void fields(auto& self, auto&& field) {
    field(1, self.own_rank), field(2, self.was_dispensable), field(3, self.first_stores);
  }
};

bool is_dispensable(const ChannelConfig& config, const NodeId& consenter);

// The answers that an unconfirmed consenter has got since it started.
class Witnesses {
 public:
  Witnesses(const NodeId& self, StoreId store) : self_(self), store_(store) {}

  // Returns true when this is the first time that the sender names another store.
  bool answered(const NodeId& from, const Introduction& answer, TimeMs now_ms);
  bool is_awaited(const NodeId& consenter, std::uint64_t height) const;
  bool let_it_vote(const ChannelConfig& config, std::uint64_t height, bool was_dispensable, TimeMs now_ms) const;

 private:
  struct Answer {
    bool confirms = true;
    std::uint64_t height = 0;  // the lowest that it has named
    TimeMs at_ms = 0;
  };
  NodeId self_;
  StoreId store_;
  std::map<NodeId, Answer> answers_;
};

}  // namespace hanse::fabric
