// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Passes the risks that an operator has accepted to the node, which checks them (docs/operate/risks.md).
#pragma once

#include "client/requests/group_client.hpp"

namespace hanse::client {

// Returns a client whose transactions accept `accepted`. If the node finds other risks, send() fails with them in
// Error::risks.
std::unique_ptr<GroupClient> accept_risks(std::unique_ptr<GroupClient> group, Risks accepted);

}  // namespace hanse::client
