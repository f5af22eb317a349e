// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A change to a site, planned in full before anything is touched, and then made whole or not at all. The
// site's journal (site_journal.hpp) lets the next command finish a change that was interrupted.
#pragma once

#include <set>

#include "admin/layout/site_folder.hpp"
#include "admin/pki/certificate_files.hpp"
#include "base/notify.hpp"
#include "node/config/config_edit.hpp"
#include "os/file_descriptor.hpp"

namespace hanse::admin {

// The members are listed in the order in which they are applied.
struct SiteChange {
  std::vector<std::string> new_folders;  // which must not exist yet
  Processes stops;
  CertificateChange files;
  Processes restarts;  // one at a time, and only those that run
  Processes starts;
  Processes reloads;                         // by SIGHUP
  std::vector<std::string> retired_folders;  // are moved into removed/ beside them
  CertificateReport report;
  // A node marks its databases when it joins or leaves a pair, so putting its files back does not undo either.
  bool adds_standby = false, removes_standby = false;
};

// Carries out the change as `command`, such as "site add rpc DIR", under the journal of the directory `site`. If a
// process does not start, the files are put back and the processes that ran before run again.
Result<CertificateReport> apply_site_change(Result<SiteChange> change, const std::string& site,
                                            const std::string& command, const Notify& notify);
// Carries out a change that stops and starts no process, without a journal: while a site is being created.
Result<CertificateReport> apply_site_change(Result<SiteChange> change);

// Keeps other commands from changing some sites until it is destroyed.
class SiteLocks {
 public:
  // Locks one more site. A directory that cannot be opened is skipped: the command reports it better. Errors: in_use.
  Result<void> lock(const std::string& site);

  // Set if resuming a journal has completed the caller's own change, which must then not be planned again.
  std::optional<CertificateReport> completed;

 private:
  std::vector<FileDescriptor> descriptors_;
};

// Locks the sites for `command` and carries out the steps left in their journals. Errors: in_use, and those of the
// steps.
Result<SiteLocks> lock_sites(const std::set<std::string>& sites, const std::string& command, const Notify& notify);

}  // namespace hanse::admin
