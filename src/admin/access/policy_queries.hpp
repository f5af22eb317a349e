// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the access policies in a directory, for `hanse client list` and `hanse client explain`. It changes nothing.
#pragma once

#include "admin/access/policy_status.hpp"

namespace hanse::admin {

enum class ClientStatus : std::uint8_t { active, revoked, expired, no_credential };
ClientStatus client_status(const auth::ClientEntry& client, TimeMs now_ms);
std::string_view client_status_name(ClientStatus status);

// These fail with not_found, and then list the names that the policy has.
Result<auth::RolePtr> find_policy_role(const auth::Policy& policy, const std::string& name);
Result<auth::ClientEntry> find_policy_client(const auth::Policy& policy, const std::string& name);
// Fails with not_found, and names `hanse client init`, unless at least one holder has a policy.
Result<void> check_has_policy(const std::string& folder, const PolicyHolders& holders);

struct PolicyListing {
  std::vector<SharedPolicy> policies;  // There is more than one if the holders differ.
  std::vector<std::string> warnings;   // They name holders that differ, and whatever is saved but not in force.
  std::vector<std::string> notes;      // They name access that no policy controls.
};
// Lists the policy that each running node enforces, and the file of each stopped one. Errors: those of
// find_readable_policy_holders(), check_has_policy() and load_policy().
Result<PolicyListing> list_policies(const std::string& folder);

struct AccessQuery {
  std::string method;
  std::string client = {}, role = {};  // Exactly one is set.
  std::optional<std::string> group = {}, sender = {}, topic = {};
};
struct AccessExplanation {
  bool is_allowed = false;
  bool is_served = false;  // In log mode, a denied request is served too.
  std::string role, reason;
  auth::Limits limits = {};
  std::vector<std::string> notes = {};  // Further conditions, which the query did not test.
};
// Errors: not_found (an unknown method, client or role), bad_request.
Result<AccessExplanation> explain_access(const auth::Policy& policy, const AccessQuery& query, TimeMs now_ms);

}  // namespace hanse::admin
