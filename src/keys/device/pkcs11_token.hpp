// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a token does for us, by URI (pkcs11_uri.hpp): it wraps secrets under an AES key, and keeps keys of secp256k1.
// Any thread. The free functions open a session of their own and give up after the URI's timeout, or after ten seconds
// if that is longer. Errors of all: bad_config (the URI), io (the module, the PIN's file), not_found (token or key),
// refused (the PIN), unreachable (the token answers with an error), timeout.
#pragma once

#include <functional>
#include <memory>
#include <string_view>
#include <thread>

#include "keys/device/pkcs11_uri.hpp"
#include "crypto/suite.hpp"

namespace hanse {

constexpr std::size_t kWrappedPlainBytesMax = 4096;

// AES-GCM on the token: the byte 1, a nonce of 12 bytes, the ciphertext, a tag of 16. With a token that appends its own
// nonce: the byte 2 and a nonce of 16 bytes. The result is unwrapped once before it is returned. Errors: also
// too_large.
Result<Bytes> pkcs11_wrap(std::string_view uri, BytesView plain);
// Errors: also bad_key (wrapped under another key, or changed).
Result<Bytes> pkcs11_unwrap(std::string_view uri, BytesView wrapped);
// AES-256, which never leaves the token. Errors: also in_use (there is one of that name).
Result<void> pkcs11_make_wrapping_key(std::string_view uri);

// A key of secp256k1 that never leaves the token: made there, or `imported`. Errors: also in_use.
Result<void> pkcs11_make_signing_key(const DeviceUri& uri, const KeyPair* imported);
Result<PublicKey> pkcs11_public_key(const DeviceUri& uri);  // errors: also bad_key (another curve)

// A session that signs with one key: r ‖ s as the device gives them, unchecked. One thread uses it at a time, and
// opening, calling and closing it may block for ever.
using SigningSession = std::move_only_function<Result<FixedBytes<64>>(const Hash& digest)>;
Result<SigningSession> pkcs11_signing_session(const DeviceUri& uri);

// Runs `work` on a thread that takes no signals, and leaves it behind when the time is over; so `work` owns what it
// uses.
Result<Bytes> within_timeout(const DeviceUri& uri, std::move_only_function<Result<Bytes>()> work);
std::thread start_device_thread(std::move_only_function<void()> work);  // such a thread

}  // namespace hanse
