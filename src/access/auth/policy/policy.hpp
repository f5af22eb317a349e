// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A node's access policy: its roles, and which credential gets which role (docs/reference/access-policy.md). The policy
// is local to a node. It is not part of consensus.
#pragma once

#include <bitset>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>

#include "access/auth/policy/method_class.hpp"
#include "access/auth/tokens/issuer_settings.hpp"
#include "access/auth/tokens/wallet_login.hpp"

namespace hanse::auth {

inline constexpr TimeMs kNeverMs = std::numeric_limits<TimeMs>::max();

// The limits of one caller in one process. Zero means unlimited.
struct Limits {
  std::uint64_t rate = 0;   // Cost units per second.
  std::uint64_t burst = 0;  // The units that an idle caller can save up.
  std::uint64_t daily_quota = 0;
  std::uint64_t concurrent_requests = 0;
  std::uint64_t websockets = 0;

  bool operator==(const Limits&) const = default;
};

// A function that a confined reader may call. Without a signature and a selector, it means the whole contract.
struct ContractFunction {
  Address contract;
  std::string signature = {};  // Canonical. Its selector depends on the group's crypto suite.
  Bytes selector = {};
  std::optional<std::vector<std::string>> groups = {};  // Patterns. If not set, it applies in all of the role's groups.

  bool operator==(const ContractFunction&) const = default;
};

// In a pattern, a final `*` matches any text. A list that is not set allows everything.
struct Role {
  std::string name;
  std::bitset<kMethodClassNames.size()> classes = {};
  std::vector<std::string> methods = {}, denied_methods = {};        // patterns
  std::optional<std::vector<std::string>> groups = {}, topics = {};  // patterns
  std::optional<std::vector<Address>> senders = {};                  // The caller's own accounts may send as well.
  bool is_confined = false;
  std::vector<ContractFunction> functions = {};
  Limits limits = {};

  bool operator==(const Role&) const = default;
};
using RolePtr = std::shared_ptr<const Role>;  // Shared with callers, which can outlive the policy.

struct KeyEntry {
  Hash hash;
  TimeMs expires_ms = kNeverMs;

  bool operator==(const KeyEntry&) const = default;
};

struct ClientEntry {
  RolePtr role;
  std::vector<Address> accounts;
  std::vector<KeyEntry> keys;
  std::vector<std::string> certificates;  // "ISSUER/NAME", by common names
  bool is_revoked = false;
};

struct IssuerEntry {
  struct Mapping {
    RolePtr role;
    std::vector<std::string> groups;
  };

  IssuerSettings settings;
  std::vector<Mapping> mappings;    // The first one that lists a group of the token applies.
  RolePtr default_role;             // Null: a token without a listed group is rejected.
  std::vector<std::string> denied;  // Subjects and token IDs.
};

struct WalletEntry {
  WalletSettings settings;
  RolePtr role;
  std::vector<Address> denied;
};

struct Policy {
  bool only_logs = false;  // Denials are recorded, but the requests are served.
  // The roles of callers without a credential, and of certificates that no client lists. Null means that such callers
  // are rejected.
  RolePtr anonymous_role, certificate_role;
  std::vector<std::string> trusted_proxies;  // in the form of canonical_range()
  bool audits_reads = false;
  bool audits_ahead = false;         // A transaction is recorded durably before the node gets it.
  bool sends_without_audit = false;  // Transactions are accepted while the audit log cannot be written.
  std::map<std::string, RolePtr, std::less<>> roles;
  std::map<std::string, ClientEntry, std::less<>> clients;
  std::vector<IssuerEntry> issuers;
  std::optional<WalletEntry> wallet;
};

bool matches_pattern(std::string_view pattern, std::string_view text);
bool is_policy_name(std::string_view name);  // Checks the name of a role, client, contract or issuer.
// Returns an IP address in one spelling, with IPv4-mapped addresses as IPv4, or nothing for other text.
std::optional<std::string> canonical_address(const std::string& text);

// Lists what differs between two policies, for the audit log. It names sections, and never quotes a value.
std::string describe_changes(const Policy& before, const Policy& after);

}  // namespace hanse::auth
