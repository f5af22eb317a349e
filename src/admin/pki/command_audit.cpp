// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/command_audit.hpp"

#include <pwd.h>
#include <unistd.h>

#include "access/auth/audit/audit_log.hpp"
#include "admin/pki/certificate_files.hpp"
#include "base/text_encoding.hpp"

namespace hanse::admin {

std::string operator_name() {
  const passwd* const user = ::getpwuid(::geteuid());
  const std::string name = user != nullptr ? user->pw_name : fmt::format("uid {}", ::geteuid());
  const char* const original = std::getenv("SUDO_USER");
  return original != nullptr && *original != '\0' ? fmt::format("{} (sudo by {:.64})", name, printable(original))
                                                  : name;
}

void audit_command(const std::string& folder, auth::AuditEvent event, CertificateReport& report) {
  event.source = "cli";
  event.caller = operator_name();
  event.outcome = "ok";
  if (const auto recorded = auth::append_audit_event(auth::audit_directory(folder), event); !recorded)
    report.next.push_back("the change was NOT RECORDED in the audit log: " + recorded.error().text);
}

}  // namespace hanse::admin
