// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rules that an orderer applies when it receives a configuration update, in addition to apply_update().
//
// They must never decide whether a proposal or a block is valid: stored blocks may
// break them. A defect that the current configuration already has does not prevent other updates.
#pragma once
#include "fabric/config/channel_config.hpp"

namespace hanse::fabric {

// Fails with bad_request if the update:
// - enters or leaves maintenance mode and changes anything else;
// - leaves a consenter with a certificate that the orderer organisations reject, or adds one that has expired;
// - under BFT, leaves a BlockValidation policy other than a quorum of the consenters;
// - under Fabric's rules, leaves a revoked certificate in `admincerts`, where it would remain an administrator;
// - has a defect of fabric_checks.hpp while the channel has kFabricPeersCapability.
Result<void> check_update_admission(const ChannelConfig& current, const ChannelConfig& next, std::int64_t now_ms);

// Checks that Hanse can order a new channel, and the certificates of its consenters, ignoring expiry. Errors:
// bad_request, and ChannelConfig::orderable.
Result<void> check_consenter_certificates(const ChannelConfig& config);

}  // namespace hanse::fabric
