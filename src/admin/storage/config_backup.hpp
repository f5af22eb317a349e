// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Backs up the configuration, certificates and keys of a node, of its local standby and services, and of its Fabric CA.
//
// A file counts as a secret unless it is known to be public. Backups are usually kept with less care than keys, so
// secrets are encrypted, for the recovery key or with the node's own key, unless the operator asks for plaintext.
//
// A restore writes these files only into a directory that has no config.ini. In any other directory, a file may be
// absent because it was deleted on purpose. It never replaces a file.
#pragma once

#include "admin/storage/backup_files.hpp"
#include "base/notify.hpp"

namespace hanse::admin {

inline constexpr const char* kCaInNode = "fabric-ca";  // A link to the CA's directory, or that directory itself.

// `config` is that of the node or of its standby. Returns the directory of the node. Errors: io.
Result<std::string> back_up_configuration(const node::NodeConfig& config, bool with_keys, BackupWriter& writer);

// Returns true if restore_configuration() applies.
bool lacks_configuration_of(const std::string& backup, const std::string& folder);
// Writes config.ini last, and the node does not start until its databases are restored too. Safe to repeat after an
// interruption. Errors: bad_key (a node key is in neither place), bad_config (another node's directory), corrupt, io.
Result<void> restore_configuration(const std::string& backup, const std::string& folder,
                                   const std::string& recovery_key_file, const Notify& notify);

// Writes the missing files of the CA, except its database. `source` is from open_backup_parts(). Errors: io.
Result<void> restore_ca_files(const std::string& source, const std::string& folder, const Notify& notify);

}  // namespace hanse::admin
