// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// TLCP (GB/T 38636) and TLS 1.3 with SM2, SM3 and SM4 (RFC 8998), by Tongsuo. A session has no socket and trusts nobody
// by itself: its host moves the bytes and judges the certificates. A context may be used by any thread, a session by
// one at a time.
#pragma once

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

struct hanse_sm_context;
struct hanse_sm_session;

struct hanse_sm_bytes {
  const uint8_t* data;
  size_t size;
};

// Certificates and keys (PKCS#8) are DER.
struct hanse_sm_settings {
  int is_tlcp;
  const char* suites;  // in the order of preference, separated by colons
  int asks_for_certificate;
  struct hanse_sm_bytes signing_certificate, signing_key, encryption_certificate, encryption_key;
  const struct hanse_sm_bytes* chain;
  size_t chain_count;
};

struct hanse_sm_host {
  void* self;
  size_t (*read)(void* self, uint8_t* data, size_t size);  // ciphertext; 0: there is none yet
  void (*write)(void* self, const uint8_t* data, size_t size);
  // The peer's certificates in the order in which it sent them. Answers X509_V_OK or an X509_V_ERR_….
  int (*judge)(void* self, const struct hanse_sm_bytes* certificates, size_t count);
};

enum hanse_sm_status { HANSE_SM_DONE, HANSE_SM_WANTS_MORE, HANSE_SM_CLOSED, HANSE_SM_FAILED };

struct hanse_sm_context* hanse_sm_context_new(const struct hanse_sm_settings* settings);  // null: see the reason
void hanse_sm_context_free(struct hanse_sm_context* context);

// The context and the host outlive the session.
struct hanse_sm_session* hanse_sm_session_new(struct hanse_sm_context* context, const struct hanse_sm_host* host,
                                              int is_server);
void hanse_sm_session_free(struct hanse_sm_session* session);

enum hanse_sm_status hanse_sm_handshake(struct hanse_sm_session* session);
enum hanse_sm_status hanse_sm_read(struct hanse_sm_session* session, uint8_t* data, size_t size, size_t* count);
int hanse_sm_write(struct hanse_sm_session* session, const uint8_t* data, size_t size);  // 1: all was written
int hanse_sm_renew_key(struct hanse_sm_session* session);                                // 0: TLCP cannot
void hanse_sm_close(struct hanse_sm_session* session);
int hanse_sm_is_established(const struct hanse_sm_session* session);
uint16_t hanse_sm_suite(const struct hanse_sm_session* session);  // its number on the wire; 0: none is chosen yet

// 32 bytes that both sides of an established session share, and no other session. 1: done.
int hanse_sm_export_key(struct hanse_sm_session* session, struct hanse_sm_bytes label, uint8_t* key);

// The functions from here to hanse_sm_open() are the parts of the suite ECDHE_SM4_CBC_SM3 that the system's OpenSSL
// lacks. Those that return an int return 1 on success.
enum { HANSE_SM_SECRET_SIZE = 48, HANSE_SM_MAC_SIZE = 32, HANSE_SM_BLOCK_SIZE = 16, HANSE_SM_HEADER_SIZE = 13 };

// SM2 key agreement (GB/T 32918.3). Private keys are PKCS#8, and `peer_key` is a SubjectPublicKeyInfo.
struct hanse_sm_agreement {
  int is_initiator;
  struct hanse_sm_bytes key, ephemeral_key, peer_key, peer_point;
};
int hanse_sm_agree(const struct hanse_sm_agreement* agreement, uint8_t* secret);

// Protects the records of one direction as TLS 1.2 does: HMAC-SM3, then SM4-CBC with an explicit IV.
struct hanse_sm_cipher;
struct hanse_sm_cipher* hanse_sm_cipher_new(const uint8_t* mac_key, const uint8_t* key, int seals);
void hanse_sm_cipher_free(struct hanse_sm_cipher* cipher);
// Both work in place, and the plaintext starts one block into `record`. `header` holds the sequence number, type and
// version; they complete it. `size` is that of the input, and becomes that of the output. Sealing needs room for the
// MAC and one more block. Opening takes the same time for any padding.
int hanse_sm_seal(struct hanse_sm_cipher* cipher, uint8_t* header, uint8_t* record, size_t* size);
int hanse_sm_open(struct hanse_sm_cipher* cipher, uint8_t* header, uint8_t* record, size_t* size);

// Returns the SSL_R_ code of this thread's last failure, or 0 if it has none. Taking the reason clears the code.
int hanse_sm_reason_code(void);
// Why this thread's last call failed; the text lives as long as the program.
const char* hanse_sm_take_reason(void);

#ifdef __cplusplus
}
#endif
