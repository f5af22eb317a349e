// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A caller whose credential has been verified, with the state that all its requests share. Thread-safe.
#pragma once

#include <mutex>

#include "access/auth/budget.hpp"
#include "access/auth/policy/decision.hpp"
#include "base/metrics.hpp"

namespace hanse::auth {

// Callers that are not configured clients share the counters of their issuer, or of their kind.
struct RequestCounters {
  Counter& allowed;
  Counter& denied;
  Counter& rate_limited;
};

class Principal {
 public:
  Principal(Caller verified, TimeMs until_ms, std::shared_ptr<Budget> own_budget, RequestCounters own_counters)
      : caller(std::move(verified)), expires_ms(until_ms), budget(std::move(own_budget)), counters(own_counters) {}

  // Returns the role's confinement in a group that the process serves. It is computed at the first call.
  std::shared_ptr<const Confinement> confinement(Suite suite, const std::string& group) const {
    const std::lock_guard lock(confinements_mutex_);
    auto& cached = confinements_[{suite, group}];
    if (!cached) cached = std::make_shared<Confinement>(confinement_of(caller, suite, group));
    return cached;
  }

  const Caller caller;
  const TimeMs expires_ms;
  const std::shared_ptr<Budget> budget;  // Null if the role has no limits. The caller's other credentials share it.
  const RequestCounters counters;

 private:
  mutable std::mutex confinements_mutex_;
  // Shared with requests and subscriptions.
  mutable std::map<std::pair<Suite, std::string>, std::shared_ptr<const Confinement>> confinements_;
};
using PrincipalPtr = std::shared_ptr<const Principal>;  // Shared by the cache and the requests in progress.

}  // namespace hanse::auth
