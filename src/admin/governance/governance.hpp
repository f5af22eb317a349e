// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A client of a group's committee. Each node's governance key is stored at node<i>/groups/<id>/governor.pem.
#pragma once

#include <span>

#include "admin/layout/local_node.hpp"
#include "client/requests/group_client.hpp"
#include "computing/precompiled/governance/committee_proposal.hpp"
#include "keys/key_file.hpp"

namespace hanse::admin {

using precompiled::ProposalStatus;
using precompiled::ProposalType;
using precompiled::ProposedChange;

struct NumberedProposal {
  std::uint64_t id = 0;
  precompiled::CommitteeProposal proposal;            // with the votes that count, or did when it was decided
  std::vector<precompiled::CommitteeVote> all_votes;  // in their order; none where the committee has rules 0
};

Result<bool> is_governed(client::GroupClient& group);
Result<Committee> ask_committee(client::GroupClient& group);  // without what only contracts need: since when, requests
Result<std::uint64_t> ask_proposal_count(client::GroupClient& group);
Result<std::uint64_t> ask_last_proposal(client::GroupClient& group, const ProposedChange& about);  // 0: there was none
Result<NumberedProposal> ask_proposal(client::GroupClient& group, const Committee& committee,
                                      std::uint64_t id);  // not_found

// Selects the signing keys: one named account, or by default the governor keys in the directories of `nodes`.
struct Signers {
  std::string from, accounts;  // as for `hanse contract send`
  const std::vector<LocalNode>& nodes;
};
// Errors: not_found, which names the governors.
Result<std::vector<KeyPair>> keys_of(const Signers& signers, const std::string& group, Suite suite,
                                     const Committee& committee);

// A period as the user gave it: in seconds, in blocks, or not at all.
struct WantedPeriod {
  std::optional<BlockNumber> blocks;
  std::optional<std::int64_t> seconds;
};
// Without a value from the user, it takes the seconds of `usual` if the group supports times, and otherwise the blocks.
// Errors: not_supported, if the user gave a time and the group lacks Feature::timed_governance.
Result<precompiled::Period> choose_period(client::GroupClient& group, const WantedPeriod& wanted,
                                          const precompiled::Period& usual);

struct WantedProposal {
  std::vector<ProposedChange> changes;
  WantedPeriod period = {};
};
// Looks among the latest proposals for an open one with exactly these changes.
Result<std::optional<NumberedProposal>> find_open(client::GroupClient& group, const Committee& committee,
                                                  const std::vector<ProposedChange>& changes);
// The first key proposes, or votes for an open proposal of the same changes; the others vote until it is decided.
Result<NumberedProposal> propose(client::GroupClient& group, const Committee& committee, std::span<const KeyPair> keys,
                                 const WantedProposal& wanted);
struct WantedVote {
  std::uint64_t id = 0;
  bool agrees = true;
};
// Votes on the proposal, skipping keys that have already voted.
Result<NumberedProposal> vote(client::GroupClient& group, const Committee& committee, std::span<const KeyPair> keys,
                              const WantedVote& wanted);
Result<void> withdraw(client::GroupClient& group, const KeyPair& key, std::uint64_t id);
// Requests new signers for the governor of these keys. Returns false if more of its signers must request the same.
Result<bool> set_signers(client::GroupClient& group, std::span<const KeyPair> keys, const Governor& wanted);

// "tx_count_limit = 2000", "make node 04ab12cd… an observer".
std::string words_of(const ProposedChange& change);
std::string words_of(const precompiled::CommitteeProposal& proposal);  // of all its changes
std::string headline_of(const precompiled::CommitteeProposal& proposal);
std::vector<std::string> missing_votes(const NumberedProposal& proposal,
                                       const Committee& committee);  // a governor each
// "2 of 4 agree, 0 disagree; two thirds required. Not voted yet: 0x…, 0x…"
std::string votes_text(const NumberedProposal& proposal, const Committee& committee);

}  // namespace hanse::admin
