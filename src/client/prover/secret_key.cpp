// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/prover/secret_key.hpp"

#include <openssl/crypto.h>

#include "base/check.hpp"
#include "bridge/hanse_confidential.h"

namespace hanse::confidential {

SecretKey SecretKey::from_seed(BytesView seed) {
  Bytes input = to_bytes("hanse-confidential-key-v1");
  append(input, seed);
  SecretKey key;
  key.scalar_ = sha512_scalar(input);
  OPENSSL_cleanse(input.data(), input.size());
  const int done = bridge_zk_public_key(key.scalar_.encoding.bytes.data(), key.public_key_.bytes.data());
  CHECK(done == 1);  // Only the scalar zero fails, and no seed is known for it.
  return key;
}

SecretKey::~SecretKey() { OPENSSL_cleanse(&scalar_, sizeof scalar_); }

}  // namespace hanse::confidential
