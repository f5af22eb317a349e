// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The node's side of remote_broker.hpp. A client joins the router with its first message, and all leave with the link.
#pragma once

#include "access/amop/broker.hpp"
#include "access/site/endpoint.hpp"

namespace hanse::site {

// `broker` outlives the endpoint.
std::unique_ptr<Endpoint> serve_broker(amop::Broker& broker, std::shared_ptr<port::Channel> channel);

}  // namespace hanse::site
