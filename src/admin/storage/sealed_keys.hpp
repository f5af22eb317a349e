// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The secrets in a backup that only the operator's recovery key opens (keys/recovery_key.hpp):
//
//   keys.sealed    the private keys of an unencrypted node, or the password of an encrypted one
//   recovery.crt   the certificate that they were encrypted for
#pragma once

#include <map>
#include <string>

#include "base/result.hpp"

namespace hanse::admin {

inline constexpr const char* kSealedKeysFile = "keys.sealed";

struct Secrets {
  std::map<std::string, std::string> files;  // By path in the node's directory.
  std::string password;                      // The content of the password file that encryption.ini names.
};

// Errors: those of seal_envelope().
Result<std::string> seal_secrets(const Secrets& secrets, const std::string& certificate);
// Errors: those of open_envelope(); corrupt.
Result<Secrets> open_secrets(const std::string& envelope, const std::string& key);

// Returns no secrets if the backup has none or `key_file` is empty. Errors: io, and those of open_secrets().
Result<Secrets> open_backup_secrets(const std::string& backup, const std::string& key_file);
// Writes the files below `directory`, which is usually the keys/ of an unpacked backup. Errors: io.
Result<void> write_secret_files(const Secrets& secrets, const std::string& directory);

}  // namespace hanse::admin
