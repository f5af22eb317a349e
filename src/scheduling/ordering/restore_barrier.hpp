// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides when a replica that was restored from a backup may vote, where no quorum of intact sealers is left.
//
// Backups differ in age, so a quorum of older ones could decide new blocks under numbers that a newer one has. The
// replica therefore stays silent until every sealer has reported its last block and it has fetched the highest. It
// then continues in a view above all reported ones, so that no new vote conflicts with a vote in a backup.
// See docs/internals/pbft/recovery.md. This is a value; a restart collects the reports again.
#pragma once

#include <map>

#include "protocol/group_config.hpp"
#include "scheduling/ordering/kinds.hpp"

namespace hanse::ordering {

// How long the replica waits for observers, and for sealers that it may skip.
inline constexpr TimeMs kOptionalMemberWaitMs = 10'000;

struct MemberReport {
  BlockNumber number = 0;
  Epoch epoch = 0;
  View view = 0;
  bool is_silent = false;
};

class RestoreBarrier {
 public:
  // `own` describes this replica when it starts, with the highest view in its records.
  RestoreBarrier(const RestoredBackup& backup, const NodeId& self, const MemberReport& own);

  // Keeps each member's first report, which a restored member sends before it continues.
  void add_report(const NodeId& from, const MemberReport& report);
  void advance_time(TimeMs now_ms);

  // Returns the members whose reports are still needed.
  std::vector<NodeId> awaited(const GroupConfig& config) const;
  // Returns true if a quorum has continued without this replica, which then has to return as after a lost disk.
  bool is_overtaken(const GroupConfig& config) const;
  // Returns where the replica may vote again, or nothing while it has to wait.
  std::optional<RecoveryPoint> resume_point(const GroupConfig& config, BlockNumber decided) const;

 private:
  BlockNumber highest_number(const GroupConfig& config) const;

  RestoredBackup backup_;
  std::map<NodeId, MemberReport> reports_;
  TimeMs started_ms_ = 0, now_ms_ = 0;
};

}  // namespace hanse::ordering
