// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Records an administrative command in the audit logs of nodes and services, with the operating system's user. The
// record is durable before the command has any effect, so neither a kill nor a full disk can hide what it did.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "access/auth/audit/audit_event.hpp"
#include "base/notify.hpp"
#include "base/result.hpp"

namespace hanse::admin {

struct CertificateReport;

std::string operator_name();  // Returns the user's name, and that of the user who ran sudo.

// What a command does if it cannot be recorded. A failing log must not keep the operator from revoking a credential.
enum class IfUnrecorded : std::uint8_t { refuse, warn };

// Writes two records to each log: `received` before the effect, and then `ok` or `failed`.
class CommandAudit {
 public:
  explicit CommandAudit(Notify warn);
  explicit CommandAudit(CertificateReport& report);  // Warnings go to `report.next`.
  ~CommandAudit();                                   // Records `failed` unless finish() was called.
  CommandAudit(const CommandAudit&) = delete;
  CommandAudit& operator=(const CommandAudit&) = delete;

  // Adds the log of the process in `folder`. After an error, the command must end without its effect.
  Result<void> begin(const std::string& folder, auth::AuditEvent event, IfUnrecorded policy = IfUnrecorded::refuse);
  // Records `ok`. Unless `detail` is empty, it replaces that of the first record.
  void finish(const std::string& detail = "");

 private:
  Notify warn_;
  std::vector<std::pair<std::string, auth::AuditEvent>> begun_;  // With each log's directory.
};

}  // namespace hanse::admin
