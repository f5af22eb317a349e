// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What is encrypted in a node's folder, and how it gets so (docs/ENCRYPTION.md). Every step may be repeated, and after
// a crash that finishes it.
#pragma once

#include "keys/encryption/node_keys.hpp"
#include "node/folder/node_config.hpp"

namespace hanse::node {

std::string keys_file_in(const std::string& node_folder);
bool is_encrypted(const NodeConfig& config);
std::string console_database_in(const NodeConfig& config);  // the plain one; the other has ".enc" behind it

struct EncryptedPart {
  enum class State : std::uint8_t {
    encrypted,
    rotating,  // under an earlier key
    plain,     // and need not be
    left_out,  // plain, for the reason in `detail`
    failing,
  };
  std::string path;
  State state = State::encrypted;
  std::string detail;
};
std::string_view name_of(EncryptedPart::State state);

// Private keys, stores and the console's database. Changes nothing, and may run beside the node.
std::vector<EncryptedPart> encrypted_parts(const NodeConfig& config, const encryption::NodeKeys& keys);

// For a node that starts. Errors: those of its keys. What is not encrypted in an encrypted node is logged.
Result<void> check_encryption(const NodeConfig& config, const Log& log);
// Errors: bad_config (the node is encrypted, and the group's folder is out of the reach of its encryption.ini).
Result<void> check_encryption_reaches(const NodeConfig& config, const GroupFolder& group);

// Both write encryption.ini alone. The second keeps what the plan leaves empty. Errors: those of the key service,
// bad_config (the secret lies in the node's folder).
Result<void> write_first_key(const NodeConfig& config, const encryption::EncryptionPlan& plan);
Result<void> write_next_key(const NodeConfig& config, const encryption::EncryptionPlan& plan);

// Both bring what they name under the newest key. Of a node that runs, the stores that it has open are left to it.
Result<void> encrypt_private_keys(const NodeConfig& config);
Result<void> encrypt_stores(const NodeConfig& config, bool is_running);

// Gives a backup or an archive the node's encryption.ini. Errors: also bad_key (the folder has another node's).
Result<void> copy_keys_file(const std::string& keys_file, const std::string& to_folder);

}  // namespace hanse::node
