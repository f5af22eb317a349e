// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The checks that Fabric's nodes apply to a configuration and Hanse's nodes do not. A Fabric peer stops permanently at
// a configuration that fails them, so an orderer that serves such peers must not order one.
#pragma once
#include "fabric/config/channel_config.hpp"

namespace hanse::fabric {

// Describes the defects, at most one for each organisation and each part of the configuration.
std::vector<std::string> defects_for_fabric(const ChannelConfig& config);

}  // namespace hanse::fabric
