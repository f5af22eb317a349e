// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The interface between TlsEngine and a TLS library: OpenSSL for TLS (tls_openssl.cpp), Tongsuo for the two standard
// SM2 protocols (tls_tongsuo.cpp), and parts of both for that of FISCO BCOS 2.x (fisco2_session.cpp).
// Only this module's sources include it.
#pragma once

#include "net/tls/tls_credentials.hpp"
#include "net/tls/tls_trust.hpp"

namespace hanse::net {

// Reads from the engine's pipe and writes to it, and notes there what is wrong with a certificate.
class TlsSession {
 public:
  enum class Status : std::uint8_t { done, wants_more, closed, failed };

  virtual ~TlsSession() = default;
  virtual Status handshake() = 0;
  virtual Status read(std::span<std::uint8_t> plaintext, std::size_t& count) = 0;
  // Returns the SSL_R_ code of the last failure, or 0. Both libraries use OpenSSL's numbers. take_reason() clears it.
  virtual int reason_code() const = 0;
  virtual std::string take_reason() = 0;        // Describes the last failure.
  virtual bool write(BytesView plaintext) = 0;  // Returns false if the session has failed.
  virtual bool renew_key() = 0;                 // Returns false if the protocol has no key update.
  virtual void close() = 0;
  virtual bool is_established() const = 0;
  // Verifies the peer against the pipe's new trust store, ignoring validity periods.
  virtual TlsVerifyResult reverify_peer() = 0;
  virtual const X509* peer_certificate() const = 0;
  virtual std::string suite() const = 0;
  virtual bool uses_secp256k1() const { return false; }
  virtual Hash export_key(std::string_view label) const = 0;
};

// One protocol with our certificates for it. It outlives its sessions.
class TlsMethod {
 public:
  virtual ~TlsMethod() = default;
  virtual std::unique_ptr<TlsSession> begin(TlsRole role, TlsPipe& pipe) const = 0;
  virtual ssl_ctx_st* native() const { return nullptr; }
};

// Errors: bad_config, with the library's reason.
Result<std::unique_ptr<TlsMethod>> openssl_method(const TlsCredentials& own, const TlsTrust& trust);
Result<std::unique_ptr<TlsMethod>> tongsuo_method(const TlsCredentials& own, const TlsTrust& trust,
                                                  TlsProtocol protocol, const std::string& tlcp_suites);
std::unique_ptr<TlsMethod> fisco2_sm_method(const TlsCredentials& own);  // `own` outlives it.

}  // namespace hanse::net
