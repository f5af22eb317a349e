// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "admin/layout/starter_policy.hpp"

#include <fmt/format.h>

namespace hanse::admin {

// A test removes the `# ` before each example's lines and validates the result, so prose starts with `## `.
std::string starter_policy(bool only_logs) {
  constexpr std::string_view kText = R"(## Who may call this node's RPC ports. See docs/reference/access-policy.md.
## The hanse commands need no entry: they read the token that the node writes to rpc.token in its directory.
## After editing this file, run `hanse client reload DIR`. If the file is invalid, the old policy stays in force.
## Put comments on lines of their own.
## In a list, put a name in double quotes if it contains a comma, as an LDAP DN does.

[access]
## `enforce` rejects requests that the policy does not allow. `log` records them in the audit log, and serves them.
mode = {}
## The role of a trusted client certificate that no [client] section lists. Without it, such certificates are rejected.
# certificates = app
## The role of callers without a credential. Without it, they are rejected.
# anonymous = reader

## The method classes are status, read, send, subscribe, pool, trace, messaging and develop.
[role admin]
classes = *

[role app]
classes = status, read, send, subscribe, messaging

[role reader]
classes = status, read, subscribe

## Example: a role with a rate limit. Each caller may spend 200 cost units per second, and save up 1,000.
# [role partner]
# classes = status, read
# rate = 200
# burst = 1000

## Example: accept access tokens from an OpenID Connect provider, and map its groups to roles.
# [issuer company]
# issuer = https://login.example.com/realms/company
# audience = hanse
# groups_claim = groups
# role.admin = ledger-operators
# role.reader = auditors

## Example: a confined role sees only the data of the caller's own accounts, and calls only the listed functions.
## Add such a client with `hanse client add DIR NAME --role customer --account ADDRESS`.
# [contract token]
# address = 0x5FbDB2315678afecb367f032d93F642f64180aa3
# groups = group0
# functions = decimals(), transfer(address,uint256)
#
# [role customer]
# classes = status, read, send
# confined = yes
# contracts = token

## `hanse client add` appends the clients below. The file stores only the hashes of their keys.
)";
  return fmt::format(kText, only_logs ? "log" : "enforce");
}

std::string new_node_policy() {
  constexpr std::string_view kExample = "# certificates = app";
  std::string text = starter_policy(false);
  return text.replace(text.find(kExample), kExample.size(), "certificates = admin");
}

}  // namespace hanse::admin
