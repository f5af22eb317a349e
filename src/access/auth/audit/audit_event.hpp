// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One entry of the audit log, before it gets its time, sequence number and hash. No field may contain a secret.
#pragma once

#include <cstdint>
#include <string>

namespace hanse::auth {

enum class AuditKind : std::uint8_t {
  change,  // A transaction, a policy change or an administrative action.
  denial,  // A request was rejected, or would have been in `mode = log`.
  login,   // A successful sign-in.
  read,    // Recorded only on request.
};

// Empty fields are left out of the record.
struct AuditEvent {
  AuditKind kind = AuditKind::change;
  std::string source = {};   // web3, native, console, cli or node
  std::string caller = {};   // A client's name, `ISSUER/SUBJECT`, a console user or a user of the operating system.
  std::string address = {};  // The caller's IP address.
  std::string action = {};   // An RPC method, a console method or a command.
  std::string group = {};
  std::string target = {};   // What the action applies to, such as a contract, a topic or a client.
  std::string outcome = {};  // ok, failed, denied, would-deny or rate-limited
  std::string detail = {};   // The reason for a denial or failure, or a summary of the change.
  std::string transaction = {};
  std::string sender = {};  // The account that signed the transaction.
};

}  // namespace hanse::auth
