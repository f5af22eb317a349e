// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What `hanse channel update` checks against the running orderers before it sends an update, unless --force is given.
// A channel without a quorum cannot order the update that would repair it.
#pragma once
#include "management/channels/local_network.hpp"

namespace hanse::fabric {

// Fails with Code::refused if the consenters that vote would not be a quorum of `next`, if `next` rejects the identity
// of an orderer that remains a consenter, or if it has no peer organisation. A new consenter counts if it responds.
// Otherwise returns a warning for the operator, which may be empty.
Result<std::string> check_update_safety(LocalNetwork& network, const LocalNode& from, const ChannelConfig& current,
                                        const ChannelConfig& next);

}  // namespace hanse::fabric
