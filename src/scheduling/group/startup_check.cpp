// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/group/startup_check.hpp"

#include <algorithm>

#include "base/plant.hpp"

namespace hanse::group {
namespace {

constexpr TimeMs kCountedTickMsMax = 500;

bool skips_absent_members(const Record& record) {
  const auto* lost = std::get_if<VotesLostRecord>(&record);
  return lost != nullptr && lost->backup && lost->backup->skips_absent;
}

}  // namespace

StartupCheck::StartupCheck(const Restored& restored, const ordering::Replica& replica)
    : may_be_copy_(restored.may_be_copy), awaits_non_members_(restored.may_be_copy) {
  const auto self = replica.self();
  if (!self || std::ranges::any_of(restored.records, skips_absent_members) || PLANTED(stale_copy_leads)) return;
  if (!awaits_non_members_ && replica.sealers().weight(*self) < replica.sealers().quorum()) return;
  const GroupConfig& config = restored.config;
  awaited_.insert(config.observers.begin(), config.observers.end());
  for (const Sealer& sealer : config.sealers) awaited_.insert(sealer.node);
  for (const Sealer& candidate : config.candidates) awaited_.insert(candidate.node);
  awaited_.erase(restored.self);
  is_pending_ = awaits_non_members_ || !awaited_.empty();
}

// A voting sealer that has passed its own check speaks for the members that it knows.
void StartupCheck::on_status(const ordering::Replica& replica, const NodeId& from, const SyncStatus& status) {
  if (!is_pending_) return;
  if (reported_.insert(from).second) target_ = std::max(target_, status.number);
  awaited_.erase(from);
  const ordering::SealerSet& sealers = replica.sealers();
  const auto self = replica.self();
  const bool decides_alone = self && sealers.weight(*self) >= sealers.quorum();
  if (status.is_starting || status.silent || decides_alone || !sealers.index_of(from)) return;
  awaits_non_members_ = false;
  awaited_.clear();
}

void StartupCheck::on_tick(const ordering::Replica& replica, TimeMs now_ms) {
  if (!is_pending_) return;
  if (ticked_at_ms_ != 0) elapsed_ms_ += std::min(now_ms - ticked_at_ms_, kCountedTickMsMax);
  ticked_at_ms_ = now_ms;
  const bool is_listening = awaits_non_members_ ? elapsed_ms_ - listening_since_ms_ < kListenMs
                                                : elapsed_ms_ < kListenMs && !awaited_.empty();
  if (is_listening) return;
  const bool tolerates_byzantine =
      consensus_of(replica.config()) != ConsensusKind::raft && replica.sealers().faulty_max() > 0;
  const bool gives_up =
      (tolerates_byzantine || !may_be_copy_) && elapsed_ms_ - std::max(fetched_at_ms_, listening_since_ms_) >= kFetchMs;
  is_pending_ = replica.decided().number < target_ && !gives_up;
}

}  // namespace hanse::group
