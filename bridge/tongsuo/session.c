// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/ssl.h>
#include <stdlib.h>
#include <string.h>

#include "hanse_sm.h"

enum { kCertificateCountMax = 16, kKeyBytes = 32 };

struct hanse_sm_context {
  SSL_CTX* context;
  BIO_METHOD* pipe;
  int is_tlcp;
};

struct hanse_sm_session {
  SSL* ssl;
  const struct hanse_sm_host* host;
  int is_tlcp;
  int check_count;
  X509* judged;  // the first of the certificates that the host let in
};

static int pipe_read(BIO* pipe, char* data, int size) {
  const struct hanse_sm_host* host = BIO_get_data(pipe);
  const size_t count = host->read(host->self, (uint8_t*)data, (size_t)size);
  BIO_clear_retry_flags(pipe);
  if (count > 0) return (int)count;
  BIO_set_retry_read(pipe);
  return -1;
}

static int pipe_write(BIO* pipe, const char* data, int size) {
  const struct hanse_sm_host* host = BIO_get_data(pipe);
  host->write(host->self, (const uint8_t*)data, (size_t)size);
  return size;
}

static long pipe_control(BIO* pipe, int command, long number, void* pointer) {
  (void)pipe, (void)number, (void)pointer;
  return command == BIO_CTRL_FLUSH;
}

static int ask_host(const struct hanse_sm_host* host, const STACK_OF(X509) * shown) {
  const int count = sk_X509_num(shown);
  if (count > kCertificateCountMax) return X509_V_ERR_CERT_CHAIN_TOO_LONG;
  unsigned char* encoded[kCertificateCountMax] = {0};
  struct hanse_sm_bytes certificates[kCertificateCountMax];
  int code = count > 0 ? X509_V_OK : X509_V_ERR_UNSPECIFIED;
  for (int i = 0; i < count && code == X509_V_OK; ++i) {
    const int size = i2d_X509(sk_X509_value(shown, i), &encoded[i]);
    if (size <= 0) code = X509_V_ERR_UNSPECIFIED;
    certificates[i] = (struct hanse_sm_bytes){encoded[i], (size_t)size};
  }
  if (code == X509_V_OK) code = host->judge(host->self, certificates, (size_t)count);
  for (int i = 0; i < count; ++i) OPENSSL_free(encoded[i]);
  return code;
}

// Under TLCP Tongsuo checks twice, and the first time it has moved the first certificate to the end. That the host
// has seen the peer's is confirmed once the handshake is over.
static int check_certificates(X509_STORE_CTX* check, void* unused) {
  (void)unused;
  const SSL* ssl = X509_STORE_CTX_get_ex_data(check, SSL_get_ex_data_X509_STORE_CTX_idx());
  struct hanse_sm_session* session = SSL_get_app_data(ssl);
  if (session->is_tlcp && session->check_count++ == 0) return 1;
  const STACK_OF(X509)* shown = X509_STORE_CTX_get0_untrusted(check);
  const int code = ask_host(session->host, shown);
  X509_STORE_CTX_set_error(check, code);
  session->judged = code == X509_V_OK ? sk_X509_value(shown, 0) : NULL;
  return code == X509_V_OK;
}

static X509* certificate_of(struct hanse_sm_bytes der) { return d2i_X509(NULL, &der.data, (long)der.size); }

static int use(SSL_CTX* context, struct hanse_sm_bytes certificate_der, int (*use_certificate)(SSL_CTX*, X509*),
               struct hanse_sm_bytes key_der, int (*use_key)(SSL_CTX*, EVP_PKEY*)) {
  X509* certificate = certificate_of(certificate_der);
  EVP_PKEY* key = d2i_AutoPrivateKey(NULL, &key_der.data, (long)key_der.size);
  const int good = certificate && key && use_certificate(context, certificate) == 1 && use_key(context, key) == 1;
  X509_free(certificate);
  EVP_PKEY_free(key);
  return good;
}

// The usage of certificates is the host's to check: some clients send the one for encryption behind their authority's.
static int speak_tlcp(SSL_CTX* context, const struct hanse_sm_settings* settings) {
  SSL_CTX_enable_ntls(context);
  SSL_CTX_enable_force_ntls(context);
  SSL_CTX_set_ntls_cert_key_usage_check(context, 0);
  // Tongsuo takes TLCP's low version for that of SSL 3 and would send empty records, which overflow its own buffer.
  // They protect implicit IVs; those of TLCP are explicit.
  SSL_CTX_set_options(context, SSL_OP_DONT_INSERT_EMPTY_FRAGMENTS);
  return SSL_CTX_set_ciphersuites(context, "") == 1 && SSL_CTX_set_cipher_list(context, settings->suites) == 1 &&
         use(context, settings->signing_certificate, SSL_CTX_use_sign_certificate, settings->signing_key,
             SSL_CTX_use_sign_PrivateKey) &&
         use(context, settings->encryption_certificate, SSL_CTX_use_enc_certificate, settings->encryption_key,
             SSL_CTX_use_enc_PrivateKey);
}

static int speak_tls(SSL_CTX* context, const struct hanse_sm_settings* settings) {
  SSL_CTX_enable_sm_tls13_strict(context);
  return SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION) == 1 &&
         SSL_CTX_set_ciphersuites(context, settings->suites) == 1 && SSL_CTX_set1_groups_list(context, "SM2") == 1 &&
         SSL_CTX_set1_sigalgs_list(context, "sm2sig_sm3") == 1 && SSL_CTX_set_num_tickets(context, 0) == 1 &&
         use(context, settings->signing_certificate, SSL_CTX_use_certificate, settings->signing_key,
             SSL_CTX_use_PrivateKey);
}

static int configure(struct hanse_sm_context* made, const struct hanse_sm_settings* settings) {
  SSL_CTX* context = made->context = SSL_CTX_new(settings->is_tlcp ? NTLS_method() : TLS_method());
  made->is_tlcp = settings->is_tlcp;
  made->pipe = BIO_meth_new(BIO_TYPE_SOURCE_SINK, "host");
  if (!context || !made->pipe || !BIO_meth_set_read(made->pipe, pipe_read) ||
      !BIO_meth_set_write(made->pipe, pipe_write) || !BIO_meth_set_ctrl(made->pipe, pipe_control))
    return 0;
  SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_TICKET | SSL_OP_CIPHER_SERVER_PREFERENCE);
  SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
  SSL_CTX_set_mode(context, SSL_MODE_RELEASE_BUFFERS | SSL_MODE_NO_AUTO_CHAIN);
  SSL_CTX_set_cert_verify_callback(context, check_certificates, NULL);
  if (settings->asks_for_certificate) SSL_CTX_set_verify(context, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, NULL);
  for (size_t i = 0; i < settings->chain_count; ++i) {
    X509* certificate = certificate_of(settings->chain[i]);
    if (certificate && SSL_CTX_add_extra_chain_cert(context, certificate) == 1) continue;
    X509_free(certificate);
    return 0;
  }
  return settings->is_tlcp ? speak_tlcp(context, settings) : speak_tls(context, settings);
}

struct hanse_sm_context* hanse_sm_context_new(const struct hanse_sm_settings* settings) {
  ERR_clear_error();
  struct hanse_sm_context* made = calloc(1, sizeof *made);
  if (made && configure(made, settings)) return made;
  hanse_sm_context_free(made);
  return NULL;
}

void hanse_sm_context_free(struct hanse_sm_context* context) {
  if (!context) return;
  SSL_CTX_free(context->context);
  BIO_meth_free(context->pipe);
  free(context);
}

struct hanse_sm_session* hanse_sm_session_new(struct hanse_sm_context* context, const struct hanse_sm_host* host,
                                              int is_server) {
  struct hanse_sm_session* session = calloc(1, sizeof *session);
  SSL* ssl = SSL_new(context->context);
  BIO* pipe = BIO_new(context->pipe);
  if (!session || !ssl || !pipe) {
    free(session), SSL_free(ssl), BIO_free(pipe);
    return NULL;
  }
  *session = (struct hanse_sm_session){.ssl = ssl, .host = host, .is_tlcp = context->is_tlcp};
  BIO_set_data(pipe, (void*)host);
  BIO_set_init(pipe, 1);
  SSL_set_bio(ssl, pipe, pipe);
  SSL_set_app_data(ssl, session);
  if (is_server) SSL_set_accept_state(ssl);
  else SSL_set_connect_state(ssl);
  return session;
}

void hanse_sm_session_free(struct hanse_sm_session* session) {
  SSL_free(session->ssl);
  free(session);
}

static enum hanse_sm_status status_of(const struct hanse_sm_session* session, int result) {
  if (result == 1) return HANSE_SM_DONE;
  const int error = SSL_get_error(session->ssl, result);
  if (error == SSL_ERROR_WANT_READ) return HANSE_SM_WANTS_MORE;
  return error == SSL_ERROR_ZERO_RETURN ? HANSE_SM_CLOSED : HANSE_SM_FAILED;
}

static int is_peer_judged(const struct hanse_sm_session* session) {
  if (SSL_get_verify_mode(session->ssl) == SSL_VERIFY_NONE) return 1;
  return session->judged && session->judged == SSL_get0_peer_certificate(session->ssl);
}

enum hanse_sm_status hanse_sm_handshake(struct hanse_sm_session* session) {
  ERR_clear_error();
  const enum hanse_sm_status status = status_of(session, SSL_do_handshake(session->ssl));
  if (status != HANSE_SM_DONE || is_peer_judged(session)) return status;
  ERR_raise(ERR_LIB_SSL, SSL_R_CERTIFICATE_VERIFY_FAILED);
  return HANSE_SM_FAILED;
}

enum hanse_sm_status hanse_sm_read(struct hanse_sm_session* session, uint8_t* data, size_t size, size_t* count) {
  ERR_clear_error();
  return status_of(session, SSL_read_ex(session->ssl, data, size, count));
}

int hanse_sm_write(struct hanse_sm_session* session, const uint8_t* data, size_t size) {
  size_t count = 0;
  return SSL_write_ex(session->ssl, data, size, &count) == 1 && count == size;
}

int hanse_sm_renew_key(struct hanse_sm_session* session) {
  return !session->is_tlcp && SSL_key_update(session->ssl, SSL_KEY_UPDATE_NOT_REQUESTED) == 1;
}

void hanse_sm_close(struct hanse_sm_session* session) {
  SSL_shutdown(session->ssl);
  ERR_clear_error();
}

int hanse_sm_is_established(const struct hanse_sm_session* session) {
  return SSL_is_init_finished(session->ssl) == 1 && is_peer_judged(session);
}

uint16_t hanse_sm_suite(const struct hanse_sm_session* session) {
  const SSL_CIPHER* suite = SSL_get_pending_cipher(session->ssl);
  if (!suite) suite = SSL_get_current_cipher(session->ssl);
  return suite ? SSL_CIPHER_get_protocol_id(suite) : 0;
}

// TLCP has no exporter. The two Finished messages stand for the whole handshake (docs/internals/wire/peers.md §6).
static int export_tlcp_key(SSL* ssl, struct hanse_sm_bytes label, uint8_t* key) {
  enum { kFinishedBytes = 12, kLabelBytesMax = 100 };
  uint8_t secret[SSL_MAX_MASTER_KEY_LENGTH], text[2 * kFinishedBytes + kLabelBytesMax];
  const size_t own_at = SSL_is_server(ssl) ? kFinishedBytes : 0;
  if (label.size > kLabelBytesMax || SSL_get_finished(ssl, text + own_at, kFinishedBytes) != kFinishedBytes ||
      SSL_get_peer_finished(ssl, text + kFinishedBytes - own_at, kFinishedBytes) != kFinishedBytes ||
      SSL_SESSION_get_master_key(SSL_get_session(ssl), secret, sizeof secret) != sizeof secret)
    return 0;
  memcpy(text + 2 * kFinishedBytes, label.data, label.size);
  const int good = EVP_Q_mac(NULL, "HMAC", NULL, "SM3", NULL, secret, sizeof secret, text,
                             2 * kFinishedBytes + label.size, key, kKeyBytes, NULL) != NULL;
  OPENSSL_cleanse(secret, sizeof secret);
  return good;
}

int hanse_sm_export_key(struct hanse_sm_session* session, struct hanse_sm_bytes label, uint8_t* key) {
  if (session->is_tlcp) return export_tlcp_key(session->ssl, label, key);
  return SSL_export_keying_material(session->ssl, key, kKeyBytes, (const char*)label.data, label.size, NULL, 0, 0) == 1;
}

int hanse_sm_reason_code(void) {
  const unsigned long error = ERR_peek_last_error();
  return ERR_GET_LIB(error) == ERR_LIB_SSL ? ERR_GET_REASON(error) : 0;
}

const char* hanse_sm_take_reason(void) {
  const char* reason = ERR_reason_error_string(ERR_peek_last_error());
  ERR_clear_error();
  return reason ? reason : "no reason given";
}
