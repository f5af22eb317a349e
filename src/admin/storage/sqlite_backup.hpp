// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Backs up the databases of a node's console and Fabric CA as sqlite/console.db and sqlite/ca.db. Both may be in use.
//
// A restore never replaces a database. Both list credentials that may have been revoked after the backup. Unless the
// operator vouches for them, the console's passwords are disabled, and the CA's database is saved as ca.db.restored.
#pragma once

#include "admin/storage/backup_files.hpp"
#include "base/notify.hpp"

namespace hanse::admin {

// These two return false if there is no such database, or if they have reported it to the writer as left out.
Result<bool> back_up_console(const node::NodeConfig& config, BackupWriter& writer);
Result<bool> back_up_ca(const std::string& node_folder, BackupWriter& writer);

// `source` is from open_backup_parts().
bool has_console_in(const std::string& source);
bool has_ca_in(const std::string& source);

// These two return true if the following two have something to restore.
bool lacks_console_of(const std::string& source, const std::string& node_folder);
bool lacks_ca_of(const std::string& source, const std::string& node_folder, bool trusts_credentials);
// Safe to repeat after an interruption. Errors: io, corrupt.
Result<void> restore_console(const std::string& source, const std::string& node_folder, bool trusts_credentials,
                             const Notify& notify);
Result<void> restore_ca(const std::string& source, const std::string& node_folder, bool trusts_credentials,
                        const Notify& notify);

// Checks the console's database in a disposable copy of a backup. Errors: corrupt, io, and key errors.
Result<void> verify_console_copy(const std::string& copy);

}  // namespace hanse::admin
