// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "base/fuzz_target.hpp"
#include "keys/key_file.hpp"
#include "keys/pkcs12_file.hpp"

// Any bytes as PKCS#12 under the password of the corpus: refused, or a key like any other.
FUZZ_TARGET(pkcs12, .per_byte = 256, .fixed = 512u << 10) {
  using namespace hanse;
  const auto key = key_from_pkcs12(input, "correct horse");
  if (key) CHECK(key_from_pem(to_pem(*key))->secret == key->secret);
}
