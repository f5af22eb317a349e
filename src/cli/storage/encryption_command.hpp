// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// `hanse encryption`, and the encryption options of `hanse chain new`.
#pragma once

#include <optional>

#include "cli/command.hpp"
#include "keys/encryption/key_service.hpp"

namespace hanse::cli {

void add_encryption(Commands& commands);

// Adds the options that choose the key service and the cipher. With `has_short_aliases`, the --encrypt-* options are
// also accepted without that prefix.
void add_encryption_options(Command& app, bool has_short_aliases, std::optional<encryption::EncryptionPlan>& plan);

}  // namespace hanse::cli
