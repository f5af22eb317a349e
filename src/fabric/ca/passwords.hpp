// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Enrolment secrets as bcrypt hashes, which Fabric CA stores too. Thread-safe.
#pragma once

#include "base/result.hpp"

namespace hanse::fabric::ca {

constexpr std::size_t kPasswordBytesMax = 72;  // bcrypt ignores the rest

// Returns a bcrypt setting with a random salt. Each step of `cost`, from 4 to 31, doubles the time of a hash.
std::string new_password_setting(unsigned cost);

// Hashes a password with a setting, or with the setting of an existing hash. It takes about 60 ms at cost 10. Returns
// an empty string if the setting is not bcrypt's, or if the password contains a zero byte.
std::string hash_password(const std::string& password, const std::string& setting);

// Compares in constant time. An empty hash equals nothing.
bool is_same_hash(std::string_view one, std::string_view other);

// Returns random letters.
std::string random_letters(std::size_t count);

}  // namespace hanse::fabric::ca
