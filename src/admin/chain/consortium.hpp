// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The steps by which independent organisations form a chain. Each organisation runs them in its own directory, and they
// exchange only requests and invitations, which hold no secrets.
#pragma once

#include "admin/chain/chain_assembly.hpp"
#include "admin/chain/chain_entry.hpp"
#include "admin/chain/organisation.hpp"

namespace hanse::admin {

struct OrganisationGovernor {
  Suite suite;
  Address address;
  std::string key_file;
};
// Creates an organisation's directory with its CA, and returns its governor accounts. With `sm` there is one for SM2.
Result<std::vector<OrganisationGovernor>> create_organisation(const std::string& folder, const std::string& name,
                                                              bool sm);

struct OrganisationNodeRequest {
  std::string host;                    // where other nodes reach the node
  std::vector<std::string> key_files;  // one for each suite; if empty, keys are generated
  std::size_t first_index = 0;
  ChainPlan plan;
};
struct OrganisationNode {
  RequestedNode files;
  NodeRequest request;
};
// Creates the organisation's next node and the request that the other organisations need.
Result<OrganisationNode> create_organisation_node(const Organisation& organisation,
                                                  const OrganisationNodeRequest& options);

struct AssembleRequest {
  std::string folder;
  std::vector<std::string> requests;  // the request files of all nodes, in any order
  ChainPlan plan;                     // its chain id and groups are taken from the local nodes
  bool open = false;                  // without a committee
  Risks accepted = {};
};
struct AssembledChain {
  Assembly assembly;
  CertificateReport report;
};
// Derives the geneses from the requests and installs them. Fails with bad_config if a local node's request is missing.
Result<AssembledChain> assemble_chain(const AssembleRequest& options);

// Writes the result of invite() to `file`.
Result<Invitation> write_invitation(const std::string& folder, const std::vector<std::string>& groups,
                                    const std::string& file, const std::vector<std::string>& peers);

struct JoinedChain {
  Invitation chain;
  CertificateReport report;
};
// Installs the invitation in `file` in the local nodes.
Result<JoinedChain> join_chain(const std::string& folder, const std::string& file, Risks accepted);

struct OrganisationTrustRequest {
  std::string folder;
  std::string who;  // the request file of one of its nodes; distrust also accepts the organisation's name
  Risks accepted = {};
};
struct TrustedOrganisation {
  NodeRequest newcomer;
  std::vector<LocalNode> nodes;
  CertificateReport report;
};
// Lets the local nodes accept and dial the organisation. Fails with bad_config if the request is for another chain.
Result<TrustedOrganisation> trust_organisation(const OrganisationTrustRequest& options);

struct DistrustedOrganisation {
  std::string name;
  std::vector<LocalNode> nodes;
  CertificateReport report;
};
// Removes the organisation's CAs and known addresses from the local nodes. It has the errors of distrust().
Result<DistrustedOrganisation> distrust_organisation(const OrganisationTrustRequest& options);

}  // namespace hanse::admin
