// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether this node's head is current. Each sealer reports the highest block for which it has sent a commit
// vote. A block is final only with the votes of a quorum, so sealers whose weight can block a quorum know of every
// final block. The head is current if it has reached what such sealers reported within kReportValidMs.
#pragma once

#include <map>

#include "protocol/consensus_kind.hpp"
#include "protocol/group_config.hpp"

namespace hanse::group {

class HeadCheck {
 public:
  static constexpr TimeMs kReportValidMs = 10'000;  // An idle sealer reports every 2 s.

  // Under load the newest report is always ahead of the head, so the oldest one that it has not reached is kept.
  void add_report(const NodeId& sealer, BlockNumber voted, BlockNumber head, TimeMs now) {
    Reports& reports = reports_[sealer];
    reports.reached_ms = reports.last_reached_ms(head);
    const bool keeps_awaited = voted >= reports.awaited && reports.awaited > head && is_valid(reports.awaited_ms, now);
    if (keeps_awaited) return;
    reports.awaited = voted;
    reports.awaited_ms = now;
  }

  bool is_current(const GroupConfig& config, BlockNumber head, TimeMs now) const {
    Weight total = 0, confirming = 0;
    for (const Sealer& sealer : config.sealers) {
      total += sealer.weight;
      const auto found = reports_.find(sealer.node);
      if (found != reports_.end() && is_valid(found->second.last_reached_ms(head), now)) confirming += sealer.weight;
    }
    return total - confirming < quorum_weight(consensus_of(config), total);
  }

 private:
  static constexpr TimeMs kNever = -kReportValidMs;
  static bool is_valid(TimeMs report_ms, TimeMs now) { return now - report_ms < kReportValidMs; }

  struct Reports {
    TimeMs last_reached_ms(BlockNumber head) const { return awaited <= head ? awaited_ms : reached_ms; }

    BlockNumber awaited = 0;
    TimeMs awaited_ms = kNever, reached_ms = kNever;  // when the reports arrived
  };
  std::map<NodeId, Reports> reports_;  // Only members send them.
};

}  // namespace hanse::group
