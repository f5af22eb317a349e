// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Passes changed files on to running processes and to standbys.
#pragma once

#include "admin/layout/site_folder.hpp"
#include "admin/pki/certificate_files.hpp"

namespace hanse::admin {

// Sends SIGHUP to the process if it runs, or notes in `report` that the operator has to.
void reload_process(const LocalProcess& process, CertificateReport& report);

// Call this after changing a node's config.ini, certificates, lists or group files. It copies them to the standby and
// sends the standby SIGHUP. If the other member is on another machine, or the copy fails, it adds the operator's next
// step to `report.next`. Repeating it is harmless.
void sync_standby(const std::string& node_folder, CertificateReport& report);

// Call this after sync_standby() and a reload. It waits until a member of the pair on another machine has the access
// files of `node_folder`, and reports whether it has. Returns true if it has, or if there is no such member.
bool confirm_remote_access_files(const std::string& node_folder, CertificateReport& report);

// Call this after a reload. It waits until every running process of these nodes' sites, and every remote member of
// their pairs, rejects the certificates and CAs in the node's record. It adds the others to `report.unconfirmed`.
void confirm_revoked_certificates(const std::vector<std::string>& node_folders, CertificateReport& report);

// Reports overwritten lines, because the operator may have edited the standby's config.ini instead of the node's.
void note_replaced_lines(const node::NodeConfig& own, const std::string& next, CertificateReport& report);

// Writes the files of the local standby that differ from the node's, and sends the standby SIGHUP.
Result<void> copy_files_to_standby(const node::NodeConfig& home, CertificateReport& report);

}  // namespace hanse::admin
