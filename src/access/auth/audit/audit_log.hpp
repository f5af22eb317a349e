// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Writes a process's audit log as hash-chained JSON lines. record() only queues an event, so it may be called on an I/O
// thread; the log's own thread writes and syncs. Thread-safe.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "access/auth/audit/audit_event.hpp"
#include "base/log.hpp"
#include "base/metrics.hpp"

namespace hanse::auth {

// Returns the audit log's directory within the directory of a node or RPC service.
inline std::string audit_directory(const std::string& process_directory) { return process_directory + "/audit"; }

// The [audit] section of the policy in force.
struct AuditRules {
  bool records_reads = false;
  bool guards_sends = false;  // No transaction is accepted while the log is failing.
  bool writes_ahead = false;  // A transaction's record is durable before the node gets the transaction.
};

class AuditLog {
 public:
  // Creates nothing until the first event. `metrics` must outlive the log.
  AuditLog(std::string directory, Registry& metrics, Log log);
  ~AuditLog();  // Writes the queued events.

  // Never blocks. A flood of denials is aggregated. Events that do not fit in the queue are counted, and the count is
  // recorded as soon as the log can be written. Reads and logins are dropped first, and changes only well after
  // is_failing() has become true.
  void record(AuditEvent event);
  // Returns true while the log cannot be written or its queue is full. It is cheap enough to call for each request.
  bool is_failing() const;
  std::optional<std::string> problem() const;  // Says why the log is failing.
  // Describes a loss of records that has not been acknowledged. The log checks its files once a second.
  std::optional<std::string> open_loss() const;
  // Replaces a secret file once the events recorded so far are durable. A later call supersedes one that is waiting.
  void save_after_sync(std::string path, std::string bytes);

  // Calls `then` on the log's thread once the events recorded so far are durable, or with the result of check_sending()
  // if they cannot be written. Callbacks run in order and must not block. An event must have been recorded.
  void when_durable(std::move_only_function<void(Result<void>)> then);
  void wait_for_callbacks();  // Returns once every callback of when_durable() has run and been destroyed.

  void set_rules(AuditRules rules);
  bool writes_ahead() const;
  bool records_reads() const;
  Result<void> check_sending() const;  // Errors: unreachable, if no transaction may be accepted now.

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

// Appends one event and syncs it, for a command. It is safe while a node writes to the same log. Errors: io, corrupt.
Result<void> append_audit_event(const std::string& directory, const AuditEvent& event);
// Ends the alert about a loss by recording who has dealt with it, and why. Returns the loss, or an empty text if there
// was none. It is safe while a node writes to the same log. Errors: io, corrupt, bad_encoding.
Result<std::string> acknowledge_audit_loss(const std::string& directory, AuditEvent event);
// Returns the advice for an alert about a loss.
std::string audit_loss_fix(const std::string& directory);

}  // namespace hanse::auth
