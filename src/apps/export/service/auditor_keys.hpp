// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decrypts confidential payments with an auditor's or an account's key files, and keeps the results from other
// users of the machine.
#pragma once

#include "apps/export/service/config.hpp"

namespace hanse::exporter {

// Returns the function for TokenOptions::decrypt. It opens the key files on its first call, so commands that only read
// the destination need no password. Each call uses all cores. Copies share the keys, and calls must not overlap.
Decrypt make_decrypt(const TokenOptions& token);

// If the export decrypts payments, opens all key files, and calls restrict_new_files(). Errors: bad_config if a key
// cannot be opened, or if other users can access the destination's existing files.
Result<void> prepare_decryption(const ExportConfig& config);

}  // namespace hanse::exporter
