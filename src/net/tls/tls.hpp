// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Mutual TLS: 1.3 between our own processes, and 1.2 too for clients. The engine is TLS without a socket: ciphertext
// in, ciphertext out, so that whoever owns the socket decides how bytes travel. Certificates are verified against the
// authorities and their revocation lists on both sides, and those of nodes must be such as nodes have (serverAuth and
// clientAuth, no authority). Names are not: who a node is, the gateway's handshake proves. No resumption: each session
// shows its certificate anew.
//
// With SM2 certificates the same holds of TLCP and of RFC 8998, which a listener tells from TLS by the first record.
//
// A context never changes. Files that were replaced give a new one, by which open sessions are judged again.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>

#include "base/bytes.hpp"
#include "base/result.hpp"
#include "net/tls/tls_protocol.hpp"

struct ssl_ctx_st;

namespace hanse::net {

// Whom we speak with. Browsers are asked for no certificate, so their context has no authorities and their sessions
// have no peer(): who they are, a login tells.
enum class TlsPeers : std::uint8_t { nodes, clients, browsers };

// For the sources of this module.
class TlsTrust;
class TlsMethod;
class TlsSession;
struct TlsCredentials;
struct TlsClientOptions;  // tls_client.hpp

// Where the revocation lists of a bundle of authorities are looked for: crl.pem beside it.
std::string revocation_file(const std::string& ca_file);

// What a context is made of, as a value: a node hands it to its services.
struct PemFile {
  std::string path, text;  // without a path there is no such file
  static void fields(auto& self, auto&& field) { field(1, self.path), field(2, self.text); }
};
struct TlsFiles {
  PemFile authorities, revocation_lists, other_authorities, certificate, key;
  // What is spoken (protocol_named), as far as there are certificates for it; we dial with the first. None: all.
  std::optional<std::vector<std::string>> protocols;
  // The common names of CAs that were trusted once. Their certificates are rejected as revoked, not as unknown.
  std::vector<std::string> distrusted = {};
  static void fields(auto& self, auto&& field) {
    field(1, self.authorities), field(2, self.revocation_lists), field(3, self.other_authorities);
    field(4, self.certificate), field(5, self.key), field(6, self.protocols), field(7, self.distrusted);
  }
};

class TlsContext {
 public:
  // PEM files; `cert_file` may hold a chain and SM2 certificates, `ca_file` several authorities, of whose revocation
  // lists any number may stand in revocation_file(), among those of the authorities in `other_ca_file`. Errors name the
  // file: io, bad_encoding and bad_config (no PEM, or PEM of something else), bad_key (encrypted), bad_certificate (the
  // key of another certificate, a list that none of the authorities signed).
  static Result<std::shared_ptr<const TlsContext>> from_files(const std::string& ca_file, const std::string& cert_file,
                                                              const std::string& key_file,
                                                              TlsPeers peers = TlsPeers::nodes,
                                                              const std::string& other_ca_file = {},
                                                              const std::vector<std::string>& protocols = {});
  static Result<std::shared_ptr<const TlsContext>> for_browsers(const std::string& cert_file,
                                                                const std::string& key_file);
  // Creates a context that dials one server and verifies its host name. Errors: as from_files.
  static Result<std::shared_ptr<const TlsContext>> for_client(const TlsClientOptions& options);
  static Result<std::shared_ptr<const TlsContext>> from(TlsFiles files, TlsPeers peers);
  ~TlsContext();

  const TlsFiles& files() const { return files_; }
  // SHA-256 of the DER of our certificates, by protocol; the first is the one that we dial with.
  std::vector<Hash> certificate_hashes() const;
  const Hash& certificate_hash() const { return offers_.front().certificate_hash; }
  Result<void> check_own_certificate() const;  // what a peer with the same CA would say of them
  bool is_own_authority_known() const;         // whether ours issued our certificates, whatever else is wrong with them
  ssl_ctx_st* native() const;                  // of TLS; null: it is not spoken

 private:
  friend class TlsEngine;
  struct Offer {
    TlsProtocol protocol;
    Hash certificate_hash;
    std::unique_ptr<TlsMethod> method;
  };

  TlsContext();
  Result<void> offer(TlsProtocol protocol, const std::string& tlcp_suites);
  Result<void> offer_all(TlsFiles files);  // Loads our certificates, and offers every protocol that they allow.
  const Offer* find(TlsProtocol protocol) const;

  std::unique_ptr<const TlsTrust> trust_;
  std::unique_ptr<const TlsCredentials> own_;
  std::vector<Offer> offers_;
  std::optional<Offer> fisco2_sm_;
  TlsFiles files_;
};

enum class TlsRole : std::uint8_t { dialed = 1, accepted = 2 };   // dialed: we are the TLS client

struct TlsPeer {
  Hash certificate_hash;     // SHA-256 of the DER
  Bytes public_key;          // DER of its SubjectPublicKeyInfo
  std::string subject;       // "CN=node0,O=Agency", for logs
  std::string issuer = {};   // common name
  std::string serial = {};   // hex
  // True if a CA of our own CA file signed it directly. Otherwise any trusted CA could have made up `issuer`.
  bool is_issuer_listed = false;
  bool is_for_server = false;  // Its extended key usage includes serverAuth, as that of a node does.

  std::string name() const;  // "node0"
};

// Between an engine and the library that speaks its protocol.
struct TlsPipe {
  BytesView in;
  Bytes out;
  const TlsTrust* trust = nullptr;
  std::optional<Error> certificate_problem;
  bool allows_fisco2 = false;

  std::size_t take(std::span<std::uint8_t> into);  // from `in`
};

// Used by one thread at a time. Once it is broken only out() is of use: it may hold an alert for the peer.
class TlsEngine {
 public:
  // Under TLS 1.3 the key for what we send is renewed after so many records; AES-GCM is good for 2^24.5 (RFC
  // 8446, 5.5). TLCP cannot renew it, so its session is closed when it has sent as much as so many full records hold.
  static constexpr std::uint64_t kRecordsPerKey = 1u << 22;
  TlsEngine(std::shared_ptr<const TlsContext> context, TlsRole role, std::uint64_t records_per_key = kRecordsPerKey);
  ~TlsEngine();
  TlsEngine(const TlsEngine&) = delete;

  // Also accepts what only clients of FISCO BCOS 2.x need: their SM TLS, and the curve secp256k1. Call it before
  // feed().
  void allow_fisco2() { pipe_.allows_fisco2 = true; }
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
  Bytes& out() { return pipe_.out; }           // ciphertext to send; the caller takes it away

  // Once established.
  const Hash& own_certificate() const { return offer_->certificate_hash; }  // of what this side shows
  TlsProtocol protocol() const { return offer_->protocol; }
  std::string suite() const;  // as its standard names it
  bool uses_fisco2() const;   // Returns true if the session depends on allow_fisco2().
  TlsPeer peer() const;
  Hash export_key(std::string_view label) const;   // RFC 5705 / RFC 8446 §7.5: equal on both sides, unique to the session

 private:
  Result<void> begin_by_hello();
  Error failure(bool is_closed);

  // Second owners: whoever makes the next session. The first has made this one, the second judges its peer.
  const std::shared_ptr<const TlsContext> origin_;
  std::shared_ptr<const TlsContext> judge_;
  TlsPipe pipe_;
  Bytes hello_;                               // a client's first bytes, where they came in pieces
  const TlsContext::Offer* offer_ = nullptr;  // null, and no session, until they have told the protocol
  std::unique_ptr<TlsSession> session_;
  const std::uint64_t records_per_key_;
  std::uint64_t records_ = 0, bytes_ = 0;  // under the present key
  bool broken_ = false;
};

}  // namespace hanse::net
