// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Proposals on their way from "proposed" to "may be voted for": their bodies are asked for until all are held, then
// what needs no state is checked. One that does not pass stays here unanswered until consensus gives it up: its leader
// loses the view by the timer.
#pragma once

#include <map>
#include <vector>

#include "scheduling/group/empty_blocks.hpp"
#include "scheduling/group/events.hpp"
#include "scheduling/group/group_core.hpp"
#include "scheduling/ordering/replica.hpp"
#include "scheduling/txpool/txpool.hpp"

namespace hanse::group {

class Considering {
 public:
  void add(const ordering::Replica& replica, txpool::TxPool& pool, const Proposal& proposal, TimeMs now);
  void forget(const Hash& proposal) { waiting_.erase(proposal); }
  // Those that passed since the last call; they leave.
  std::vector<Hash> passed(const ordering::Replica& replica, const txpool::TxPool& pool,
                           const EmptyBlocks& empty_blocks);
  // Asks other members for bodies that did not come.
  void on_tick(const ordering::Replica& replica, const txpool::TxPool& pool, TimeMs now, Effects& effects);

 private:
  struct Waiting {
    ProposalHead head;
    std::vector<Hash> hashes;
    std::size_t held = 0;                 // so many of the first ones were seen in the pool
    TimeMs asked_at = 0;
    std::optional<NodeIndex> asked;       // last
    TimeMs pause = 0;                     // before the next question
  };
  static bool holds_all(const txpool::TxPool& pool, Waiting& waiting);
  bool passes(const ordering::Replica& replica, const txpool::TxPool& pool, const EmptyBlocks& empty_blocks,
              Waiting& waiting);
  static bool clear_of_ancestor(const ordering::Replica& replica, const txpool::TxPool& pool, const Waiting& waiting,
                                const Hash& ancestor);

  std::map<Hash, Waiting> waiting_;       // bounded by the proposals that consensus knows
};

// A leader's own proposal is not checked like those of others: the pool seals no nonce that a live proposal lists. But
// the pool knows only the nonces of what it holds, and a proposal that was restored or proposed again may list more.
// This removes the native transactions whose nonce such an ancestor used, and all of them until it has been executed.
void drop_nonces_of_unheld_ancestors(const ordering::Replica& replica, const txpool::TxPool& pool,
                                     std::span<const Hash> ancestors, std::vector<Hash>& sealed);

}  // namespace hanse::group
