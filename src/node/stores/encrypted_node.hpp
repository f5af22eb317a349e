// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Inspects and changes the encryption of a node's directory (docs/operate/encryption.md). After a crash, repeating a
// step completes it.
#pragma once

#include "base/progress.hpp"
#include "keys/encryption/node_keys.hpp"
#include "node/config/node_config.hpp"

namespace hanse::node {

std::string keys_file_in(const std::string& node_folder);
bool is_encrypted(const NodeConfig& config);
std::string console_database_in(const NodeConfig& config);  // The plaintext path; the encrypted file adds ".enc".

struct EncryptedPart {
  enum class State : std::uint8_t {
    encrypted,
    rotating,  // under an earlier key
    plain,     // not encrypted, and not required to be
    left_out,  // plain, for the reason in `detail`
    failing,
  };
  std::string path;
  State state = State::encrypted;
  std::string detail;
  std::uint64_t files_left = 0;  // The number of files under an earlier key, for a database that is rotating.
};
std::string_view name_of(EncryptedPart::State state);

// Returns the state of the private keys and all databases, including the console's. Read-only; the node may be running.
std::vector<EncryptedPart> encrypted_parts(const NodeConfig& config, const encryption::NodeKeys& keys);

// Checks at startup that an encrypted node's keys load and cover its running groups. Warns of plaintext keys and TiKV.
Result<void> check_encryption(const NodeConfig& config, const Log& log);
// Fails with bad_config if the node is encrypted but its encryption.ini does not cover the group's directory.
Result<void> check_encryption_reaches(const NodeConfig& config, const GroupFolder& group);

// These two functions write only encryption.ini. write_next_key() keeps the settings that the plan leaves empty.
// Errors: those of the key service, and bad_config if the secret is stored in the node's directory.
Result<void> write_first_key(const NodeConfig& config, const encryption::EncryptionPlan& plan);
Result<void> write_next_key(const NodeConfig& config, const encryption::EncryptionPlan& plan);

// These two functions encrypt with the newest key. A running node re-encrypts its open databases itself.
Result<void> encrypt_private_keys(const NodeConfig& config);
Result<void> encrypt_stores(const NodeConfig& config, bool is_running, const OnProgress& on_progress = {});

// Copies the node's encryption.ini to a backup or archive. Fails with bad_key if another node's file is there.
Result<void> copy_keys_file(const std::string& keys_file, const std::string& to_folder);

}  // namespace hanse::node
