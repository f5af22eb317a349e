// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Creates and checks key files that refer to a key in a PKCS#11 or SDF device.
#pragma once

#include "base/verdict.hpp"
#include "keys/key_file.hpp"

namespace hanse::admin {

struct DeviceKeyRequest {
  std::string uri, file, from;
  std::size_t count = 100;
};

struct KeyFileInfo {
  KeyPair key;
  std::string file;
  std::string imported_from;  // a file that still contains the secret, if any
};

struct DeviceCheck {
  KeyFileInfo info;
  std::size_t signatures = 0, sessions = 0;
  std::uint64_t each_us = 0, per_second = 0, failures = 0;

  Verdict verdict() const {
    Verdict verdict;
    if (failures > 0) verdict.fail();
    return verdict;
  }
};

// Generates a key on the token, or imports `from`, and writes `file`. Repeating an interrupted request completes it.
Result<KeyFileInfo> key_new(const DeviceKeyRequest& request);
// Writes `file` for a key that the device already has. Errors: in_use if the file exists.
Result<KeyFileInfo> key_link(const DeviceKeyRequest& request);
// Loads `file`.
Result<KeyFileInfo> key_show(const DeviceKeyRequest& request);
// Has the device make `count` signatures, and measures them.
Result<DeviceCheck> key_check(const DeviceKeyRequest& request);

}  // namespace hanse::admin
