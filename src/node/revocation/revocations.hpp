// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a process has revoked, as a value. revocation_record.hpp stores and enforces it.
//
// Certificates are revoked by their CA's signed lists, which cannot be lifted. Everything else has a name:
//
//   client:NAME                       `revoked = yes` in the access policy
//   key:ID  certificate:ISSUER/NAME   a credential of such a client, or one that was removed from the policy
//   key:ID until TIME                 a key whose life was shortened
//   token:ISSUER/ID  account:0x...    an entry of `denied` in the access policy
//   node:ID                           an entry of [p2p] deny
//   ca:NAME/FINGERPRINT               a CA that a command has distrusted
//
// Each name counts how often it was revoked or lifted. The higher count wins a merge, so copies can be merged in any
// order, and an older copy undoes neither a revocation nor a lift.
#pragma once

#include <set>

#include "access/auth/policy/policy.hpp"
#include "access/auth/policy/policy_files.hpp"

namespace hanse::node {

using RevocationNames = std::set<std::string>;

struct Revocations {
  std::map<std::string, std::uint64_t> changes = {};  // A name is revoked while its count is odd.
  std::string lists = {};                             // PEM

  bool operator==(const Revocations&) const = default;
  bool contains(const std::string& name) const;
  RevocationNames names(std::string_view prefix = {}) const;  // Returns those that are revoked.
  void revoke(const RevocationNames& revoked);
  // Lifting a key also lifts its end. Lifting a client also lifts the credentials that `policy` lists for it.
  void lift(const RevocationNames& lifted, const auth::Policy& policy = {});
  void merge(const Revocations& other);  // Ignores lists that cannot be parsed.
};

// The text has a line `KIND VALUE` for each revoked name, and `# COUNT KIND VALUE` for each count above 1. It leaves
// out the lists.
std::string revocations_text(const Revocations& record);
Revocations parse_revocations(std::string_view text);

RevocationNames revoked_by_policy(const auth::Policy& policy);
RevocationNames revoked_by_deny_list(const std::vector<std::string>& node_ids);
// Returns the credentials that `before` accepts and that `after` rejects or lets expire earlier.
RevocationNames withdrawn_credentials(const auth::Policy& before, const auth::Policy& after);
// Returns the names of the CAs in a PEM text, or none if it is invalid.
RevocationNames authority_names(std::string_view bundle);

// Returns the revoked names that the policy would admit.
RevocationNames undone_revocations(const auth::Policy& policy, const Revocations& record);
// A policy that admits one is an old copy, whose other rules are out of date too, so it counts as invalid. Fails with
// bad_config for such a policy, and names `path`.
Result<void> check_keeps_revocations(const auth::Policy& policy, const std::string& path, const Revocations& record);
// Returns the policy, edited so that it rejects what the record revokes. Errors: bad_config, if it is invalid.
Result<auth::PolicyFiles> with_revocations(auth::PolicyFiles files, const Revocations& record);
// Returns the deny list with the revoked nodes that it lacks.
std::vector<std::string> with_revoked_nodes(std::vector<std::string> node_ids, const Revocations& record);
// Returns true if `lists` has every certificate that the record revokes and that one of `authorities` issued.
bool has_revoked_certificates(const std::string& lists, const std::string& authorities, const Revocations& record);

}  // namespace hanse::node
