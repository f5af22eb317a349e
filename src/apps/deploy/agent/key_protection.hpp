// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sets up encryption at rest and keys in devices with the functions behind `hanse encryption` and `hanse key`. Each
// function can be repeated after an interruption. They load keys, so call them through run_as_owner().
#pragma once

#include "apps/deploy/agent/messages.hpp"

namespace hanse::deploy {

// Fails unless the key service can wrap and unwrap a key.
Result<void> check_key_service(const EncryptionSpec& spec);

// Gives a directory without a config.ini its encryption key, so that no key is ever written to it unencrypted. It does
// nothing unless `spec` is set.
Result<void> encrypt_new_directory(const std::string& directory, const EncryptionSpec& spec);

// Encrypts the keys and databases of a stopped node or standby.
Result<void> encrypt_stopped_node(const std::string& directory, const EncryptionSpec& spec);

// Sets `encryption` and `is_partly_encrypted`.
Result<void> observe_encryption(const std::string& directory, ProcessState& state);

// Protects the keys that enrol_node() would create: it encrypts a new directory, and creates the keys of devices.
Result<void> prepare_enrolment(const std::string& directory, const EnrolRequest& request);

}  // namespace hanse::deploy
