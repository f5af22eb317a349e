// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Verifies the ID token that ends an OpenID Connect sign-in (OpenID Connect Core 1.0, section 3.1.3.7).
// discovery.hpp fetches the endpoints and the keys. Fetch the keys for each sign-in, so that they are never stale.
#pragma once

#include <string>
#include <vector>

#include "access/auth/tokens/key_set.hpp"
#include "protocol/types.hpp"

namespace hanse::auth {

struct IdTokenRules {
  std::string issuer;
  std::string client_id;  // `aud` must contain it, and `azp`, if present, must equal it.
  std::string nonce;      // The value that the authorisation request carried. It must not be empty.
  // Claim names, or paths such as `realm_access.roles`. An empty name reads nothing.
  std::string name_claim = {}, groups_claim = {};
  bool is_refreshed = false;  // The token came with a refreshed access token, so it needs no nonce (section 12.2).
};

struct IdToken {
  std::string subject;
  std::string name;  // Empty if the claim is absent or not a string.
  std::vector<std::string> groups;
  bool has_groups_claim = false;
  bool has_groups_overage = false;  // The provider omitted the groups claim because it is too long, as Entra ID does.
  TimeMs expires_ms = 0;
};

// Errors: refused. The text never quotes the token.
Result<IdToken> verify_id_token(std::string_view token, const KeySet& keys, const IdTokenRules& rules, TimeMs now_ms);

// Returns the groups in a UserInfo response, which must be about `subject` (section 5.3.2). Errors: bad_encoding.
Result<std::vector<std::string>> groups_in_user_info(std::string_view json, std::string_view subject,
                                                     std::string_view groups_claim);

}  // namespace hanse::auth
