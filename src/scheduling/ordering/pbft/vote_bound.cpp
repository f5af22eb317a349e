// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One vote a number, also across crashes. A PrePrepare or Prepare has no record of its own, which would cost a sync each: it needs
// a durable bound of its view at or above its number, recorded far ahead. After a crash none leaves up to that bound, and the next
// view frees the replica.
#include <algorithm>

#include "base/plant.hpp"
#include "scheduling/ordering/pbft/pbft.hpp"

namespace hanse::ordering::pbft {

bool Pbft::covers(const VoteBound& bound, BlockNumber number) const {
  return bound.epoch == epoch() && bound.view == view_ && number <= bound.number;
}

BlockNumber Pbft::muted_up_to() const { return covers(muted_, 0) ? muted_.number : 0; }

void Pbft::raise_bound(BlockNumber number, Effects& effects) {
  const BlockNumber ahead = number + 2 * static_cast<BlockNumber>(limits_.window_max);
  recorded_ = {epoch(), view_, std::max(ahead, muted_up_to())};   // never a lower one: a second restart finds the last
  begun_ms_ = 0;
  persist(recorded_, effects);
}

void Pbft::send_covered(Message vote, BlockNumber number, Effects& effects) {
  if (!covers(recorded_, number) && !PLANTED(bound_not_raised)) raise_bound(number, effects);
  effects.push_back(SendVote{std::nullopt, std::move(vote), true});
  sent_at_ = now_;
}

// Nothing leaves any more: the exact bound may replace the one that was recorded ahead.
void Pbft::stop(Effects& effects) {
  if (!votes() || begun_ms_ != 0) return;  // nothing has left
  BlockNumber voted = std::max(decided_.number, muted_up_to());
  for (const auto& [number, slot] : slots_)
    if (slot.my_prepare || slot.my_pre_prepare) voted = std::max(voted, number);
  persist(VoteBound{epoch(), view_, voted}, effects);
}

// After a crash, at a number that it may have proposed before: the others wait for it in vain. Not while it may have missed a
// decision of it, which a status tells.
bool Pbft::cannot_lead(bool behind) const {
  const BlockNumber next = next_free();
  return next <= muted_up_to() && leader(next) == self_index_ && !behind && now_ - view_entered_at_ >= limits_.resend_ms;
}

}  // namespace hanse::ordering::pbft
