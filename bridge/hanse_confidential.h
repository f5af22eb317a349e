/* SPDX-License-Identifier: Apache-2.0
 * Copyright the Hanse authors
 * The unmodified proofs of the crate solana-zk-sdk, and arithmetic on ristretto255. Points and scalars have 32 bytes
 * each, and lists of them are contiguous. Every function returns 1 on success, and 0 if a proof is invalid, an encoding
 * is not canonical or the crate panics. All are thread-safe. Only the bridge_zk_prove functions draw randomness. */
#ifndef HANSE_CONFIDENTIAL_H
#define HANSE_CONFIDENTIAL_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/* The kinds of proof, each with its statement. A ciphertext is a commitment followed by one handle per key. */
enum {
  BRIDGE_ZK_ZERO = 0,       /* a key and a ciphertext */
  BRIDGE_ZK_VALIDITY_2 = 1, /* two keys and two ciphertexts */
  BRIDGE_ZK_VALIDITY_3 = 2, /* three keys and two ciphertexts */
  BRIDGE_ZK_RANGE_64 = 3,   /* eight commitments and their eight one-byte bit lengths; unused ones are zero */
  BRIDGE_ZK_RANGE_128 = 4,  /* the same */
};

/* Verifies a proof. `data` is the statement followed by the proof. */
int bridge_zk_verify(int kind, const uint8_t* data, size_t size);

int bridge_zk_public_key(const uint8_t secret[32], uint8_t key[32]);

/* Fails unless the ciphertext encrypts zero. */
int bridge_zk_prove_zero(const uint8_t secret[32], const uint8_t ciphertext[64], uint8_t proof[96]);

/* Encrypts two values for two or three keys, and writes the statement followed by its proof. `size` must be their exact
 * size. */
int bridge_zk_prove_validity(const uint8_t* keys, size_t key_count, const uint64_t values[2],
                             const uint8_t blindings[64], uint8_t* data, size_t size);

/* Proves that four or eight values have 16 bits each. `size` must be the proof's exact size. A larger value yields an
 * invalid proof. */
int bridge_zk_prove_range(const uint64_t* values, const uint8_t* blindings, size_t count, uint8_t* proof, size_t size);

int bridge_ristretto_sum(const uint8_t* points, size_t count, uint8_t sum[32]);

/* Sums the products of `count` terms, each a scalar followed by a point. Takes constant time if `is_secret` is set. */
int bridge_ristretto_combine(const uint8_t* terms, size_t count, int is_secret, uint8_t sum[32]);

/* Writes 2 * (point + i * step) for each i below `count`, and adds count * step to `point`. Doubled points can be
 * encoded in a batch, which is several times faster. */
int bridge_ristretto_walk(uint8_t point[32], const uint8_t step[32], size_t count, uint8_t* doubles);

#ifdef __cplusplus
}
#endif

#endif
