// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps an update of the consenters from leaving a channel without a quorum, which could not order the update that
// repairs it. Like update_admission.hpp, it must never decide whether a block is valid.
#pragma once
#include "fabric/config/channel_config.hpp"
#include "protocol/types.hpp"

namespace hanse::fabric {

// `hanse channel update --accept outage` sends this as the extension of the update's channel header, which Fabric
// ignores.
inline constexpr const char* kForcedUpdate = "hanse: force";

// What an orderer knows about the current consenters. One that is in neither list is unreachable.
struct ConsenterStates {
  std::vector<NodeId> voting, non_voting;
};

// Fails with bad_request if the update changes the consenters, and those that vote or are new are no quorum of `next`.
// A forced update may also count on unreachable consenters, which their operators can start. It may not count on a
// non-voting one, which can recover only while the others are a quorum.
Result<void> check_quorum_after_update(const ChannelConfig& current, const ChannelConfig& next,
                                       const ConsenterStates& states, bool accepts_outage);

}  // namespace hanse::fabric
