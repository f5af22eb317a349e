// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// One authenticated HTTP request or WebSocket connection. It applies decide() and the caller's limits to each action,
// and writes the audit log. Its rights never change: the gate closes a connection whose rights would. Thread-safe.
#pragma once

#include <atomic>

#include "access/auth/audit/audit_log.hpp"
#include "access/auth/credential.hpp"
#include "access/auth/principal.hpp"

namespace hanse::auth {

inline constexpr std::uint64_t kBytesPerUnit = 16u << 10;

class Client {
 public:
  // `audit` must outlive the client. Only the policy's mode is kept.
  Client(PrincipalPtr principal, const Credential& credential, const Policy& policy, AuditLog& audit);

  const Caller& caller() const { return principal_->caller; }
  const Principal& principal() const { return *principal_; }
  bool has_mode_of(const Policy& policy) const { return only_logs_ == policy.only_logs; }
  // These two do not restrict anything in `mode = log`.
  bool sees_group(std::string_view group) const { return only_logs_ || allows_group(*caller().role, group); }
  bool is_confined() const { return !only_logs_ && caller().role->is_confined; }
  // Decides without recording anything, for a response that omits what the caller may not see.
  bool allows(const Action& action) const { return only_logs_ || is_allowed(decide(caller(), action)); }

  // Decides, and records a denial. Errors: refused, with a text that starts with "access denied: ".
  Result<void> authorise(const Action& action) const;
  // Does the same, then counts the request and charges `cost`. Call finish() once for each request that is admitted.
  // Errors: refused, rate_limited.
  Result<void> admit(const Action& action, std::uint64_t cost, std::size_t request_bytes = 0);
  void finish(std::uint64_t extra_cost) const;
  // Charges for a request that is denied or malformed, so that such requests are no way round the limits.
  void charge_rejected(std::size_t request_bytes);
  // Fails with rate_limited if the caller is in debt, so that a request can be rejected before it is parsed.
  Result<void> check_budget();
  // Counts a WebSocket connection, and returns the budget to release it from, if any. Errors: rate_limited.
  Result<std::shared_ptr<Budget>> open_websocket();
  // Returns the seconds to wait, if a limit has rejected a request since the last call.
  std::optional<std::uint32_t> take_retry_after_s();

  // Fills in the caller, the address and the source.
  void record(AuditEvent event) const;
  AuditLog& audit_log() const { return audit_; }
  void record_denial(const Action& action, std::string reason) const;
  bool is_recorded_read(const Action& action) const;  // Returns true if the policy audits this action as a read.
  // Records the action if is_recorded_read(). `parameters` says what was read.
  void record_read(const Action& action, bool has_succeeded, std::string parameters = {}) const;
  void revoke() { is_revoked_ = true; }  // Denies all further actions.

 private:
  Result<void> throttle(const Throttled& throttled, std::string_view method);

  const PrincipalPtr principal_;
  AuditLog& audit_;
  const Port port_;
  const std::string address_;
  const bool only_logs_;
  std::atomic<bool> is_revoked_ = false;
  std::atomic<std::uint32_t> retry_after_s_ = 0;
};
// Shared by a connection and its requests in progress. Null means that there is no policy.
using ClientPtr = std::shared_ptr<Client>;

}  // namespace hanse::auth
