// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The commands that create and edit access policies. Each applies to all holders in a directory (policy_holders.hpp)
// and goes through run_policy_change(), whose errors it returns.
#pragma once

#include "admin/access/policy_change.hpp"

namespace hanse::admin {

constexpr std::int64_t kKeyDays = 90, kKeyDaysMax = 36'500;

// Gives each node without a policy the starter policy, or the conf/access.ini that it already has.
Result<PolicyReport> init_policy(const std::string& folder, bool only_logs);
// Validates the policies and Web3 TLS files on disk, and puts them into force.
Result<PolicyReport> reload_policy(const std::string& folder);

struct ClientRequest {
  std::string folder, name;
  std::string role = {};
  std::vector<std::string> accounts = {};
  std::string certificate_file = {};  // If set, add_policy_client() lists this certificate and creates no key.
  std::string key_file = {};          // If set, it receives the new key.
  std::int64_t days = kKeyDays;
  bool never_expires = false;
  std::string overlap = "0";  // How long older keys stay valid after a rotation.
  std::string key_id = {};    // If set, revoke_policy_client() removes only this key.
};

struct ClientReport {
  PolicyReport policy;
  std::optional<auth::KeyEntry> entry = {};  // That of the new key.
  std::string key = {};  // The secret. It is empty if there is no new key, or if it was written to the key file.
};

// Adds a client. For an existing client with the same role, it can add a certificate. Errors: in_use, not_found.
Result<ClientReport> add_policy_client(const ClientRequest& request, TimeMs now_ms);
// Adds a key, shortens the life of older keys to the overlap and drops expired keys. Errors: not_found, refused.
Result<ClientReport> rotate_client_key(const ClientRequest& request, TimeMs now_ms);
// Marks the client as revoked, or removes one key. Errors: not_found.
Result<ClientReport> revoke_policy_client(const ClientRequest& request, TimeMs now_ms);

// Parses "0", or a number followed by s, m, h or d. Errors: bad_request.
Result<TimeMs> parse_overlap_ms(std::string_view text);

}  // namespace hanse::admin
