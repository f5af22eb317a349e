// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One blocking HTTP request or SMTP delivery to an outside service, with libcurl. Each transfer has its own connection,
// so no request is ever sent twice, and redirects are not followed. It needs no event loop, raises no signal and is
// thread-safe. Pipelined calls to nodes and etcd use net::HttpClient, because libcurl cannot pipeline.
// The first transfer loads libcurl, so that other commands do not pay for it and its many dependencies.
#pragma once

#include <chrono>
#include <expected>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse {

struct MailEnvelope {
  std::string from;
  std::vector<std::string> recipients;  // The delivery succeeds if the server accepts at least one.
  bool requires_tls = true;             // If false, STARTTLS is used when offered, with any certificate.
};

struct TransferRequest {
  std::string url;                   // http or https; with `mail`, smtp or smtps
  std::vector<std::string> headers;  // "Name: value"; the caller keeps line breaks out
  std::string body;
  std::optional<MailEnvelope> mail;
  std::string login;                   // NAME:PASSWORD, or empty
  std::string ca_file;                 // Replaces the system's CA bundle. The system's CA directory is still trusted.
  std::string ca_pem;                  // If set, these are the only trusted CAs. An intermediate CA is enough.
  std::string resolve;                 // "HOST:PORT:ADDRESS,ADDRESS" replaces the DNS lookup of that host.
  bool uses_curl_environment = false;  // Honours https_proxy and the other proxy variables, and CURL_CA_BUNDLE.
  bool fails_on_http_error = false;    // Makes a status of 400 or more an error.
  std::chrono::seconds timeout{10};    // for the whole transfer
  std::size_t response_bytes_max = 1u << 20;
  bool is_get = false;  // Sends a GET without a body instead of a POST.
};

struct TransferResponse {
  int status = 0;
  std::string body;
  bool is_truncated = false;  // The body exceeded response_bytes_max, and the rest was not read.
};

struct TransferError {
  // unreachable, timeout, bad_certificate, bad_frame or not_supported (no libcurl). The text does not name the server.
  Error error;
  std::string diagnostic;  // libcurl's number and message, in the form that the curl command prints
  long x509_error = 0;     // OpenSSL's X509_V_ERR code if the certificate chain was rejected
};

// Sends the request and waits for the response. A stop request ends it with `timeout`.
std::expected<TransferResponse, TransferError> transfer(const TransferRequest& request,
                                                        const std::stop_token& stop = {});

// Returns the file with the system's CAs in the Linux distribution that is installed at `root`.
std::optional<std::string> find_ca_bundle(const std::string& root);

}  // namespace hanse
