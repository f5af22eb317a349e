// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse encryption`, and the encryption options of `hanse chain new`.
#pragma once

#include <optional>

#include "keys/encryption/key_service.hpp"
#include "management/cli/command.hpp"

namespace hanse::cli {

void add_encryption(Commands& commands);

// --<prefix>password-file, --<prefix>vault, --<prefix>pkcs11, and what goes with them. Without any, `plan` stays empty.
void add_encryption_options(Command& app, const std::string& prefix, std::optional<encryption::EncryptionPlan>& plan);

}  // namespace hanse::cli
