// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a key file holds in place of a secret when a device keeps the key:
//   -----BEGIN HANSE DEVICE KEY-----
//   uri = pkcs11:token=bank;object=node0?module-path=/usr/lib/vendor.so&pin-source=/etc/hanse/pin
//   public_key = 128 hex digits
//   -----END HANSE DEVICE KEY-----
// The scheme tells the suite: pkcs11 is standard, sdf is sm. With the public key in the file, only signing needs the
// device.
#pragma once

#include "crypto/suite.hpp"
#include "keys/device/pkcs11_uri.hpp"

namespace hanse {

struct DeviceReference {
  Suite suite = Suite::standard;
  DeviceUri uri;
  PublicKey public_key;
  // True for a Fabric identity, whose curve belongs to neither suite. Its signatures are r ‖ s, with any s.
  bool is_p256 = false;

  std::string uri_text() const;
  bool operator==(const DeviceReference&) const = default;
};

// Parses a pkcs11: or sdf: URI and leaves the public key zero. Errors: bad_config.
Result<DeviceReference> parse_key_uri(std::string_view text);

bool is_device_reference(std::string_view text);
Result<DeviceReference> parse_device_reference(std::string_view text);  // errors: bad_key
std::string format_device_reference(const DeviceReference& reference);

// Converts a device's r ‖ s to the suite's wire format (suite.hpp). Fails with bad_signature unless it is valid for
// this key and digest.
Result<Bytes> wire_signature(Suite suite, const PublicKey& key, const Hash& digest, const FixedBytes<64>& given);

}  // namespace hanse
