// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Mutual TLS: 1.3 between our own processes, and 1.2 too for clients. The engine is TLS without a socket: ciphertext
// in, ciphertext out, so that whoever owns the socket decides how bytes travel. Certificates are verified against the
// authorities and their revocation lists on both sides, and those of nodes must be such as nodes have (serverAuth and
// clientAuth, no authority). Names are not: who a node is, the gateway's handshake proves. No resumption: each session
// shows its certificate anew.
//
// A context never changes. Files that were replaced give a new one, by which open sessions are judged again.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>

#include "base/bytes.hpp"
#include "base/result.hpp"

struct ssl_ctx_st;
struct ssl_st;

namespace hanse::net {

// Whom we speak with. Browsers are asked for no certificate, so their context has no authorities and their sessions
// have no peer(): who they are, a login tells.
enum class TlsPeers : std::uint8_t { nodes, clients, browsers };

class TlsTrust;  // tls_trust.hpp, for the sources of this room

// Where the revocation lists of a bundle of authorities are looked for: crl.pem beside it.
std::string revocation_file(const std::string& ca_file);

// What a context is made of, as a value: a node hands it to its services.
struct PemFile {
  std::string path, text;  // without a path there is no such file
  static void fields(auto& self, auto&& field) { field(1, self.path), field(2, self.text); }
};
struct TlsFiles {
  PemFile authorities, revocation_lists, other_authorities, certificate, key;
  static void fields(auto& self, auto&& field) {
    field(1, self.authorities), field(2, self.revocation_lists), field(3, self.other_authorities);
    field(4, self.certificate), field(5, self.key);
  }
};

class TlsContext {
 public:
  // PEM files; `cert_file` may hold a chain, `ca_file` several authorities, of whose revocation lists any number may
  // stand in revocation_file(), among those of the authorities in `other_ca_file`. Errors name the file: io,
  // bad_encoding and bad_config (no PEM, or PEM of something else), bad_key (encrypted), bad_certificate (the key of
  // another certificate, a list that none of the authorities signed).
  static Result<std::shared_ptr<const TlsContext>> from_files(const std::string& ca_file, const std::string& cert_file,
                                                              const std::string& key_file,
                                                              TlsPeers peers = TlsPeers::nodes,
                                                              const std::string& other_ca_file = {});
  static Result<std::shared_ptr<const TlsContext>> for_browsers(const std::string& cert_file,
                                                                const std::string& key_file);
  static Result<std::shared_ptr<const TlsContext>> from(TlsFiles files, TlsPeers peers);
  ~TlsContext();

  const TlsFiles& files() const { return files_; }
  const Hash& certificate_hash() const { return certificate_hash_; }   // SHA-256 of our certificate's DER
  Result<void> check_own_certificate() const;                          // what a peer with the same CA would say of it
  bool is_own_authority_known() const;  // whether one of ours issued our certificate, whatever else is wrong with it
  ssl_ctx_st* native() const { return context_; }
  const TlsTrust& trust() const { return *trust_; }

 private:
  TlsContext();
  ssl_ctx_st* context_ = nullptr;
  std::unique_ptr<const TlsTrust> trust_;
  Hash certificate_hash_;
  TlsFiles files_;
};

enum class TlsRole : std::uint8_t { dialed = 1, accepted = 2 };   // dialed: we are the TLS client

struct TlsPeer {
  Hash certificate_hash;     // SHA-256 of the DER
  Bytes public_key;          // DER of its SubjectPublicKeyInfo
  std::string subject;       // "CN=node0,O=Agency", for logs

  std::string name() const;  // "node0"
};

// Used by one thread at a time. Once it is broken only out() is of use: it may hold an alert for the peer.
class TlsEngine {
 public:
  // Under TLS 1.3 the key for what we send is renewed after so many records; AES-GCM is good for 2^24.5 (RFC
  // 8446, 5.5).
  static constexpr std::uint64_t kRecordsPerKey = 1u << 22;
  TlsEngine(std::shared_ptr<const TlsContext> context, TlsRole role, std::uint64_t records_per_key = kRecordsPerKey);
  ~TlsEngine();
  TlsEngine(const TlsEngine&) = delete;

  // Ciphertext from the peer. It is borrowed: the engine has read all of it once handshake() answers false or read() 0.
  void feed(BytesView ciphertext);
  // true: established. Errors: bad_certificate (which, and why), refused (revoked), bad_frame (not TLS, or broken).
  Result<bool> handshake();
  // From here on the peer is judged by the authorities and lists of `context`: at once if its certificate is known,
  // whose time does not count then. Errors: bad_certificate, refused (revoked).
  Result<void> judge_by(std::shared_ptr<const TlsContext> context);
  // Plaintext; 0 bytes: more ciphertext is needed. Errors: unreachable (the peer has said all, and may still listen),
  // bad_certificate (the peer refused ours), bad_frame.
  Result<std::size_t> read(std::span<std::uint8_t> plaintext);
  void write(BytesView plaintext);   // appends to out(); nothing after an error or close()
  void close();                      // appends the closing alert
  bool is_broken() const { return broken_; }   // after close(), or an error that is not the peer's end
  bool is_established() const;                 // or was
  Bytes& out() { return out_; }      // ciphertext to send; the caller takes it away

  const Hash& own_certificate() const { return own_certificate_; }  // SHA-256 of the DER of what this side shows

  // Once established.
  TlsPeer peer() const;
  Hash export_key(std::string_view label) const;   // RFC 5705 / RFC 8446 §7.5: equal on both sides, unique to the session

 private:
  friend struct TlsPipe;
  Error error_of(int status);

  std::shared_ptr<const TlsContext> context_;   // second owner: whoever makes the next session
  const Hash own_certificate_;
  ssl_st* ssl_ = nullptr;
  BytesView in_;
  Bytes out_;
  const std::uint64_t records_per_key_;
  std::uint64_t records_ = 0;  // under the present key
  bool broken_ = false;
  std::optional<Error> certificate_problem_;
};

}  // namespace hanse::net
