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

// Returns how long a partial block must wait, in milliseconds, so that blocks are not cut faster than by Fabric.
std::int64_t batch_timeout_ms(std::string_view batch_timeout, const ConsensusType& type);
// Fails with bad_request unless the text is a valid BatchTimeout.
Result<void> check_batch_timeout(std::string_view text);

// Fails with bad_config if Fabric's orderers would not start with these Raft or SmartBFT options.
Result<void> check_ordering_options(const ConsensusType& type, const BatchSize& batch);

}  // namespace hanse::fabric
