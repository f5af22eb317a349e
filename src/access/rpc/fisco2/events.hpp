// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Event subscriptions in the JSON of FISCO BCOS 2.x. They run on the subscriptions of the 3.x API.
#pragma once

#include "access/rpc/fisco/event_request.hpp"

namespace hanse::rpc::fisco2 {

// Also reads a cancellation, which repeats the subscription.
fisco::EventRequest parse_event_request(std::string_view json);
std::string event_response(const std::string& id, fisco::EventStatus status);

}  // namespace hanse::rpc::fisco2
