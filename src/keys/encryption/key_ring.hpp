// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Master keys, from which file keys are derived. A node has a key ring, and so has each of its databases.
#pragma once

#include "base/result.hpp"
#include "keys/encryption/gcm.hpp"

namespace hanse::encryption {

using KeyId = FixedBytes<8>;

struct Key {
  Cipher cipher = Cipher::aes;
  Secret secret;

  static Key generate(Cipher cipher) { return {cipher, random_secret()}; }
  KeyId id() const;  // public; it tells a wrong key from a damaged file
  bool operator==(const Key&) const = default;
};

// A ring is never empty. The first key encrypts. The others, newest first, only decrypt older files.
using KeyRing = std::vector<Key>;
constexpr std::size_t kKeyCountMax = 10'000;

std::optional<Key> find_key(const KeyRing& ring, const KeyId& id);

Bytes encode_keys(std::span<const Key> keys);  // cipher(1) and secret(32) of each
Result<KeyRing> decode_keys(BytesView bytes);  // at least one. Errors: corrupt

}  // namespace hanse::encryption
