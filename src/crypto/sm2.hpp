// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// SM2 signatures (GB/T 32918.2). They are made by a crate behind `bridge/` (about 0.05 ms) and checked over OpenSSL's
// curve arithmetic (about 0.2 ms; many at once: simd/). The few lines of the check stand here, above EC_POINT, because
// EVP would build a key object, parse DER and look the algorithm up again for every signature.
#pragma once

#include <optional>
#include <string_view>

#include "crypto/suite.hpp"

namespace hanse::sm2 {

constexpr std::string_view kUserId = "1234567812345678";          // GB/T 32918's default, used by FISCO BCOS

std::optional<PublicKey> public_key_of(const SecretKey& secret);  // none: 0 or > n - 2
bool is_public_key(const PublicKey& key);                         // a point of the curve

// What Z = SM3(prefix ‖ key) hashes first: length in bits and text of the user id, then a, b, x and y of G (GB/T 32918.2 §5.5).
Bytes identity_prefix(std::string_view user_id = kUserId);

// r ‖ s, 64 bytes, over e = SM3(Z ‖ message). The nonce is derived as RFC 6979 does, with HMAC-SM3 over (secret, e): a
// bad random source cannot leak the key, and a run can be repeated.
FixedBytes<64> sign(const SecretKey& secret, const PublicKey& key, BytesView message);

// False: r or s = 0 or >= n, r + s = n, a key that is not on the curve, or a wrong signature.
bool verify(const PublicKey& key, BytesView message, BytesView signature, std::string_view user_id = kUserId);

// The key that a signature of 128 bytes carries behind r and s, when it holds. Errors: bad_signature.
Result<PublicKey> recover(const Hash& digest, BytesView signature);

}  // namespace hanse::sm2
