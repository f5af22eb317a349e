// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Records what the console's users do, and searches the record.
//
// Changes and logins go to the database's `audit` table, which the `audit` method and older releases read. If the node
// has a hash-chained audit log, they go there too, together with denials and reads. The table `audit_chained` lists the
// rows that were sent to both, so that a search can show each event once. Thread-safe.
#pragma once

#include "access/auth/audit/audit_log.hpp"
#include "access/auth/audit/audit_search.hpp"
#include "server/console/database.hpp"
#include "server/console/users.hpp"

namespace hanse::console {

// What a handler adds to the record of its request. It must not contain secrets.
struct AuditNote {
  std::string caller;  // The signed-in user.
  std::string detail;
  std::string sender = {};  // The account that signed a transaction.
};

struct AuditedRequest {
  std::string method;
  Json arguments = Json::object();  // From Arguments::summary().
  AuditNote note = {};
  std::optional<Error> error = {};
  bool is_denied = false;  // The caller lacked the required role.
  bool is_read = false;
};

// Describes a request as an entry of the hash-chained log.
auth::AuditEvent audit_event_of(const Visitor& visitor, const AuditedRequest& request);

class AuditTrail {
 public:
  // `chain` is NodeContext::audit. A log in the node's directory is searched even while `chain` returns null.
  AuditTrail(Database& database, std::function<auth::AuditLog*()> chain, std::string node_directory, Log log);

  // Records a change or a login, whether or not it succeeded. A failure to write is logged.
  void record(const Visitor& visitor, const AuditedRequest& request, TimeMs now_ms);
  // Records an event that clients can repeat at will. Only the chained log takes it, because it aggregates floods.
  void record_in_chain(auth::AuditEvent event) const;

  // In these functions, `service` is the subdirectory of an RPC service, which has a log of its own, or empty.
  // Returns the matching entries of the chained log, newest first, followed by the rows that are only in the database.
  // Errors: io, bad_request (an invalid cursor).
  Result<Json> search(const auth::AuditQuery& query, const std::string& service = "") const;
  // Verifies the newest part of the chained log, and that it contains `checkpoint`. Errors: io.
  Result<Json> verify(const std::optional<auth::AuditHead>& checkpoint, const std::string& service = "") const;
  // Ends the alert about lost records, and returns its text, which is empty if there was no alert. Errors: io, corrupt.
  Result<std::string> acknowledge(const Visitor& visitor, std::string reason, const std::string& service) const;

 private:
  std::string directory_of(const std::string& service) const;
  void start_marking_rows();
  Result<void> append_rows(const auth::AuditQuery& query, std::int64_t before_id, Json& page) const;

  Database& database_;
  const std::function<auth::AuditLog*()> chain_;
  const std::string node_directory_;
  const Log log_;
  std::mutex record_mutex_;  // Keeps a row from being marked unless its event went to the chained log.
  bool marks_rows_ = false;
};

}  // namespace hanse::console
