// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Encrypts existing nodes and their local standbys, and rotates their keys. An interrupted operation is completed by
// repeating it.
#pragma once

#include "base/notify.hpp"
#include "base/verdict.hpp"
#include "keys/encryption/key_service.hpp"
#include "node/stores/encrypted_node.hpp"

namespace hanse::admin {

struct EncryptionRequest {
  std::string folder, file, to;
  std::optional<encryption::EncryptionPlan> plan;
  bool no_wait = false;
};

struct NodeEncryption {
  std::string name, folder;
  bool is_encrypted = false;
  std::optional<std::string> error;             // why the keys are unavailable
  std::optional<encryption::WrappedKeys> keys;  // empty after an error, and for a node without encryption
  std::uint64_t earlier_key_count = 0;
  std::vector<node::EncryptedPart> parts;  // paths inside the node's directory are relative to it
};

// Omits a node whose keys are unavailable, and fails if a part of an encrypted node is plain or failing.
Verdict verdict_of(const std::vector<NodeEncryption>& nodes);
// Inspects each node and standby in the directory without changing anything.
Result<std::vector<NodeEncryption>> encryption_status(const std::string& folder);
// Encrypts the nodes and returns their status. Errors: in_use if one of them is running.
Result<std::vector<NodeEncryption>> encryption_on(const EncryptionRequest& request, const Notify& notify,
                                                  const OnProgress& on_progress = {});
// Re-encrypts the nodes under new keys and, unless `no_wait` is set, waits until running nodes have finished.
Result<std::vector<NodeEncryption>> encryption_rotate(const EncryptionRequest& request, const Notify& notify,
                                                      const OnProgress& on_progress = {});
// Writes a private key, an archive file or a channel's snapshot in plain form. It never replaces an existing file.
Result<void> decrypt_file(const std::string& from, const std::string& to);

}  // namespace hanse::admin
