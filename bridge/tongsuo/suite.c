// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/rand.h>
#include <openssl/tls1.h>
#include <openssl/x509.h>
#include <stdlib.h>

#include "hanse_sm.h"

struct hanse_sm_cipher {
  EVP_CIPHER_CTX* cipher;
  EVP_MAC_CTX* mac;  // Only its copies are used.
};

static EVP_PKEY* private_key_of(struct hanse_sm_bytes der) {
  return d2i_AutoPrivateKey(NULL, &der.data, (long)der.size);
}

int hanse_sm_agree(const struct hanse_sm_agreement* agreement, uint8_t* secret) {
  char identity[] = "1234567812345678";
  char digest[] = "SM3";
  const uint8_t* peer_der = agreement->peer_key.data;
  EVP_PKEY* key = private_key_of(agreement->key);
  EVP_PKEY* ephemeral = private_key_of(agreement->ephemeral_key);
  EVP_PKEY* peer = d2i_PUBKEY(NULL, &peer_der, (long)agreement->peer_key.size);
  EVP_PKEY* peer_ephemeral = EVP_PKEY_new();
  EVP_PKEY_CTX* context = ephemeral ? EVP_PKEY_CTX_new_from_pkey(NULL, ephemeral, NULL) : NULL;
  int is_initiator = agreement->is_initiator;
  size_t size = HANSE_SM_SECRET_SIZE;
  const OSSL_PARAM params[] = {
      OSSL_PARAM_construct_int(OSSL_EXCHANGE_PARAM_INITIATOR, &is_initiator),
      OSSL_PARAM_construct_octet_string(OSSL_EXCHANGE_PARAM_SELF_ID, identity, sizeof identity - 1),
      OSSL_PARAM_construct_octet_string(OSSL_EXCHANGE_PARAM_PEER_ID, identity, sizeof identity - 1),
      OSSL_PARAM_construct_octet_ptr(OSSL_EXCHANGE_PARAM_SELF_ENC_KEY, (void**)&key, sizeof(void*)),
      OSSL_PARAM_construct_octet_ptr(OSSL_EXCHANGE_PARAM_PEER_ENC_KEY, (void**)&peer, sizeof(void*)),
      OSSL_PARAM_construct_utf8_string(OSSL_EXCHANGE_PARAM_DIGEST, digest, 0),
      OSSL_PARAM_construct_size_t(OSSL_EXCHANGE_PARAM_OUTLEN, &size),
      OSSL_PARAM_construct_end()};
  // Setting the point checks that it is on the curve.
  const int good =
      key && peer && peer_ephemeral && context && EVP_PKEY_copy_parameters(peer_ephemeral, ephemeral) == 1 &&
      EVP_PKEY_set1_encoded_public_key(peer_ephemeral, agreement->peer_point.data, agreement->peer_point.size) == 1 &&
      EVP_PKEY_derive_init_ex(context, params) == 1 && EVP_PKEY_derive_set_peer(context, peer_ephemeral) == 1 &&
      EVP_PKEY_derive(context, secret, &size) == 1 && size == HANSE_SM_SECRET_SIZE;
  EVP_PKEY_CTX_free(context);
  EVP_PKEY_free(peer_ephemeral);
  EVP_PKEY_free(peer);
  EVP_PKEY_free(ephemeral);
  EVP_PKEY_free(key);
  ERR_clear_error();
  return good;
}

struct hanse_sm_cipher* hanse_sm_cipher_new(const uint8_t* mac_key, const uint8_t* key, int seals) {
  struct hanse_sm_cipher* made = calloc(1, sizeof *made);
  if (!made) return NULL;
  char digest[] = "SM3";
  int version = TLS1_2_VERSION;
  size_t mac_size = HANSE_SM_MAC_SIZE;
  const OSSL_PARAM mac_params[] = {OSSL_PARAM_construct_utf8_string(OSSL_MAC_PARAM_DIGEST, digest, 0),
                                   OSSL_PARAM_construct_end()};
  const OSSL_PARAM cipher_params[] = {OSSL_PARAM_construct_int(OSSL_CIPHER_PARAM_TLS_VERSION, &version),
                                      OSSL_PARAM_construct_size_t(OSSL_CIPHER_PARAM_TLS_MAC_SIZE, &mac_size),
                                      OSSL_PARAM_construct_end()};
  const uint8_t unused_iv[HANSE_SM_BLOCK_SIZE] = {0};  // Each record starts with a random block.
  EVP_MAC* hmac = EVP_MAC_fetch(NULL, "HMAC", NULL);
  EVP_CIPHER* sm4 = EVP_CIPHER_fetch(NULL, "SM4-CBC", NULL);
  made->mac = hmac ? EVP_MAC_CTX_new(hmac) : NULL;
  made->cipher = EVP_CIPHER_CTX_new();
  const int good = made->mac && made->cipher && sm4 &&
                   EVP_MAC_init(made->mac, mac_key, HANSE_SM_MAC_SIZE, mac_params) == 1 &&
                   EVP_CipherInit_ex2(made->cipher, sm4, key, unused_iv, seals, NULL) == 1 &&
                   EVP_CIPHER_CTX_set_params(made->cipher, cipher_params) == 1;
  EVP_CIPHER_free(sm4);
  EVP_MAC_free(hmac);
  if (good) return made;
  hanse_sm_cipher_free(made);
  return NULL;
}

void hanse_sm_cipher_free(struct hanse_sm_cipher* cipher) {
  EVP_CIPHER_CTX_free(cipher->cipher);
  EVP_MAC_CTX_free(cipher->mac);
  free(cipher);
}

// If `padded_size` is not 0, the time taken depends on it instead of on `size`.
static int compute_mac(const struct hanse_sm_cipher* cipher, uint8_t* header, const uint8_t* plaintext, size_t size,
                       size_t padded_size, uint8_t* mac) {
  header[HANSE_SM_HEADER_SIZE - 2] = (uint8_t)(size >> 8);
  header[HANSE_SM_HEADER_SIZE - 1] = (uint8_t)size;
  const OSSL_PARAM params[] = {OSSL_PARAM_construct_size_t(OSSL_MAC_PARAM_TLS_DATA_SIZE, &padded_size),
                               OSSL_PARAM_construct_end()};
  EVP_MAC_CTX* context = EVP_MAC_CTX_dup(cipher->mac);
  size_t mac_size = 0;
  const int good = context && EVP_MAC_CTX_set_params(context, params) == 1 &&
                   EVP_MAC_update(context, header, HANSE_SM_HEADER_SIZE) == 1 &&
                   EVP_MAC_update(context, plaintext, size) == 1 &&
                   EVP_MAC_final(context, mac, &mac_size, HANSE_SM_MAC_SIZE) == 1;
  EVP_MAC_CTX_free(context);
  return good;
}

int hanse_sm_seal(struct hanse_sm_cipher* cipher, uint8_t* header, uint8_t* record, size_t* size) {
  uint8_t* plaintext = record + HANSE_SM_BLOCK_SIZE;
  int sealed = 0;
  const int good = RAND_bytes(record, HANSE_SM_BLOCK_SIZE) == 1 &&
                   compute_mac(cipher, header, plaintext, *size, 0, plaintext + *size) &&
                   EVP_CipherUpdate(cipher->cipher, record, &sealed, record,
                                    (int)(HANSE_SM_BLOCK_SIZE + *size + HANSE_SM_MAC_SIZE)) == 1;
  *size = (size_t)sealed;
  return good;
}

// After invalid padding, the cipher reports a random MAC.
int hanse_sm_open(struct hanse_sm_cipher* cipher, uint8_t* header, uint8_t* record, size_t* size) {
  if (*size % HANSE_SM_BLOCK_SIZE != 0 || *size < 2 * HANSE_SM_BLOCK_SIZE + HANSE_SM_MAC_SIZE) return 0;
  uint8_t expected[HANSE_SM_MAC_SIZE];
  void* received = NULL;
  OSSL_PARAM params[] = {OSSL_PARAM_construct_octet_ptr(OSSL_CIPHER_PARAM_TLS_MAC, &received, HANSE_SM_MAC_SIZE),
                         OSSL_PARAM_construct_end()};
  int opened = 0;
  const int good = EVP_CipherUpdate(cipher->cipher, record, &opened, record, (int)*size) == 1 &&
                   EVP_CIPHER_CTX_get_params(cipher->cipher, params) == 1 && received &&
                   compute_mac(cipher, header, record + HANSE_SM_BLOCK_SIZE, (size_t)opened,
                               *size - HANSE_SM_BLOCK_SIZE, expected) &&
                   CRYPTO_memcmp(expected, received, HANSE_SM_MAC_SIZE) == 0;
  *size = (size_t)opened;
  ERR_clear_error();
  return good;
}
