// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides whether a leader waits for a full block. Every block has a fixed cost, which a saturated host cannot afford,
// so such a host delays a partial block until shortly after the previous decision.
#pragma once

#include <algorithm>

#include "protocol/types.hpp"

namespace hanse::group {

struct BlockFill {
  static constexpr TimeMs kWaitMsMax = 25;

  bool is_saturated = false;  // The host was saturated when the last transactions arrived.
  bool has_backlog = false;   // this node's last proposal was full by gas or bytes, and left transactions waiting

  bool waits(TimeMs since_decided_ms, TimeMs view_timeout_ms) const {
    return is_saturated && !has_backlog && since_decided_ms < std::min(kWaitMsMax, view_timeout_ms / 12);
  }
};

}  // namespace hanse::group
