// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Explains HTTP responses by which a node rejects a client (docs/develop/connect-securely.md).
#pragma once

#include <chrono>
#include <optional>

#include "net/client/endpoint.hpp"
#include "net/http/http_message.hpp"

namespace hanse::sdk {

constexpr int kHttpUnauthorized = 401, kHttpTooManyRequests = 429;
constexpr std::int32_t kRpcAccessDenied = 4100;  // "Unauthorized" in EIP-1193

// Returns true if the node rejected the client's credential, or denied the request.
inline bool is_access_error(const Error& error) { return error.rpc_code == kRpcAccessDenied; }

// Returns the delay that Retry-After requests, between one second and one hour. A date counts as one second.
std::chrono::seconds retry_after(const net::HttpResponse& response);
// Does the same for the JSON-RPC error that replaces status 429 in a batch or on a WebSocket. Returns nothing for other
// errors.
std::optional<std::chrono::seconds> retry_after(const Error& error);

// Describes a response whose status is not 200, with the server's reason and the fix. The text does not name the
// server. Codes: refused (401, which is an access error, and 403), rate_limited (429), and otherwise bad_encoding.
Error describe_rejection(const net::Endpoint& endpoint, const net::HttpResponse& response);

// Adds how to send a credential, if this is an access error and the client sent no key or token.
Error with_credential_hint(const net::Endpoint& endpoint, Error error);

}  // namespace hanse::sdk
