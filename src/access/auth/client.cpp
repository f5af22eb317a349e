// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "access/auth/client.hpp"

#include "base/hex.hpp"
#include "base/utc_time.hpp"

namespace hanse::auth {

Client::Client(PrincipalPtr principal, const Credential& credential, const Policy& policy, AuditLog& audit)
    : principal_(std::move(principal)),
      audit_(audit),
      port_(credential.port),
      address_(credential.address),
      only_logs_(policy.only_logs) {}

Result<void> Client::authorise(const Action& action) const {
  if (is_revoked_) return fail(Code::refused, "access denied: the credential has expired or changed; reconnect");
  if (const Decision decision = decide(caller(), action); !is_allowed(decision)) {
    const std::string reason =
        caller().name.empty() ? "the request has no valid credential" : explain(caller(), action, decision);
    record_denial(action, reason);
    if (!only_logs_) return fail(Code::refused, "access denied: {}", reason);
  } else if (action.access.method_class == MethodClass::send) {
    auto allowed = audit_.check_sending();
    if (!allowed) record_denial(action, allowed.error().text);
    if (!only_logs_) return allowed;
  }
  return {};
}

Result<void> Client::admit(const Action& action, std::uint64_t cost, std::size_t request_bytes) {
  if (auto allowed = authorise(action); !allowed) {
    charge_rejected(request_bytes);
    return allowed;
  }
  if (const auto& budget = principal_->budget) {
    const TimeMs now_ms = wall_clock_ms();
    if (const auto throttled = budget->admit(caller().role->limits, cost + request_bytes / kBytesPerUnit, now_ms)) {
      TRY(throttle(*throttled, action.method));
      budget->admit_over_limit();
    }
  }
  principal_->counters.allowed.add();
  return {};
}

void Client::finish(std::uint64_t extra_cost) const {
  if (principal_->budget) principal_->budget->finish(extra_cost);
}

void Client::charge_rejected(std::size_t request_bytes) {
  const auto& budget = principal_->budget;
  if (!budget || only_logs_) return;
  const auto throttled = budget->admit(caller().role->limits, 1 + request_bytes / kBytesPerUnit, wall_clock_ms());
  if (throttled) static_cast<void>(throttle(*throttled, ""));  // The request keeps its own error.
  else budget->finish(0);
}

Result<void> Client::check_budget() {
  if (!principal_->budget || only_logs_) return {};
  const auto throttled = principal_->budget->check(caller().role->limits, wall_clock_ms());
  return throttled ? throttle(*throttled, "") : Result<void>();
}

Result<std::shared_ptr<Budget>> Client::open_websocket() {
  if (!principal_->budget || principal_->budget->open_websocket(caller().role->limits)) return principal_->budget;
  TRY(throttle({"websockets"}, "open WebSocket"));
  return std::shared_ptr<Budget>();
}

// The items of a batch make one record between them.
Result<void> Client::throttle(const Throttled& throttled, std::string_view method) {
  principal_->counters.rate_limited.add();
  const std::string reason =
      fmt::format("the client has reached the `{}` limit of the role {}", throttled.limit, caller().role->name);
  if (only_logs_ || retry_after_s_.exchange(throttled.retry_after_s) == 0)
    record({.kind = AuditKind::denial,
            .action = std::string(method),
            .outcome = only_logs_ ? "would-deny" : "rate-limited",
            .detail = reason});
  if (only_logs_) return {};
  return fail(Code::rate_limited, "{}; retry in {} s", reason, throttled.retry_after_s);
}

std::optional<std::uint32_t> Client::take_retry_after_s() {
  if (retry_after_s_ == 0) return std::nullopt;
  return std::max(1U, retry_after_s_.exchange(0));
}

void Client::record(AuditEvent event) const {
  event.source = name_of(port_);
  event.caller = caller().name;
  event.address = address_;
  audit_.record(std::move(event));
}

bool Client::is_recorded_read(const Action& action) const {
  const MethodClass method_class = action.access.method_class;
  return method_class != MethodClass::status && method_class != MethodClass::send && audit_.records_reads();
}

void Client::record_read(const Action& action, bool has_succeeded, std::string parameters) const {
  if (!is_recorded_read(action)) return;
  record({.kind = AuditKind::read,
          .action = std::string(action.method),
          .group = std::string(action.group.value_or("")),
          .target = std::string(action.topic.value_or("")),
          .outcome = has_succeeded ? "ok" : "failed",
          .detail = std::move(parameters)});
}

void Client::record_denial(const Action& action, std::string reason) const {
  principal_->counters.denied.add();
  record({.kind = AuditKind::denial,
          .action = std::string(action.method),
          .group = std::string(action.group.value_or("")),
          .target = action.sender ? to_hex0x(*action.sender) : std::string(action.topic.value_or("")),
          .outcome = only_logs_ ? "would-deny" : "denied",
          .detail = std::move(reason)});
}

}  // namespace hanse::auth
