// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/net/tls.hpp"

#include <openssl/ssl.h>

#include <filesystem>

#include "access/net/tls_trust.hpp"
#include "base/check.hpp"
#include "crypto/pem_file.hpp"

namespace hanse::net {
namespace {

Hash hash_of_certificate(const X509* certificate) {
  Hash hash;
  unsigned int size = Hash::kSize;
  CHECK(X509_digest(certificate, EVP_sha256(), hash.bytes.data(), &size) == 1 && size == Hash::kSize);
  return hash;
}

Error describe(const std::string& reason) {
  if (reason.find("did not return a certificate") != std::string::npos)
    return {Code::bad_certificate, "the peer shows no certificate"};
  if (reason.find("alert") != std::string::npos && (reason.find("certificate") != std::string::npos ||
                                                    reason.find("unknown ca") != std::string::npos))
    return {Code::bad_certificate, fmt::format("the peer refuses our certificate: {}", reason)};
  return {Code::bad_frame, fmt::format("TLS: {}", reason)};
}

// The first is our own; those that follow lead to the authority.
Result<void> use_chain(SSL_CTX* context, const PemFile& file) {
  const auto& [path, pem] = file;
  const auto chain = x509::read_certificates(pem);
  if (!chain) return fail(Code::bad_config, "{}: no certificate in PEM: {}", path, chain.error().text);
  bool used = SSL_CTX_use_certificate(context, chain->front().get()) == 1;
  for (std::size_t i = 1; i < chain->size(); ++i)
    used = used && SSL_CTX_add1_chain_cert(context, (*chain)[i].get()) == 1;
  if (!used) return fail(Code::bad_config, "{}: the certificate cannot be used: {}", path, take_openssl_reason());
  return {};
}

Result<void> use_key(SSL_CTX* context, const PemFile& file, const std::string& cert_file) {
  const auto& [path, pem] = file;
  const x509::Pkey key(PEM_read_bio_PrivateKey(x509::reader(pem).get(), nullptr, x509::no_password, nullptr));
  if (!key) return fail(Code::bad_config, "{}: no private key in PEM: {}", path, take_openssl_reason());
  if (SSL_CTX_use_PrivateKey(context, key.get()) == 1 && SSL_CTX_check_private_key(context) == 1) return {};
  ERR_clear_error();
  return fail(Code::bad_certificate, "{} is not the key of the certificate in {}", path, cert_file);
}

Result<void> read_texts(const TlsFiles& files, const std::vector<PemFile*>& wanted) {
  for (PemFile* file : wanted) {
    auto text = file == &files.key ? read_open_key_file(file->path) : read_pem_file(file->path);
    if (!text) return pass(text);
    file->text = std::move(*text);
  }
  return {};
}

}  // namespace

// Where OpenSSL reads from and writes to: the engine's own memory.
struct TlsPipe {
  static int read(BIO* bio, char* data, int size) {
    auto& in = static_cast<TlsEngine*>(BIO_get_data(bio))->in_;
    BIO_clear_retry_flags(bio);
    if (in.empty()) {
      BIO_set_retry_read(bio);
      return -1;
    }
    const std::size_t count = std::min(in.size(), static_cast<std::size_t>(size));
    std::memcpy(data, in.data(), count);
    in = in.subspan(count);
    return static_cast<int>(count);
  }
  static int write(BIO* bio, const char* data, int size) {
    append(static_cast<TlsEngine*>(BIO_get_data(bio))->out_, as_bytes({data, static_cast<std::size_t>(size)}));
    return size;
  }
  // The one moment when OpenSSL tells which certificate is wrong.
  static int on_verified(int good, X509_STORE_CTX* check) {
    const auto* ssl = static_cast<SSL*>(X509_STORE_CTX_get_ex_data(check, SSL_get_ex_data_X509_STORE_CTX_idx()));
    auto& engine = *static_cast<TlsEngine*>(SSL_get_app_data(ssl));
    if (good && X509_STORE_CTX_get_error_depth(check) > 0) return good;
    const TlsVerdict verdict =
        good ? engine.context_->trust().judge(X509_STORE_CTX_get0_chain(check))
             : TlsVerdict{X509_STORE_CTX_get_error(check), X509_STORE_CTX_get_current_cert(check)};
    if (verdict.good()) return good;
    X509_STORE_CTX_set_error(check, verdict.code);
    engine.certificate_problem_ = verdict.explain();
    return 0;
  }
  static long control(BIO*, int command, long, void*) { return command == BIO_CTRL_FLUSH ? 1 : 0; }
  static BIO* make(TlsEngine* engine) {
    static BIO_METHOD* const method = [] {   // a constant table, made once
      BIO_METHOD* made = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "engine memory");
      CHECK(made && BIO_meth_set_read(made, read) && BIO_meth_set_write(made, write) && BIO_meth_set_ctrl(made, control));
      return made;
    }();
    BIO* bio = BIO_new(method);
    CHECK(bio);
    BIO_set_data(bio, engine);
    BIO_set_init(bio, 1);
    return bio;
  }
};

std::string revocation_file(const std::string& ca_file) {
  return std::filesystem::path(ca_file).replace_filename("crl.pem").string();
}

std::string TlsPeer::name() const {
  const std::size_t begin = subject.find("CN="), end = subject.find(',', begin);
  return begin == subject.npos ? subject : subject.substr(begin + 3, end == subject.npos ? end : end - begin - 3);
}

TlsContext::TlsContext() = default;

Result<std::shared_ptr<const TlsContext>> TlsContext::from_files(const std::string& ca_file,
                                                                 const std::string& cert_file,
                                                                 const std::string& key_file, TlsPeers peers,
                                                                 const std::string& other_ca_file) {
  TlsFiles files{.authorities = {ca_file}, .certificate = {cert_file}, .key = {key_file}};
  std::vector<PemFile*> wanted{&files.authorities, &files.certificate, &files.key};
  std::error_code ignored;
  if (const std::string lists = revocation_file(ca_file);
      std::filesystem::exists(std::filesystem::symlink_status(lists, ignored))) {
    wanted.push_back(&(files.revocation_lists = {lists}));
    if (!other_ca_file.empty() && other_ca_file != ca_file)
      wanted.push_back(&(files.other_authorities = {other_ca_file}));
  }
  const auto read = read_texts(files, wanted);
  return read ? from(std::move(files), peers) : pass(read);
}

Result<std::shared_ptr<const TlsContext>> TlsContext::for_browsers(const std::string& cert_file,
                                                                   const std::string& key_file) {
  TlsFiles files{.certificate = {cert_file}, .key = {key_file}};
  const auto read = read_texts(files, {&files.certificate, &files.key});
  return read ? from(std::move(files), TlsPeers::browsers) : pass(read);
}

Result<std::shared_ptr<const TlsContext>> TlsContext::from(TlsFiles files, TlsPeers peers) {
  ERR_clear_error();
  std::shared_ptr<TlsContext> made(new TlsContext);
  SSL_CTX* context = made->context_ = SSL_CTX_new(TLS_method());
  CHECK(context);
  CHECK(SSL_CTX_set_min_proto_version(context, peers == TlsPeers::nodes ? TLS1_3_VERSION : TLS1_2_VERSION) == 1);
  CHECK(SSL_CTX_set_cipher_list(context, "ECDHE+AESGCM:ECDHE+CHACHA20") == 1);  // of 1.2
  SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET);
  CHECK(SSL_CTX_set_ciphersuites(context, "TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256") == 1);
  // TLS 1.2 needs the curve of our certificate among the groups, and public authorities also certify keys of P-384.
  CHECK(SSL_CTX_set1_groups_list(context, peers == TlsPeers::browsers ? "X25519:P-256:P-384" : "X25519:P-256") == 1);
  if (peers != TlsPeers::browsers)
    SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, TlsPipe::on_verified);
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(context, 0);
  SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS);
  auto trust = TlsTrust::from(files, peers);
  if (!trust) return pass(trust);
  made->trust_ = std::make_unique<const TlsTrust>(std::move(*trust));
  SSL_CTX_set1_cert_store(context, made->trust().store());
  if (const auto used = use_chain(context, files.certificate); !used) return pass(used);
  if (const auto used = use_key(context, files.key, files.certificate.path); !used) return pass(used);
  made->certificate_hash_ = hash_of_certificate(SSL_CTX_get0_certificate(context));
  made->files_ = std::move(files);
  return made;
}

TlsContext::~TlsContext() { SSL_CTX_free(context_); }

Result<void> TlsContext::check_own_certificate() const {
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context_, &chain);
  const TlsVerdict verdict = trust().judge(SSL_CTX_get0_certificate(context_), chain, TlsTrust::Time::counts);
  if (!verdict.good()) return std::unexpected(verdict.explain());
  return {};
}

bool TlsContext::is_own_authority_known() const {
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context_, &chain);
  const int code = trust().judge(SSL_CTX_get0_certificate(context_), chain, TlsTrust::Time::does_not_count).code;
  return code == X509_V_OK || code == X509_V_ERR_CERT_REVOKED || code == X509_V_ERR_INVALID_PURPOSE;
}

TlsEngine::TlsEngine(std::shared_ptr<const TlsContext> context, TlsRole role, std::uint64_t records_per_key)
    : context_(std::move(context)), own_certificate_(context_->certificate_hash()), records_per_key_(records_per_key) {
  ssl_ = SSL_new(context_->native());
  CHECK(ssl_);
  BIO* const pipe = TlsPipe::make(this);
  SSL_set_bio(ssl_, pipe, pipe);
  SSL_set_app_data(ssl_, this);
  if (role == TlsRole::dialed)
    SSL_set_connect_state(ssl_);
  else
    SSL_set_accept_state(ssl_);
}

TlsEngine::~TlsEngine() { SSL_free(ssl_); }

void TlsEngine::feed(BytesView ciphertext) {
  CHECK(in_.empty());
  in_ = ciphertext;
}

Error TlsEngine::error_of(int status) {
  if (SSL_get_error(ssl_, status) == SSL_ERROR_ZERO_RETURN) return {Code::unreachable, "the peer closed the session"};
  broken_ = true;
  const std::string reason = take_openssl_reason();
  if (certificate_problem_) return *certificate_problem_;
  return describe(reason);
}

Result<bool> TlsEngine::handshake() {
  ERR_clear_error();
  const int status = SSL_do_handshake(ssl_);
  if (status == 1) return true;
  if (SSL_get_error(ssl_, status) == SSL_ERROR_WANT_READ) return false;
  return std::unexpected(error_of(status));
}

// The session has its own hold on the context that it began with.
Result<void> TlsEngine::judge_by(std::shared_ptr<const TlsContext> context) {
  if (context == context_) return {};
  context_ = std::move(context);
  const TlsTrust& trust = context_->trust();
  CHECK(SSL_set1_verify_cert_store(ssl_, trust.store()) == 1);
  X509* const peer = SSL_get0_peer_certificate(ssl_);
  if (!peer) return {};
  const TlsVerdict verdict = trust.judge(peer, SSL_get_peer_cert_chain(ssl_), TlsTrust::Time::does_not_count);
  if (!verdict.good()) return std::unexpected(verdict.explain());
  return {};
}

Result<std::size_t> TlsEngine::read(std::span<std::uint8_t> plaintext) {
  if (!is_established()) {
    const auto done = handshake();
    if (!done) return pass(done);
    if (!*done) return std::size_t{0};
  }
  ERR_clear_error();
  std::size_t count = 0;
  const int status = SSL_read_ex(ssl_, plaintext.data(), plaintext.size(), &count);
  if (status == 1) return count;
  if (SSL_get_error(ssl_, status) != SSL_ERROR_WANT_READ) return std::unexpected(error_of(status));
  if (is_established()) return std::size_t{0};
  broken_ = true;   // nothing could be written until the rest of the message came, if ever
  return fail(Code::bad_frame, "TLS: a message after the handshake came in pieces");
}

void TlsEngine::write(BytesView plaintext) {
  if (plaintext.empty() || broken_) return;
  records_ += 1 + plaintext.size() / SSL3_RT_MAX_PLAIN_LENGTH;
  if (records_ > records_per_key_ && SSL_version(ssl_) == TLS1_3_VERSION) {
    CHECK(SSL_key_update(ssl_, SSL_KEY_UPDATE_NOT_REQUESTED) == 1);  // leaves with what is written next
    records_ = 0;
  }
  std::size_t count = 0;
  CHECK(SSL_write_ex(ssl_, plaintext.data(), plaintext.size(), &count) == 1);   // the pipe takes everything
  CHECK(count == plaintext.size());
}

bool TlsEngine::is_established() const { return SSL_is_init_finished(ssl_) == 1; }

void TlsEngine::close() {
  if (!broken_ && SSL_is_init_finished(ssl_)) SSL_shutdown(ssl_);
  broken_ = true;
  ERR_clear_error();
}

TlsPeer TlsEngine::peer() const {
  const X509* certificate = SSL_get0_peer_certificate(ssl_);
  CHECK(certificate);   // a session without one is not established
  TlsPeer peer{hash_of_certificate(certificate), {}, subject_of(certificate)};
  unsigned char* key = nullptr;
  const int size = i2d_X509_PUBKEY(X509_get_X509_PUBKEY(certificate), &key);
  CHECK(size > 0);
  peer.public_key.assign(key, key + size);
  OPENSSL_free(key);
  return peer;
}

Hash TlsEngine::export_key(std::string_view label) const {
  Hash key;
  CHECK(SSL_export_keying_material(ssl_, key.bytes.data(), key.kSize, label.data(), label.size(), nullptr, 0, 0) == 1);
  return key;
}

}  // namespace hanse::net
