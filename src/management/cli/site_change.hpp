// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A change to a site, planned in full before anything is touched, and then made whole or not at all.
#pragma once

#include "management/cli/certificate_files.hpp"
#include "management/cli/config_text.hpp"
#include "management/cli/site_folder.hpp"

namespace hanse::cli {

// The members stand in the order in which they are carried out.
struct SiteChange {
  std::vector<std::string> new_folders;  // which must not exist yet
  CertificateChange files;
  Processes stops;
  Processes restarts;  // one at a time, and only those that run
  Processes starts;
  Processes reloads;                         // by SIGHUP
  std::vector<std::string> retired_folders;  // are moved into removed/ beside them
  CertificateReport report;

  // Plans edits of a process's config.ini. Errors: io, and what the process would say of the result.
  Result<void> edit(const LocalProcess& process, const std::vector<ConfigEdit>& edits);
};

// When a process does not start, the files are put back and what ran before runs again.
Result<Answer> apply_site_change(Result<SiteChange> change);

// Runs `command` while no other one changes this folder's site. Errors: in_use.
Result<Answer> with_site_locked(const std::string& folder, const std::function<Result<Answer>()>& command);

}  // namespace hanse::cli
