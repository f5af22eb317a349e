// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads PEM files, and decrypts those that are stored under a node's disk key.
#pragma once

#include <string>
#include <string_view>

#include "base/result.hpp"

namespace hanse {

// Certificates and keys. Errors: those of read_text_file(); bad_encoding (no PEM), naming a command that converts it.
Result<std::string> read_pem_file(const std::string& path);
// A key that a program uses without a person who types its password. Errors: also bad_key (encrypted).
Result<std::string> read_open_key_file(const std::string& path);

// Keys and certificates in binary form begin with a SEQUENCE whose length takes more than one byte; text does not.
bool is_der(std::string_view saved);

}  // namespace hanse
