// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether this node's head is current. Each sealer reports the highest block for which it has sent a commit
// vote. A block is final only with the votes of a quorum, so sealers whose weight can block a quorum know of every
// final block. The head is current if it has reached what such sealers reported in the last ten seconds. That
// trusts each of them. Among the reports of a whole quorum, at least one is from an honest sealer that knows.
#pragma once

#include <map>
#include <optional>

#include "protocol/group_config.hpp"

namespace hanse::group {

// How long ago it was last known that no block after the head was final. An age is absent if that was never known.
struct HeadAge {
  static constexpr TimeMs kCurrentMsMax = 10'000;  // An idle sealer reports every 2 s.

  bool is_current() const { return trusted_ms && *trusted_ms < kCurrentMsMax; }
  HeadAge after(TimeMs elapsed_ms) const;

  std::optional<TimeMs> trusted_ms;  // according to sealers that can block a quorum
  std::optional<TimeMs> quorum_ms;   // according to a whole quorum
};

class HeadCheck {
 public:
  struct Report {
    BlockNumber voted = 0;
    TimeMs clock_ms = 0;  // The sealer's clock, which may differ from ours. 0 if it is unknown.
  };

  void add_report(const NodeId& sealer, const Report& report, BlockNumber head, TimeMs now);
  HeadAge age(const GroupConfig& config, BlockNumber head, TimeMs now) const;

 private:
  // Estimates when a sealer's reports were sent, on our clock. After a pause or a partition, old reports arrive from
  // the socket's buffer. A delay that lasts is attributed to a change of either clock.
  class SendingTime {
   public:
    TimeMs of(TimeMs clock_ms, TimeMs now);

   private:
    std::optional<TimeMs> offset_ms_;  // from the sealer's clock to ours, including the usual delay
    std::optional<TimeMs> late_since_ms_;
  };

  struct Reports {
    std::optional<TimeMs> last_reached_ms(BlockNumber head) const { return awaited <= head ? awaited_ms : reached_ms; }

    SendingTime sending_time;
    BlockNumber awaited = 0;
    std::optional<TimeMs> awaited_ms, reached_ms;
  };
  std::map<NodeId, Reports> reports_;  // Only members send them.
};

}  // namespace hanse::group
