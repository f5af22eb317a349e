// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the host may ask a GroupCore between two steps. Nothing here changes it.
#include <algorithm>

#include "scheduling/group/core_parts.hpp"

namespace hanse::group {

GroupStatus GroupCore::status() const {
  const auto& replica = parts_->replica;
  GroupStatus out;
  out.decided = replica->decided().number;
  out.appended = parts_->appended;
  out.prepared = replica->prepared();
  out.head_header = replica->decided().header;
  out.epoch = replica->epoch();
  out.view = replica->view();
  out.in_view = replica->in_view();
  out.leader = replica->leader(replica->decided().number + 1);
  out.self = replica->self();
  out.condition = replica->condition();
  out.pending = parts_->pool.size();
  out.queued = parts_->pool.queued();
  out.kept = replica->kept();
  out.highest_known = std::max(parts_->sync.highest_known(), out.decided);
  out.syncing = parts_->sync.behind();
  out.peers = parts_->sync.peers();
  for (const PeerHead& peer : out.peers)
    if (parts_->peer_notes.is_silent(peer.node)) out.silent.push_back(peer.node);
  if (const auto since = parts_->batch_timer.due_since(parts_->pool, parts_->now))
    out.waits_ms = parts_->now - std::max(*since, parts_->decided_at);
  if (const auto ahead = parts_->peer_notes.clock_ahead()) out.clock_ahead_ms = *ahead - parts_->overshoot;
  out.misconduct = replica->misconduct();
  out.restore_awaits = replica->restore_awaits();
  if (parts_->startup.is_pending()) out.startup_target = parts_->startup.target();
  out.halt_reason = parts_->halt_reason;
  out.has_handed_over = parts_->handover.is_complete();
  if (is_member(replica->config(), parts_->self))
    out.head_age = parts_->head_check.age(replica->config(), parts_->appended, parts_->now);
  return out;
}

std::vector<Hash> GroupCore::still_missing(std::span<const Hash> hashes) const {
  auto missing = parts_->pool.missing(hashes);
  std::erase_if(missing, [this](const Hash& hash) { return !parts_->pool.is_needed(hash); });
  return missing;
}

txpool::Waiting GroupCore::waiting(const std::optional<Address>& sender) const { return parts_->pool.waiting(sender); }

std::size_t GroupCore::pending_count() const { return parts_->pool.size(); }

}  // namespace hanse::group
