// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/pki/command_audit.hpp"

#include <pwd.h>
#include <unistd.h>

#include <tuple>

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

CommandAudit::CommandAudit(Notify warn) : warn_(std::move(warn)) {}

CommandAudit::CommandAudit(CertificateReport& report)
    : warn_([&report](const std::string& line) { report.next.push_back(line); }) {}

CommandAudit::~CommandAudit() {
  for (auto& [log, event] : begun_) {
    event.outcome = "failed";
    std::ignore = auth::append_audit_event(log, event);  // The command reports its own error.
  }
}

Result<void> CommandAudit::begin(const std::string& folder, auth::AuditEvent event, IfUnrecorded policy) {
  event.source = "cli";
  event.caller = operator_name();
  event.outcome = "received";
  std::string log = auth::audit_directory(folder);
  const auto recorded = auth::append_audit_event(log, event);
  if (recorded) {
    begun_.emplace_back(std::move(log), std::move(event));
  } else if (policy == IfUnrecorded::warn) {
    warn_("the change was NOT RECORDED in the audit log: " + recorded.error().text);
  } else {
    return fail(recorded.error(), "{} was refused, because the audit log cannot be written: {}", event.action,
                recorded.error().text);
  }
  return {};
}

void CommandAudit::finish(const std::string& detail) {
  for (auto& [log, event] : std::exchange(begun_, {})) {
    event.outcome = "ok";
    if (!detail.empty()) event.detail = detail;
    if (const auto recorded = auth::append_audit_event(log, event); !recorded)
      warn_("the audit log has the command, but not its success: " + recorded.error().text);
  }
}

}  // namespace hanse::admin
