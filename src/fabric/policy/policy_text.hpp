// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Parses the text form of a signature policy: AND('Org1MSP.peer', OR('Org2MSP.member', OutOf(2, …))).
#pragma once
#include "fabric/wire/configuration.hpp"

namespace hanse::fabric {

Result<SignaturePolicyEnvelope> parse_policy(std::string_view text);  // Fails with bad_config if malformed.

}  // namespace hanse::fabric
