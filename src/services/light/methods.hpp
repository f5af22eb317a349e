// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The light client's RPC methods, listed in docs/develop/proofs.md. Handlers block on upstreams, on their
// request's thread.
#pragma once

#include "access/rpc/params.hpp"
#include "services/light/proven_chain.hpp"

namespace hanse::light {

struct Context {
  ProvenChain& chain;
  const std::atomic<bool>& is_late;  // Becomes true when the request times out.
};

// A handler's response, or a local error, which the dispatcher converts to an error of the method's API.
using Response = Result<rpc::Outcome>;

struct Method {
  std::string_view name;
  Response (*handle)(const Context& context, rpc::Params& params);
};

std::span<const Method> web3_methods();
std::span<const Method> native_methods();

// Sends the request to all upstreams, since one may accept a transaction and then drop it. On failure it returns a
// node's own error if there is one, because clients depend on its code and message.
rpc::Outcome forward_to_all(const Context& context, const Request& request);

// Serves hanse_getPayment and getPayment, whose parameters start at the account.
Response get_payment(const Context& context, rpc::Params& params);

// Converts a local error to the Web3 API's error codes.
std::unexpected<rpc::RpcError> refusal_of(const Error& error);

}  // namespace hanse::light
