// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The timeouts and limits that Fabric's orderers read from a channel's configuration. Hanse does not use them, but
// keeps them valid so that the channel can move to Fabric's orderers.
#pragma once
#include "fabric/wire/configuration.hpp"

namespace hanse::fabric {

// Returns the ConsensusType metadata of a BFT channel, with the values of Fabric's sample configtx.yaml.
std::string default_smartbft_options();

// Parses a duration such as 1m30.5s as Go does, and returns nanoseconds. Returns 0 unless it is valid and positive.
std::int64_t parse_go_duration(std::string_view text);

// Fails with bad_config if Fabric's orderers would not start with these Raft or SmartBFT options.
Result<void> check_ordering_options(const ConsensusType& type, const BatchSize& batch);

}  // namespace hanse::fabric
