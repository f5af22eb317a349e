// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The guard against risky changes to a group (docs/operate/risks.md). It runs a client's transaction on the latest
// state, and looks at what the transaction did rather than at how the client encoded it.
//
// The result depends on what one node knows, such as who is online. It may therefore decide only whether that node
// takes the transaction from a client. Gossip, proposals and execution must never use it.
#pragma once

#include <map>
#include <set>

#include "protocol/scheduling.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::node {

// Starts the keyless accounts that a proposal for a new group abolishes (admin/governance/group_proposal.hpp).
inline constexpr std::string_view kFoundingMark = "hanse";

// What a node knows about the members of its group.
struct MemberFacts {
  NodeId self;
  std::vector<PeerHead> peers = {};     // The connected members.
  std::vector<NodeId> non_voting = {};  // Those that cannot vote at the moment, which may include `self`.
};

// Fails with Code::refused and Error::risks if the transaction has risks that it does not accept
// (protocol/ports/accepted_risks.hpp). The text names the command that accepts them. Other errors: io, corrupt.
// Only transactions to a contract for which can_change_group() is true are checked.
Result<void> check_change_risks(const Transaction& tx, const ledger::LedgerView& view, const MemberFacts& facts,
                                TimeMs now_ms);

// Returns a sentence that names the blocks at risk, or nothing if the remaining members have all that the leaving ones
// have. `oldest_blocks` lists the connected nodes. A leaving node that is not listed may have any block.
std::optional<std::string> history_at_risk(const std::set<NodeId>& members, const std::set<NodeId>& leaving,
                                           const std::map<NodeId, BlockNumber>& oldest_blocks);

}  // namespace hanse::node
