// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A signature policy as people write it: AND('Org1MSP.peer', OR('Org2MSP.member', OutOf(2, …))).
#pragma once
#include "fabric/wire/configuration.hpp"

namespace hanse::fabric {

Result<SignaturePolicyEnvelope> parse_policy(std::string_view text);  // Errors: bad_config

}  // namespace hanse::fabric
