// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends many JSON-RPC requests to one node at once. A transport serves one thread.
#pragma once

#include <functional>
#include <span>
#include <vector>

#include "base/result.hpp"
#include "net/client/server_url.hpp"

namespace hanse::sdk {

struct Request {
  std::string method;
  std::string params = "[]";  // A JSON array.
};

struct Response {
  Result<std::string> result;                       // As JsonRpcClient::call() returns it.
  std::string error_message = {}, error_data = {};  // As the node sent them, if it did. The data is JSON.
};

// Returns one response per request, in order.
using Transport = std::function<std::vector<Response>(std::span<const Request>)>;

Transport batching_transport(const net::ServerUrl& url, std::uint32_t timeout_ms = 60'000);

inline Result<std::string> call_one(const Transport& transport, const Request& request) {
  return transport({&request, 1}).front().result;
}

}  // namespace hanse::sdk
