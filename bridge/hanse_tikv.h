/* SPDX-License-Identifier: Apache-2.0
 * Copyright the Hanse authors
 * The raw keys and values of a TiKV cluster, through the crate tikv-client. No policy in it.
 *
 * A client may be used by several threads at once. Each call blocks for the client's timeout at most, connects where
 * there is no connection, and answers 1, or 0 after it has told `failed` why. A write that failed may have been carried
 * out in part, and may still be carried out later. */
#ifndef HANSE_TIKV_H
#define HANSE_TIKV_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

typedef struct bridge_tikv bridge_tikv;

typedef struct {
  const uint8_t* data;
  size_t size;
} bridge_tikv_bytes;

/* A key and its value, or the first key of a range and the one behind it. */
typedef struct {
  bridge_tikv_bytes first, second;
} bridge_tikv_pair;

/* Callbacks run on the calling thread and must not throw. What they are given lives until they return. */
typedef struct {
  void* context;
  void (*row)(void* context, const bridge_tikv_pair* row);
  void (*failed)(void* context, const bridge_tikv_bytes* text);
} bridge_tikv_reply;

typedef struct {
  const bridge_tikv_bytes* endpoints; /* of the placement driver: HOST:PORT */
  size_t endpoint_count;
  bridge_tikv_bytes ca_file, cert_file, key_file; /* PEM; all empty: no TLS */
  uint64_t timeout_ms;
  size_t message_bytes_max; /* of one answer of a server */
} bridge_tikv_config;

/* Starts the client's threads and connects to nothing yet. Null after `failed`. */
bridge_tikv* bridge_tikv_new(const bridge_tikv_config*, const bridge_tikv_reply*);
void bridge_tikv_free(bridge_tikv*);

/* Neither is atomic. The keys of a put differ, and after 1 all are there. An erasure may leave some even then. */
int32_t bridge_tikv_put(const bridge_tikv*, const bridge_tikv_pair* rows, size_t count, const bridge_tikv_reply*);
int32_t bridge_tikv_erase(const bridge_tikv*, const bridge_tikv_bytes* keys, size_t count, const bridge_tikv_reply*);
/* The first `limit` rows of each range IN EACH REGION that it crosses, in rising order. The ranges rise, do not
 * overlap, and none is empty. */
int32_t bridge_tikv_scan(const bridge_tikv*, const bridge_tikv_pair* ranges, size_t count, uint32_t limit,
                         int32_t keys_only, const bridge_tikv_reply*);

#ifdef __cplusplus
}
#endif
#endif
