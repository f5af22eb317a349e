// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps a sealer whose database may be out of date from starting a second history. The sealer proposes nothing until it
// has heard from the nodes that could know better, and has fetched the highest block that any of them has reported.
// Reports from non-members count too, because the database may predate their admission.
//
// The check applies if the database may be a copy, or if the sealer is a quorum by itself. Otherwise the votes of the
// other sealers keep it from deciding a height twice. The host detects a possible copy
// (node/stores/store_identity.hpp), and accepts connections from non-members until the check has passed.
#pragma once

#include <set>

#include "scheduling/group/events.hpp"
#include "scheduling/ordering/replica.hpp"

namespace hanse::group {

class StartupCheck {
 public:
  // How long the sealer waits for peers to connect. A gateway dials at least every 3 s.
  static constexpr TimeMs kListenMs = 5'000;
  // How long the sealer waits for a reported block that does not arrive, because the report may be false. A possible
  // copy waits indefinitely, unless its group tolerates Byzantine sealers.
  static constexpr TimeMs kFetchMs = 10'000;

  StartupCheck(const Restored& restored, const ordering::Replica& replica);

  void on_status(const ordering::Replica& replica, const NodeId& from, const SyncStatus& status);
  void on_block_fetched() { fetched_at_ms_ = elapsed_ms_; }
  // Restarts the wait for non-members, because the host could not have accepted one so far.
  void listen_again() { listening_since_ms_ = elapsed_ms_; }
  void on_tick(const ordering::Replica& replica, TimeMs now_ms);

  bool is_pending() const { return is_pending_; }
  BlockNumber target() const { return target_; }  // The highest block that has been reported.

 private:
  bool is_pending_ = false;
  bool may_be_copy_ = false;
  bool awaits_non_members_ = false;
  std::set<NodeId> awaited_;   // The known members that have not reported.
  std::set<NodeId> reported_;  // Only the first status counts, because a running group keeps growing.
  BlockNumber target_ = 0;
  TimeMs ticked_at_ms_ = 0;
  TimeMs elapsed_ms_ = 0, fetched_at_ms_ = 0, listening_since_ms_ = 0;  // These exclude pauses and clock jumps.
};

}  // namespace hanse::group
