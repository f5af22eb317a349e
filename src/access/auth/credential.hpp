// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What an HTTP request or a WebSocket handshake says about its sender, before anything is verified.
#pragma once

#include <span>

#include "net/http/http_message.hpp"

namespace hanse::auth {

enum class Port : std::uint8_t { web3, native };
constexpr std::string_view name_of(Port port) { return port == Port::web3 ? "web3" : "native"; }

struct Credential {
  Port port = Port::web3;
  std::string token = {};              // An API key, a JWT or a wallet session. It must never be logged.
  std::string certificate = {};        // "ISSUER/NAME" of a verified client certificate.
  bool is_certificate_direct = false;  // A listed CA issued it, so ISSUER can be trusted.
  std::string address = {};            // The client's IP address, also behind a trusted proxy.
  bool is_private = false;             // It came over TLS, over loopback or from a trusted proxy.
  bool is_malformed = false;           // It has an `Authorization` header, but no token.
  bool is_server_certificate = false;  // The certificate may belong to a node, even to one that was removed.
};

// The token is taken from `Authorization` (Bearer, or the password of Basic), or from a path that ends in /key/TOKEN.
Credential credential_of(const net::HttpRequest& request, Port port, std::span<const std::string> trusted_proxies);

}  // namespace hanse::auth
