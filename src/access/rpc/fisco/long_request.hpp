// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Rejects oversized JSON-RPC requests on a session, which must accept AMOP messages of up to 16 MiB. The request gets
// an error without being parsed, because a disconnected client would be offline for ten seconds.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace hanse::rpc::fisco {

// The largest message that the SDKs send or accept.
inline constexpr std::size_t kMessageBytesMax = 32u << 20;

std::string long_request_error(std::size_t bytes, std::size_t bytes_max);  // A JSON-RPC response.

// Returns the error response if the message is a request larger than `bytes_max`, otherwise nothing.
std::optional<std::string> refusal_of_long_request(std::string_view message, std::size_t bytes_max);

}  // namespace hanse::rpc::fisco
