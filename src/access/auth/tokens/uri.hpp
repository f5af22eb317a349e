// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The parts of RFC 3986 that providers' URLs and EIP-4361 messages need.
#pragma once

#include <string_view>

namespace hanse::auth {

bool is_uri_scheme(std::string_view text);
bool is_uri(std::string_view text);  // Requires a scheme, and checks the characters and percent-encoding of the rest.
bool is_uri_segment(std::string_view text);    // *pchar
bool is_host_and_port(std::string_view text);  // An authority without a user name: "host", "host:port" or "[::1]:port".

std::string_view uri_authority(std::string_view uri);  // Returns an empty string if the URI has none.
bool is_loopback_authority(std::string_view authority);

}  // namespace hanse::auth
