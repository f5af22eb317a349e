// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decides which chain an organisation's approved nodes belong to, and which CAs and peers they use.
#pragma once

#include <optional>

#include "admin/chain/chain_assembly.hpp"
#include "admin/pki/certificate_files.hpp"

namespace hanse::admin {

struct ChainChoice {
  bool creates = false;                   // assembles the chain from the organisation's nodes and `member_files`
  std::vector<std::string> member_files;  // the request files of the other founders
  ChainPlan plan;                         // its chain ID and groups are taken from the nodes
  bool open = false;                      // without a committee
  std::string invitation_file;            // of an existing chain to join
  Risks accepted = {};
};

// Returns the chain that `choice` creates or joins, merged into `current`. If `choice` does neither, it returns
// `current`. `nodes` must not be empty. Errors: wrong_genesis, bad_config, and those of reading the files.
Result<std::optional<Invitation>> choose_chain(const ChainChoice& choice, const std::vector<SavedRequest>& nodes,
                                               std::optional<Invitation> current);

// Fails with bad_config unless the chain has the node's chain ID and all its groups.
Result<void> check_node_fits(const NodeRequest& node, const Invitation& chain);
void add_peer(Invitation& chain, const std::string& address);

// Adds what `file` contains: another organisation's node request, CA certificates or revocation lists. A request is
// also copied to `folder`, where distrust_in_chain() finds its address. Errors: bad_config, bad_certificate, io.
Result<void> trust_in_chain(const std::string& folder, const std::string& file, Invitation& chain,
                            CertificateChange& change);
// Removes an organisation's CAs and known addresses, or the CA of that name. Errors: not_found.
Result<void> distrust_in_chain(const std::string& folder, const std::string& name, Invitation& chain);

// Returns where an organisation's directory keeps the request of its own or another organisation's node.
std::string request_file_in(const std::string& folder, const NodeRequest& node);

}  // namespace hanse::admin
