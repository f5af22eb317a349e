// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Encrypts the files of new nodes from their first byte on.
#pragma once

#include "keys/encryption/key_service.hpp"
#include "node/journal/folder_writer.hpp"

namespace hanse::admin {

struct ChainPlan;

// Call both functions before writing the first private key. They do nothing unless encryption is requested.
Result<void> write_keys_files(node::FolderWriter& writer, const ChainPlan& plan);
Result<void> write_keys_file_like(node::FolderWriter& writer,
                                  const std::string& node_folder);  // a new key, the same service

std::string describe_encryption(const ChainPlan& plan);  // lines for `chain new`

// Like save_key_file(), but encrypts the key if `path` is in an encrypted node's directory.
Result<void> save_node_key_file(const std::string& path, std::string_view pem);

}  // namespace hanse::admin
