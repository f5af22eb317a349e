// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The files of the page. They are in the program, compressed (web/build says how they are packed). The Solidity
// compiler has another licence and is a file of its own beside the program.
#pragma once

#include <optional>
#include <vector>

#include "access/net/http/http_message.hpp"

namespace hanse::console {

inline constexpr std::string_view kCompilerPath = "/solc/";

// What a browser may load and call: this node, and the signing services that are named.
std::vector<net::HttpField> security_fields(const std::vector<std::string>& signers);

net::HttpResponse page_file(const net::HttpRequest& request, std::string_view path);
net::HttpResponse compiler_file(const net::HttpRequest& request, std::string_view path);  // reads the disk

net::HttpResponse plain_response(int status, std::string_view text);

}  // namespace hanse::console
