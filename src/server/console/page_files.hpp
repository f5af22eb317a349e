// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Serves the page's files, which are embedded in the binary in compressed form (see web/build). The Solidity compiler
// has a different licence, so it is installed as a separate file.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "net/http/http_message.hpp"

namespace hanse::console {

inline constexpr std::string_view kCompilerPath = "/solc/";

// Returns the headers that restrict a browser to this node and the given signing services.
std::vector<net::HttpField> security_fields(const std::vector<std::string>& signers);

net::HttpResponse page_file(const net::HttpRequest& request, std::string_view path);
net::HttpResponse compiler_file(const net::HttpRequest& request, std::string_view path);  // reads the disk

net::HttpResponse plain_response(int status, std::string_view text);

// The links that wallets build from the URL of a block explorer (EIP-3091).
//
// Returns the console's URL for /tx/HASH, /block/NUMBER, /block/HASH, /address/ADDRESS and /token/ADDRESS, and nothing
// for other paths. The path may start with /groups/ID, as on the Web3 port; otherwise it refers to `group`.
std::optional<std::string> explorer_location(std::string_view path, std::string_view group);

}  // namespace hanse::console
