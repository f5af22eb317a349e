// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Records an administrative command in the audit log of a node or service, with the operating system's user.
#pragma once

#include "access/auth/audit/audit_event.hpp"

namespace hanse::admin {

struct CertificateReport;

std::string operator_name();  // Returns the user's name, and that of the user who ran sudo.

// A full disk must not keep the operator from revoking a credential, so a failure is only added to `report`.
void audit_command(const std::string& folder, auth::AuditEvent event, CertificateReport& report);

}  // namespace hanse::admin
