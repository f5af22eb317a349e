// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keys of SM2 inside a device with the interface of GM/T 0018-2012 (SDF), through the vendor's library:
//   sdf:index=1?module-path=/usr/lib/libvendor.so&pin-source=/etc/hanse/password
// The standard has no function that makes a key inside the device: the vendor's tool does that. Errors of all: io (the
// library, the password's file), not_found (the key), refused (the password), unreachable (the device), timeout.
#pragma once

#include "keys/device/pkcs11_token.hpp"

namespace hanse {

Result<DeviceUri> parse_sdf_uri(std::string_view text);  // errors: bad_config
Result<PublicKey> sdf_public_key(const DeviceUri& uri);  // errors: also bad_key
// Opens a signing session. SM2 hashes `key` with the message; doing that on the host saves three device calls.
Result<SigningSession> sdf_signing_session(const DeviceUri& uri, const PublicKey& key);

}  // namespace hanse
