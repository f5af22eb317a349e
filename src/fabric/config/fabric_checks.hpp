// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The checks that Fabric's nodes apply to a configuration and Hanse's nodes do not. A Fabric peer stops permanently at
// a configuration that fails them, so an orderer that serves such peers must not order one.
//
// Every consenter applies these checks when it cuts a block, so that a Byzantine one cannot skip them. They are
// therefore consensus rules: they must not use the clock, and changing one requires a new capability.
#pragma once
#include "fabric/config/channel_config.hpp"

namespace hanse::fabric {

// Describes the defects, at most one for each organisation and each part of the configuration.
std::vector<std::string> defects_for_fabric(const ChannelConfig& config);

// Fails with bad_request if `next` has a defect. If the channel already serves Fabric's nodes, ignores the defects of
// `current`.
Result<void> check_no_new_defects(const ChannelConfig& current, const ChannelConfig& next, bool serves_fabric);

// Fails with bad_request if Fabric's nodes would reject the encoded ConfigEnvelope that leads from `current` to `next`.
// Accepts any update unless the channel already serves Fabric's nodes or `next` has kFabricPeersCapability.
Result<void> check_update_for_fabric(const ChannelConfig& current, const ChannelConfig& next,
                                     std::string_view config_envelope, bool serves_fabric);

}  // namespace hanse::fabric
