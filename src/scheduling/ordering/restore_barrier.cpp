// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/ordering/restore_barrier.hpp"

#include <algorithm>

#include "scheduling/ordering/sealer_set.hpp"

namespace hanse::ordering {
namespace {

constexpr View kReportedViewMax = View{1} << 31;
constexpr std::size_t kReportCountMax = 4 * (kSealerCountMax + kObserverCountMax);

template <class Predicate>
bool is_quorum_of(const GroupConfig& config, const Predicate& counts) {
  WeightSum weight = 0;
  for (const Sealer& sealer : config.sealers)
    if (counts(sealer.node)) weight += sealer.weight;
  return weight >= SealerSet(config).quorum();
}

}  // namespace

RestoreBarrier::RestoreBarrier(const RestoredBackup& backup, const NodeId& self, const MemberReport& own)
    : backup_(backup), reports_{{self, own}} {}

void RestoreBarrier::add_report(const NodeId& from, const MemberReport& report) {
  if (report.view > kReportedViewMax || reports_.size() >= kReportCountMax) return;
  reports_.try_emplace(from, report);
}

void RestoreBarrier::advance_time(TimeMs now_ms) {
  if (started_ms_ == 0) started_ms_ = now_ms;
  now_ms_ = now_ms;
}

std::vector<NodeId> RestoreBarrier::awaited(const GroupConfig& config) const {
  const auto has_reported = [this](const NodeId& node) { return reports_.contains(node); };
  const bool has_waited = now_ms_ - started_ms_ >= kOptionalMemberWaitMs;
  if (has_waited && backup_.skips_absent && is_quorum_of(config, has_reported)) return {};
  std::vector<NodeId> members = has_waited ? std::vector<NodeId>() : config.observers;
  for (const Sealer& sealer : config.sealers) members.push_back(sealer.node);
  for (const Sealer& candidate : config.candidates) members.push_back(candidate.node);
  std::erase_if(members, has_reported);
  return members;
}

// The backup may predate a member's admission, so at first the reports of unknown nodes count too.
BlockNumber RestoreBarrier::highest_number(const GroupConfig& config) const {
  const bool has_waited = now_ms_ - started_ms_ >= kOptionalMemberWaitMs;
  BlockNumber highest = backup_.number;
  for (const auto& [node, report] : reports_)
    if (!has_waited || is_member(config, node)) highest = std::max(highest, report.number);
  return highest;
}

bool RestoreBarrier::is_overtaken(const GroupConfig& config) const {
  return highest_number(config) > backup_.number && is_quorum_of(config, [this](const NodeId& node) {
           const auto report = reports_.find(node);
           return report != reports_.end() && !report->second.is_silent;
         });
}

std::optional<RecoveryPoint> RestoreBarrier::resume_point(const GroupConfig& config, BlockNumber decided) const {
  if (config.epoch < backup_.epoch_min || decided < highest_number(config)) return std::nullopt;
  if (!awaited(config).empty() || is_overtaken(config)) return std::nullopt;
  View view = 0;
  for (const auto& [node, report] : reports_)
    if (report.epoch == config.epoch && is_sealer(config, node)) view = std::max(view, report.view);
  return RecoveryPoint{.epoch = config.epoch, .decided = decided, .view = view + 1};
}

}  // namespace hanse::ordering
