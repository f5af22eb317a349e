// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// TLS 1.2 and 1.3 by the system's OpenSSL.
#include <openssl/ssl.h>

#include "base/check.hpp"
#include "net/tls/tls_session.hpp"

namespace hanse::net {
namespace {

int read_pipe(BIO* bio, char* data, int size) {
  const std::size_t count = static_cast<TlsPipe*>(BIO_get_data(bio))
                                ->take({reinterpret_cast<std::uint8_t*>(data), static_cast<std::size_t>(size)});
  BIO_clear_retry_flags(bio);
  if (count > 0) return static_cast<int>(count);
  BIO_set_retry_read(bio);
  return -1;
}

int write_pipe(BIO* bio, const char* data, int size) {
  append(static_cast<TlsPipe*>(BIO_get_data(bio))->out, as_bytes({data, static_cast<std::size_t>(size)}));
  return size;
}

long control_pipe(BIO*, int command, long, void*) { return command == BIO_CTRL_FLUSH ? 1 : 0; }

BIO* bio_of(TlsPipe& pipe) {
  static BIO_METHOD* const method = [] {  // a constant table, made once
    BIO_METHOD* made = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "engine memory");
    CHECK(made && BIO_meth_set_read(made, read_pipe) && BIO_meth_set_write(made, write_pipe) &&
          BIO_meth_set_ctrl(made, control_pipe));
    return made;
  }();
  BIO* bio = BIO_new(method);
  CHECK(bio);
  BIO_set_data(bio, &pipe);
  BIO_set_init(bio, 1);
  return bio;
}

// Only this callback can see which certificate failed verification.
int on_verified(int good, X509_STORE_CTX* check) {
  const auto* ssl = static_cast<SSL*>(X509_STORE_CTX_get_ex_data(check, SSL_get_ex_data_X509_STORE_CTX_idx()));
  auto& pipe = *static_cast<TlsPipe*>(SSL_get_app_data(ssl));
  if (good && X509_STORE_CTX_get_error_depth(check) > 0) return good;
  const TlsVerifyResult verdict =
      good ? pipe.trust->verify_peer(X509_STORE_CTX_get0_chain(check))
           : TlsVerifyResult{X509_STORE_CTX_get_error(check), X509_STORE_CTX_get_current_cert(check)};
  if (verdict.good()) return good;
  X509_STORE_CTX_set_error(check, verdict.code);
  pipe.certificate_problem = pipe.trust->explain(verdict);
  return 0;
}

bool is_secp256k1(const EVP_PKEY* key) {
  std::array<char, 32> curve{};
  const bool has_curve = key != nullptr && EVP_PKEY_get_group_name(key, curve.data(), curve.size(), nullptr) == 1;
  ERR_clear_error();
  return has_curve && std::string_view(curve.data()) == SN_secp256k1;
}

// The TLS library of the FISCO BCOS 2.x Java SDK offers the group number of X25519 first, but cannot read such a key.
// It predates TLS 1.3, so clients that do not list their versions get only the NIST curves. Other 2.x clients have only
// secp256k1, and some have a certificate on that curve. Our preference keeps it from clients that have a choice.
int on_client_hello(SSL* ssl, int*, void*) {
  const unsigned char* versions = nullptr;
  std::size_t size = 0;
  const bool lists_versions = SSL_client_hello_get0_ext(ssl, TLSEXT_TYPE_supported_versions, &versions, &size) == 1;
  std::string groups = lists_versions ? "X25519:P-256:P-384" : "P-256:P-384";
  if (static_cast<TlsPipe*>(SSL_get_app_data(ssl))->allows_fisco2) {
    groups += ":secp256k1";
    SSL_set_options(ssl, SSL_OP_CIPHER_SERVER_PREFERENCE);
  }
  CHECK(SSL_ctrl(ssl, SSL_CTRL_SET_GROUPS_LIST, 0, groups.data()) == 1);
  return SSL_CLIENT_HELLO_SUCCESS;
}

class OpensslSession final : public TlsSession {
 public:
  OpensslSession(SSL_CTX* context, TlsRole role, TlsPipe& pipe) : ssl_(SSL_new(context)), pipe_(pipe) {
    CHECK(ssl_);
    BIO* const bio = bio_of(pipe);
    SSL_set_bio(ssl_.get(), bio, bio);
    SSL_set_app_data(ssl_.get(), &pipe);
    CHECK(SSL_set1_verify_cert_store(ssl_.get(), pipe.trust->store()) == 1);
    if (role == TlsRole::dialed) SSL_set_connect_state(ssl_.get());
    else SSL_set_accept_state(ssl_.get());
    // OpenSSL rejects a name that is too long, and no certificate would match such a name.
    if (std::string name = pipe.trust->indicated_name(); !name.empty())
      SSL_ctrl(ssl_.get(), SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, name.data());
  }

  Status handshake() override {
    ERR_clear_error();
    return status_of(SSL_do_handshake(ssl_.get()));
  }
  Status read(std::span<std::uint8_t> plaintext, std::size_t& count) override {
    if (pipe_.in.empty() && SSL_has_pending(ssl_.get()) == 0 && SSL_get_shutdown(ssl_.get()) == 0 && is_established())
      return Status::wants_more;  // every message ends with such a call
    if (ERR_peek_error() != 0) ERR_clear_error();
    return status_of(SSL_read_ex(ssl_.get(), plaintext.data(), plaintext.size(), &count));
  }
  int reason_code() const override {
    const unsigned long error = ERR_peek_last_error();
    return ERR_GET_LIB(error) == ERR_LIB_SSL ? ERR_GET_REASON(error) : 0;
  }
  std::string take_reason() override { return take_openssl_reason(); }
  bool write(BytesView plaintext) override {
    std::size_t count = 0;
    return SSL_write_ex(ssl_.get(), plaintext.data(), plaintext.size(), &count) == 1 && count == plaintext.size();
  }
  bool renew_key() override {
    if (SSL_version(ssl_.get()) != TLS1_3_VERSION) return false;
    CHECK(SSL_key_update(ssl_.get(), SSL_KEY_UPDATE_NOT_REQUESTED) == 1);
    return true;
  }
  void close() override {
    SSL_shutdown(ssl_.get());
    ERR_clear_error();
  }
  bool is_established() const override { return SSL_is_init_finished(ssl_.get()) == 1; }
  TlsVerifyResult reverify_peer() override {
    CHECK(SSL_set1_verify_cert_store(ssl_.get(), pipe_.trust->store()) == 1);
    X509* const peer = SSL_get0_peer_certificate(ssl_.get());
    if (!peer) return {};
    return pipe_.trust->verify_peer(peer, SSL_get_peer_cert_chain(ssl_.get()), TlsTrust::Time::does_not_count);
  }
  const X509* peer_certificate() const override { return SSL_get0_peer_certificate(ssl_.get()); }
  std::string suite() const override { return SSL_CIPHER_standard_name(SSL_get_current_cipher(ssl_.get())); }
  bool uses_secp256k1() const override {
    if (!pipe_.allows_fisco2 || SSL_version(ssl_.get()) == TLS1_3_VERSION) return false;
    return SSL_get_negotiated_group(ssl_.get()) == NID_secp256k1 ||
           (peer_certificate() != nullptr && is_secp256k1(X509_get0_pubkey(peer_certificate())));
  }
  Hash export_key(std::string_view label) const override {
    Hash key;
    CHECK(SSL_export_keying_material(ssl_.get(), key.bytes.data(), Hash::kSize, label.data(), label.size(), nullptr, 0,
                                     0) == 1);
    return key;
  }

 private:
  Status status_of(int result) const {
    if (result == 1) return Status::done;
    const int error = SSL_get_error(ssl_.get(), result);
    if (error == SSL_ERROR_WANT_READ) return Status::wants_more;
    return error == SSL_ERROR_ZERO_RETURN ? Status::closed : Status::failed;
  }

  OpensslHandle<SSL, SSL_free> ssl_;
  TlsPipe& pipe_;
};

struct OpensslMethod final : TlsMethod {
  std::unique_ptr<TlsSession> begin(TlsRole role, TlsPipe& pipe) const override {
    return std::make_unique<OpensslSession>(context.get(), role, pipe);
  }
  ssl_ctx_st* native() const override { return context.get(); }

  OpensslHandle<SSL_CTX, SSL_CTX_free> context{SSL_CTX_new(TLS_method())};
};

}  // namespace

Result<std::unique_ptr<TlsMethod>> openssl_method(const TlsCredentials& own, const TlsTrust& trust) {
  auto method = std::make_unique<OpensslMethod>();
  SSL_CTX* const context = method->context.get();
  const TlsPeers peers = trust.peers();
  CHECK(context);
  CHECK(SSL_CTX_set_min_proto_version(context, peers == TlsPeers::nodes ? TLS1_3_VERSION : TLS1_2_VERSION) == 1);
  CHECK(SSL_CTX_set_cipher_list(context, "ECDHE+AESGCM:ECDHE+CHACHA20") == 1);  // of 1.2
  SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET);
  CHECK(SSL_CTX_set_ciphersuites(context,
                                 "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256") == 1);
  // TLS 1.2 needs the curve of our certificate among the groups, and public authorities also certify keys of P-384.
  CHECK(SSL_CTX_set1_groups_list(context, peers != TlsPeers::nodes ? "X25519:P-256:P-384" : "X25519:P-256") == 1);
  if (peers == TlsPeers::clients) SSL_CTX_set_client_hello_cb(context, on_client_hello, nullptr);
  if (peers != TlsPeers::browsers)
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, on_verified);
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(context, 0);
  if (peers != TlsPeers::nodes)
    SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);  // clients are many, and often idle
  SSL_CTX_set1_cert_store(context, trust.store());
  if (!own.standard.certificate) return method;  // A client needs none.
  bool used = SSL_CTX_use_certificate(context, own.standard.certificate.get()) == 1 &&
              SSL_CTX_use_PrivateKey(context, own.standard.key.get()) == 1;
  for (const x509::X509Handle& one : own.standard_chain)
    used = used && SSL_CTX_add1_chain_cert(context, one.get()) == 1;
  if (!used) return fail(Code::bad_config, "{}", take_openssl_reason());
  return method;
}

}  // namespace hanse::net
