// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Asks a primary whether its standby has the files that a takeover needs. It also knows a standby on another machine.
#pragma once

#include "admin/pki/certificate_files.hpp"

namespace hanse::admin {

// Accepts any process that is not the primary of a pair. Errors: refused, with the cause and the fix.
Result<void> check_standby_is_fit(const LocalProcess& process);

// Lets the process in `folder` serve with its own access files, although its former primary had other ones
// (server/standby/stale_access.hpp). Errors: not_found (nothing is recorded), io.
Result<CertificateReport> accept_access_files(const std::string& folder);

}  // namespace hanse::admin
