// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keys wrapped by the transit engine of HashiCorp Vault or OpenBao: POST <mount>/encrypt/<name> and
// <mount>/decrypt/<name> of its HTTP API. The wrapping key never leaves the server.
#pragma once

#include "keys/encryption/key_service.hpp"
#include "os/transfer.hpp"

namespace hanse::encryption {

struct TransitUrl {
  bool has_tls = true;
  std::string host;  // in lower case, without brackets
  std::uint16_t port = 0;
  std::string mount;  // "/v1/transit", perhaps with a namespace
  std::string name;
};

// Parses "https://HOST[:PORT]/v1/transit/keys/NAME". http:// is accepted only for loopback. Errors: bad_config.
Result<TransitUrl> parse_transit_url(std::string_view text);

// Returns data.<field>. Errors: bad_key (a 4xx status), unreachable (the server is sealed or failing), bad_frame.
Result<std::string> transit_field(const TransferResponse& response, const std::string& field);

// The wrapped form is the server's text, "vault:v1:…". No proxy is used. Errors: those above, those of transfer(), and
// those of reading the token and CA files.
Result<Bytes> transit_encrypt(const KeyService& service, BytesView plain);
Result<Bytes> transit_decrypt(const KeyService& service, BytesView wrapped);

}  // namespace hanse::encryption
