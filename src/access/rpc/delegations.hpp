// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the authorization list of a call object (EIP-7702).
#pragma once

#include "protocol/ports/node_port.hpp"

namespace simdjson::dom {
class element;
}

namespace hanse::rpc {

// Signatures are checked when the call runs. Errors: bad_request.
Result<std::vector<Authorization>> authorizations_of(const simdjson::dom::element& authorizations);

}  // namespace hanse::rpc
