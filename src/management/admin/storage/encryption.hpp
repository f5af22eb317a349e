// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Encrypts the files of new nodes from their first byte on.
#pragma once

#include <optional>

#include "keys/encryption/key_service.hpp"
#include "management/admin/pki/folder_writer.hpp"

namespace hanse::admin {

struct ChainPlan;

// Both come before the first private key is written, and do nothing where no encryption is asked for.
Result<void> write_keys_files(FolderWriter& writer, const ChainPlan& plan);
Result<void> write_keys_file_like(FolderWriter& writer, const std::string& node_folder);  // a new key, the same service

std::string describe_encryption(const ChainPlan& plan);  // lines for `chain new`

// As save_key_file(), and encrypted where that is in the folder of an encrypted node.
Result<void> save_node_key_file(const std::string& path, std::string_view pem);

}  // namespace hanse::admin
