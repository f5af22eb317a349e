// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keys wrapped by the transit engine of HashiCorp Vault or OpenBao: POST <mount>/encrypt/<name> and
// <mount>/decrypt/<name> of its HTTP API. The wrapping key never leaves the server.
#pragma once

#include "keys/encryption/http_exchange.hpp"
#include "keys/encryption/key_service.hpp"

namespace hanse::encryption {

struct TransitUrl {
  HttpServer server;
  std::string authority;  // as it was written, for the field Host
  std::string mount;      // "/v1/transit", perhaps with a namespace
  std::string name;
};

// "https://HOST[:PORT]/v1/transit/keys/NAME"; http:// only to this machine. Errors: bad_config.
Result<TransitUrl> parse_transit_url(std::string_view text);

// The text of data.<field>. Errors: bad_key (the server refuses, in its words), unreachable (it is sealed or fails),
// bad_frame.
Result<std::string> transit_field(const HttpAnswer& answer, const std::string& field);

// What is wrapped is the server's text, "vault:v1:…". Errors: those above, of exchange() and of the token's file.
Result<Bytes> transit_encrypt(const KeyService& service, BytesView plain);
Result<Bytes> transit_decrypt(const KeyService& service, BytesView wrapped);

}  // namespace hanse::encryption
