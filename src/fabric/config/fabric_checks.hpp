// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The checks that Fabric's peers apply to a configuration and Hanse's peers do not. A Fabric peer stops permanently at
// a configuration that fails them, so an orderer that serves such peers must not order one.
#pragma once
#include "fabric/config/channel_config.hpp"

namespace hanse::fabric {

// Fails with bad_config, naming the first defect.
Result<void> check_like_fabric(const ChannelConfig& config);

}  // namespace hanse::fabric
