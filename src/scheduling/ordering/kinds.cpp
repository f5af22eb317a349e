// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "scheduling/ordering/kinds.hpp"

#include "protocol/bound_hash.hpp"
#include "scheduling/ordering/pbft/pbft.hpp"
#include "scheduling/ordering/raft/raft.hpp"

namespace hanse::ordering {

std::unique_ptr<Replica> make_replica(const Start& start, Limits limits) {
  if (consensus_of(start.config) == ConsensusKind::raft) return std::make_unique<raft::Raft>(start, limits);
  return std::make_unique<pbft::Pbft>(start, limits);  // a rotating committee is the sealers of its epoch
}

BlockNumber history_needed(ConsensusKind kind) { return kind == ConsensusKind::raft ? 0 : pbft::kLeaderHistory; }

bool is_signed(const Message& message) {
  return std::visit([]<class Kind>(const Kind&) { return !raft::TermMessage<Kind>; }, message);
}

Hash commit_digest(const GroupName& group, const Commit& vote) {
  return bound_hash_of(group.suite, "hanse.commit.v1", group.chain_id, group.group_id, vote);
}

Hash digest_of(const GroupName& group, const Message& message) {
  if (const auto* one = std::get_if<Commit>(&message)) return commit_digest(group, *one);
  if (const auto* one = std::get_if<pbft::Prepare>(&message)) return prepare_digest(group, *one);
  if (const auto* one = std::get_if<pbft::PrePrepare>(&message)) return pre_prepare_digest(group, *one);
  if (const auto* one = std::get_if<pbft::ViewChange>(&message)) return claim_list_digest(group, one->list);
  CHECK(is_signed(message));
  return new_view_digest(group, std::get<pbft::NewView>(message));
}

const Proposal* proposal_in(const Message& message) {
  if (const auto* one = std::get_if<pbft::PrePrepare>(&message)) return &one->proposal;
  if (const auto* one = std::get_if<raft::AppendEntry>(&message); one && one->entry) return &*one->entry;
  return nullptr;
}

bool is_redundant_vote(const Settled& settled, const Message& message) {
  const auto* vote = std::get_if<pbft::Prepare>(&message);
  return vote && vote->epoch == settled.epoch && vote->view == settled.view && vote->number > settled.decided &&
         vote->number <= settled.prepared;
}

bool is_stale_vote(const Settled& settled, const Message& message) {
  const auto number = [](const auto& vote) -> std::optional<BlockNumber> {
    if constexpr (requires { vote.number; }) return vote.number;
    else if constexpr (requires { vote.proposal.head; }) return vote.proposal.head.number;
    else return std::nullopt;
  };
  return std::visit(number, message).value_or(settled.decided + 1) <= settled.decided;
}

const Proposal* proposal_in(const Record& record) {
  if (const auto* one = std::get_if<pbft::PreparedRecord>(&record)) return &one->proposal;
  if (const auto* one = std::get_if<raft::EntryRecord>(&record)) return &one->proposal;
  return nullptr;
}

Proposal* proposal_in(Record& record) { return const_cast<Proposal*>(proposal_in(std::as_const(record))); }

std::optional<BlockNumber> number_of(const Record& record) {
  if (const auto* bound = std::get_if<pbft::VoteBound>(&record)) return bound->number;
  if (const Proposal* proposal = proposal_in(record)) return proposal->head.number;
  return std::nullopt;
}

std::pair<Epoch, View> epoch_and_view(const Record& record) {
  if (const auto* bound = std::get_if<pbft::VoteBound>(&record)) return {bound->epoch, bound->view};
  if (const auto* prepared = std::get_if<pbft::PreparedRecord>(&record))
    return {prepared->prepared.epoch, prepared->prepared.view};
  if (const auto* view = std::get_if<pbft::ViewRecord>(&record)) return {view->epoch, view->view};
  if (const auto* term = std::get_if<raft::TermRecord>(&record)) return {term->epoch, term->term};
  return {};
}

bool is_promise(const Record& record) {
  return std::holds_alternative<pbft::VoteBound>(record) || std::holds_alternative<raft::TermRecord>(record);
}

}  // namespace hanse::ordering
