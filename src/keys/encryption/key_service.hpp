// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A key service wraps a node's disk key. Only the wrapped key is stored, so the disk alone does not reveal it.
#pragma once

#include <string>

#include "base/result.hpp"
#include "keys/encryption/gcm.hpp"

namespace hanse::encryption {

// Exactly one of password_file, vault_url and pkcs11 is set.
struct KeyService {
  std::string password_file;
  std::string vault_url, vault_token_file, vault_ca;  // vault_transit.hpp
  std::string pkcs11;                                 // the URI of an AES key (RFC 7512)

  bool operator==(const KeyService&) const = default;
};

struct EncryptionPlan {
  KeyService service;
  std::optional<Cipher> cipher;  // none: that of the groups' suite
};

Result<void> check_service(const KeyService& service);  // bad_config
std::string describe(const KeyService& service);        // "the password in FILE"; never a PIN

// Both functions block until the service responds. Errors: bad_key (a wrong password or a rejected request), io,
// unreachable, timeout. They never return `corrupt`, which would make a node discard its database.
Result<Bytes> wrap(const KeyService& service, Cipher cipher, const Secret& secret);
Result<Secret> unwrap(const KeyService& service, Cipher cipher, BytesView wrapped);

// Returns the first line of a password or token file, trimmed. Errors: io, bad_encoding, bad_key (it is empty).
Result<std::string> read_secret_line(const std::string& path);

}  // namespace hanse::encryption
