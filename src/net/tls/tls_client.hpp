// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a client requires of the one server that it dials (TlsContext::for_client).
#pragma once

#include "net/tls/tls.hpp"

namespace hanse::net {

// Texts that are appended to errors. Each names the setting that fixes the error.
struct TlsClientHints {
  std::string untrusted_ca, wrong_name, certificate_rejected;
};

struct TlsClientOptions {
  // Without `authorities`, the system's CAs are trusted. Without `certificate`, none is presented, and only standard
  // TLS is available.
  TlsFiles files;
  // The DNS name or IP address that the server's certificate must contain. A DNS name is also sent as SNI. It may be
  // empty only with `requires_node_certificate`.
  std::string server_name;
  // Requires a node's certificate, so that another client of the same CA cannot pose as the server. It needs
  // `authorities`.
  bool requires_node_certificate = false;
  TlsClientHints hints = {};
};

}  // namespace hanse::net
