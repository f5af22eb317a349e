// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a light client answers: docs/LIGHT.md has the list. Handlers wait for upstreams, on the thread of their request.
#pragma once

#include "access/rpc/params.hpp"
#include "management/light/proven_chain.hpp"

namespace hanse::light {

struct Context {
  ProvenChain& chain;
  const std::atomic<bool>& is_late;  // the request's time is over
};

struct Method {
  std::string_view name;
  rpc::Outcome (*answer)(const Context& context, rpc::Params& params);
};

std::span<const Method> web3_methods();
std::span<const Method> native_methods();

// Sends to all upstreams, since one may take a transaction and drop it. It fails with a node's own refusal where there
// is one, because clients go by its code and words.
rpc::Outcome forward_to_all(const Context& context, const Request& request);

// Our own errors, in the codes of the Web3 port.
std::unexpected<rpc::RpcError> refusal_of(const Error& error);

}  // namespace hanse::light
