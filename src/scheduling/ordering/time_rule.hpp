// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rule for the time of a proposal, which all kinds of consensus share.
#pragma once

#include "base/plant.hpp"
#include "base/probe.hpp"
#include "protocol/proposal.hpp"

namespace hanse::ordering {

// "The time of P is above the parent's and not too far ahead of this replica's clock. P waits until its time has come,
// unless it is repeated or has the earliest time that its parent allows." Without these exceptions, clocks that were
// wrong for a while would stop the group until the time that they showed.
inline bool time_allows(const ProposalHead& head, TimeMs parent_ms, View view, TimeMs time_ms_max) {
  if (head.time_ms <= parent_ms) return false;
  if (head.first_view < view || head.time_ms <= time_ms_max) return true;
  if (head.time_ms == parent_ms + 1 && !PLANTED(late_time_refused)) {
    PROBE(time_of_parent_ahead);
    return true;
  }
  PROBE(time_ahead);
  return false;
}

}  // namespace hanse::ordering
