// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Small files with keys, certificates and configuration: read whole with a bound, written so that a crash leaves the old
// file or the new one, never a part.
#pragma once

#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse {

constexpr std::size_t kSmallFileSizeMax = 4u << 20;
constexpr unsigned kSecretMode = 0600, kPublicMode = 0644;

// Errors: io (with the system's reason), too_large.
Result<std::string> read_small_file(const std::string& path);
// What people write or copy: as decode_text() gives it. Errors: also bad_encoding.
Result<std::string> read_text_file(const std::string& path);
// Certificates and keys. Errors: also bad_encoding (no PEM); the text names the command that makes it so.
Result<std::string> read_pem_file(const std::string& path);
// A key that a program uses without a person who types its password. Errors: also bad_key (encrypted).
Result<std::string> read_open_key_file(const std::string& path);

// Keys and certificates in binary form begin with a SEQUENCE whose length takes more than one byte; text does not.
bool is_der(std::string_view saved);

// Writes a neighbour with `mode` from its first byte on, syncs it, renames it over `path` and syncs the folder. Without
// `durable` nothing is synced: for files that mean nothing after the machine stopped.
Result<void> write_small_file(const std::string& path, std::string_view text, unsigned mode, bool durable = true);

}  // namespace hanse
