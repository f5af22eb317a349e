// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Backs up the audit logs of a node and of its local standby and services, each as audit-logs/NAME. NAME is "node" or
// the name of the process.
//
// A restore changes no existing file. Records after the backup may be lost, so it first writes an audit.loss record,
// which raises the usual alert until someone acknowledges it.
#pragma once

#include <vector>

#include "admin/storage/backup_files.hpp"
#include "base/notify.hpp"

namespace hanse::admin {

// `folder` is the directory of a node or of its standby. The processes may be running. Returns the names of the logs.
// Errors: io.
Result<std::vector<std::string>> back_up_audit_logs(const std::string& folder, const BackupWriter& writer);

// Returns true if restore_audit_logs() would copy a file. For both, `backup` is from open_backup_parts().
bool lacks_audit_logs_of(const std::string& backup, const std::string& folder);
// Returns the names of the logs that got files. It also records a loss in a log that contradicts the backup. It is safe
// to repeat after an interruption. Errors: io, bad_encoding.
Result<std::vector<std::string>> restore_audit_logs(const std::string& backup, const std::string& folder,
                                                    const Notify& notify);

}  // namespace hanse::admin
