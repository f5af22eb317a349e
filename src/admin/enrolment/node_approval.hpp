// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The operator's side of nodes that generate their own keys. The organisation's directory gains these files:
//
//   enrolments/NAME.json    each node's bundle, from which its certificates can be renewed
//   ORG-NAME.request        each node's request, for the other organisations
//   approval/               what the nodes need (approval_files.hpp)
#pragma once

#include "admin/enrolment/approved_chain.hpp"
#include "admin/pki/authority_files.hpp"

namespace hanse::admin {

struct ApprovalRequest {
  std::string folder;                     // the organisation's directory
  std::vector<std::string> bundle_files;  // may be empty, and may repeat nodes that are already approved
  ChainChoice chain;
  std::vector<std::string> trusted_files, distrusted_names;  // see trust_in_chain() and distrust_in_chain()
  std::vector<std::string> forgotten_nodes;                  // removed before the bundles are read
  bool renews = false;                                       // also reissues certificates that still fit
  AuthorityOptions authority;
};

struct Approval {
  std::string folder;
  std::vector<SavedRequest> nodes;
  std::optional<Invitation> chain;  // empty until a chain is created or joined
  CertificateReport report;
};

// Approves new and changed enrolments, and brings the approval up to date with the CA and its revocation list. It
// writes all files or none, and changes nothing when repeated. It never certifies a revoked key. Errors: refused (a
// known node has new consensus keys, or a node's own CA would be distrusted), bad_config, and those of the steps.
Result<Approval> approve_nodes(const ApprovalRequest& request);

}  // namespace hanse::admin
