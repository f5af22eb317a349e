// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The record of revocations (revocations.hpp) in a process's directory: revoked.clients has the names, and revoked.crl
// the lists. A process calls load_revocations() before it loads any file that decides who may connect, so a file can
// add to the record and never subtracts from it. Commands write the record through their journal, and the processes of
// a pair merge theirs (settings_sync.hpp).
#pragma once

#include "access/site/config.hpp"
#include "node/config/node_config.hpp"
#include "node/revocation/revocations.hpp"

namespace hanse::node {

inline constexpr const char* kRevokedNamesFile = "revoked.clients";

// The files and settings of one process that can revoke a party or admit it again.
struct RevocationScope {
  std::string folder;
  std::string policy_file;
  std::vector<std::string> bundles;  // The CA files of its ports. Each has a crl.pem beside it.
  std::string site_bundle;           // Only commands record its lists, because they undo a failed change of a site.
  std::vector<std::string> denied_nodes = {};
};
RevocationScope revocation_scope(const NodeConfig& config);
RevocationScope revocation_scope(const site::ServiceConfig& config);

// A directory without a record has an empty one. Errors: io, bad_certificate.
Result<Revocations> read_revocations(const std::string& folder);
// Returns the path and the next text of each file that changes if `added` is merged into the record. Errors: as above.
Result<std::map<std::string, std::string>> plan_record_merge(const std::string& folder, const Revocations& added);
// Writes those files, and returns true if there are any. Errors: as above.
Result<bool> merge_into_record(const std::string& folder, const Revocations& added);

// Returns what the files revoke, as far as they can be read.
Revocations revoked_by_files(const RevocationScope& scope);

// Reads the record into `record`, adds what the files revoke and the credentials that were deleted from the policy, and
// saves it. Then it writes back what a CA file or a crl.pem has lost, and leaves damaged ones for their port to reject.
// After an error the caller must not load those files; `record` then still has what it had, and the additions. Errors:
// io, bad_certificate.
Result<void> load_revocations(const RevocationScope& scope, Revocations& record, const Log& log);

// Calls check_keeps_revocations() for a file. It leaves it to the caller to report other errors in the policy.
Result<void> check_policy_keeps_revocations(const std::string& path, const Revocations& record);
// Does the same with the record of a directory. Errors: also those of read_revocations().
Result<void> check_policy_keeps_revocations(const std::string& path, const std::string& folder);

// Returns the gateway's effective settings, which include the CAs that the record distrusts.
gateway::GatewayConfig served_gateway(const NodeConfig& config);

}  // namespace hanse::node
