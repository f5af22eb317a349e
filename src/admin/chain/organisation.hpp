// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An organisation's folder. It makes all its keys itself, and none has to leave it:
//
//   ca/ca.crt ca.key                its own authority, <name>-ca
//   sdk/ca.crt sdk.crt sdk.key      for its programs that connect to its nodes over TLS
//   recovery.key                    opens the keys in its nodes' backups
//   governor.pem, governor-sm.pem   the accounts that govern groups of either suite for it
//   <name>-node<i>.request          what the others get of a node (node_request.hpp)
//   node<i>/                        as in a chain's folder (chain_files.hpp). groups/<id>/governor.pem is a link to the
//   account
//                                   above, so that a node that is moved to its machine does not take it along
#pragma once

#include "admin/layout/chain_files.hpp"
#include "crypto/x509/x509.hpp"

namespace hanse::admin {

struct Organisation {
  std::string folder, name;
  x509::Identity authority;
};

// Creates the directory, with a governor account for each suite. Errors: bad_config, io.
Result<void> write_organisation(const std::string& folder, const std::string& name, const std::vector<Suite>& suites);
Result<Organisation> load_organisation(const std::string& folder);
std::string governor_file(Suite suite);  // "governor.pem"

// Loads the organisation's governor key for this suite, and creates the key if it is missing.
Result<KeyPair> load_governor(const std::string& folder, Suite suite);

// Returns the CA's certificate and its SM2 twin, without the certificates of parent CAs. Errors: bad_certificate.
Result<std::string> own_certificates(std::string_view chain);

struct RequestedNode {
  std::string folder, request_file;
};
// Creates the organisation's next node for the chain and groups of `plan`, its request to join, and any missing
// governor account. `host` is where other organisations reach the node. Errors: bad_config, io.
Result<RequestedNode> request_node(const Organisation& organisation, ChainPlan plan, const std::string& host,
                                   TimeMs now_ms, std::span<const KeyPair> node_keys = {},  // by suite; none: new ones
                                   std::size_t first_index = 0);

}  // namespace hanse::admin
