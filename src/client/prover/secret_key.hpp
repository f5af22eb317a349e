// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The key that reads and spends confidential balances. It never leaves the client.
#pragma once

#include "base/result.hpp"
#include "computing/confidential/arithmetic.hpp"

namespace hanse::confidential {

// Each copy wipes its secret when it is destroyed.
class SecretKey {
 public:
  // Derives the key from the private key in a key file.
  static SecretKey from_seed(BytesView seed);
  SecretKey(const SecretKey&) = default;
  SecretKey& operator=(const SecretKey&) = default;
  ~SecretKey();

  const Point& public_key() const { return public_key_; }
  const Scalar& scalar() const { return scalar_; }

 private:
  SecretKey() = default;

  Scalar scalar_;
  Point public_key_;
};

// Returns the value of a bucket that is the sum of at most `credits` amounts. A remainder, a hold and an event have one
// credit. The time grows with the value's chunks, and `credits` bounds it even for a wrong key. Thread-safe.
// Fails with bad_key if the key cannot read the bucket, with bad_encoding for an invalid point, and with too_large if
// `credits` exceeds kCreditsMax or the value exceeds 64 bits.
Result<std::uint64_t> decrypt(const SecretKey& key, Reader reader, const Bucket& bucket, std::uint32_t credits);

}  // namespace hanse::confidential
