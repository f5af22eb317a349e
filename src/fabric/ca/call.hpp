// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the handler of a route works with, and the handlers. A handler returns the response's `result`. If it fails, its
// changes are rolled back. Only this module's sources include this header.
#pragma once

#include "fabric/ca/authority.hpp"
#include "fabric/ca/messages.hpp"

namespace hanse::fabric::ca {

struct Call {
  const Settings& settings;
  const Issuer& issuer;
  Registry& registry;
  Exchange& exchange;
  const Target& target;
  const Members body;
  const std::int64_t now_s;

  Identity caller = {};
  CertificateId caller_certificate = {};
  std::string subject = {};       // The identity, affiliation or certificate that was changed, for the log.
  bool commits_on_error = false;  // A wrong password must be counted although the request fails.
  bool needs_hash = false;

  // These fail and set `needs_hash` until the exchange has the hash.
  Result<bool> is_password_of(const Identity& identity, const std::string& password);
  // Hashes a new secret, or a random one if `secret` is empty. Returns the secret.
  Result<std::string> set_secret(Identity& identity, const std::string& secret, Reason if_invalid);

  // Passes on a list that was read with a limit of list_max + 1, unless it is longer than list_max.
  template <class List>
  Result<List> within_limit(Result<List> list) const {
    if (!list || std::ssize(*list) <= settings.list_max) return list;
    return reject(kTooManyRows, "The request matches more than {} entries; narrow it, or raise list_max in ca.ini",
                  settings.list_max);
  }
};

// authentication.cpp. These set `caller`.
Result<void> authenticate_by_password(Call& call);
Result<void> authenticate_by_token(Call& call);

using Handler = Result<Json>(Call& call);

// enrollment.cpp
Handler get_info, enroll, reenroll;
// identities.cpp
Handler register_identity, add_identity, list_identities, get_identity, modify_identity, remove_identity;
// affiliations.cpp
Handler add_affiliation, list_affiliations, get_affiliation, rename_affiliation, remove_affiliation;
// certificates.cpp
Handler revoke, generate_crl, list_certificates;
// pseudonyms.cpp
Handler issue_pseudonyms;

// Writes all revocations to kRevocationFile, if there are any. Call it in a transaction, so that another process cannot
// replace the file with an older list.
Result<void> save_revocation_list(const Settings& settings, const Issuer& issuer, Registry& registry,
                                  std::int64_t now_s);
// Removes an identity and revokes its certificates.
Result<void> delete_identity(Call& call, const std::string& id, std::string_view reason);
// Revokes an identity's pseudonyms. Expired ones stay off the revocation list, which would link them to their owner,
// unless the settings ask for them.
Result<void> revoke_pseudonyms(Call& call, const std::string& owner, std::int64_t reason);

}  // namespace hanse::fabric::ca
