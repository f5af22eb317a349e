// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/whole/vote_watch.hpp"

#include <algorithm>

#include "base/hex.hpp"
#include "crypto/suite.hpp"

namespace hanse::whole {
namespace {

template <class Kind, class Holds>
bool some_record(const DurableLog& disk, const Holds& holds) {
  return std::ranges::any_of(disk.records(), [&](const auto& one) {
    const auto* record = std::get_if<Kind>(&one.second);
    return record && holds(*record);
  });
}

bool is_covered(const DurableLog& disk, Epoch epoch, View view, BlockNumber number) {
  return disk.head() >= number || some_record<pbft::VoteBound>(disk, [&](const pbft::VoteBound& bound) {
           return bound.epoch == epoch && bound.view == view && bound.number >= number;
         });
}

template <class Message>
std::pair<Epoch, View> position_of(const Message& message) {
  if constexpr (std::same_as<Message, pbft::PrePrepare>) return {message.proposal.head.epoch, message.view};
  else if constexpr (std::same_as<Message, pbft::ViewChange>) return {message.list.epoch, message.list.view};
  else if constexpr (raft::TermMessage<Message>) return {message.epoch, message.term};
  else return {message.epoch, message.view};
}

}  // namespace

void VoteWatch::check_successor(NodeNumber node, const DurableLog& disk, Epoch epoch) {
  for (const ordering::Message& message : remembered_[node]) check_successor(node, message, disk, epoch);
}

// Records of earlier views and epochs may be gone with good reason. The record with which a node falls silent takes the
// place of that of its view.
void VoteWatch::check_successor(NodeNumber node, const ordering::Message& message, const DurableLog& disk,
                                Epoch epoch) {
  if (some_record<ordering::VotesLostRecord>(disk, [](const auto&) { return true; })) return;
  const auto position = std::visit([](const auto& one) { return position_of(one); }, message);
  if (position >= std::max(disk.view(), {epoch, 0})) leaves(node, message, disk);
}

void VoteWatch::leaves(NodeNumber from, const ordering::Message& message, const DurableLog& disk) {
  std::visit([&](const auto& one) { check(from, one, disk); }, message);
}

void VoteWatch::once(NodeNumber from, const char* kind, Epoch epoch, View view, BlockNumber number, const Hash& said) {
  const auto [at, is_new] = said_.try_emplace({from, kind, epoch, view, number}, said);
  if (!is_new && at->second != said)
    violations_.add("one vote", "node {} sends two {} for epoch {}, view {}, number {}: {} and {}", from, kind, epoch,
                    view, number, to_hex(at->second).substr(0, 8), to_hex(said).substr(0, 8));
}

void VoteWatch::check(NodeNumber from, const pbft::PrePrepare& vote, const DurableLog& disk) {
  const ProposalHead& head = vote.proposal.head;
  const Hash hash = proposal_hash(group_.suite, group_.chain_id, group_.group_id, head);
  once(from, "PrePrepares", head.epoch, vote.view, head.number, hash);
  if (!is_covered(disk, head.epoch, vote.view, head.number))
    violations_.add("durable before sent", "node {} sends a PrePrepare for {} in view {} above its bound", from, head.number,
                    vote.view);
}

void VoteWatch::check(NodeNumber from, const pbft::Prepare& vote, const DurableLog& disk) {
  once(from, "Prepares", vote.epoch, vote.view, vote.number, vote.proposal);
  if (!is_covered(disk, vote.epoch, vote.view, vote.number))
    violations_.add("durable before sent", "node {} sends a Prepare for {} in view {} above its bound", from, vote.number,
                    vote.view);
}

void VoteWatch::check(NodeNumber from, const ordering::Commit& vote, const DurableLog& disk) {
  Bytes both = to_bytes(vote.proposal);
  append(both, vote.header);
  once(from, "Commits", vote.epoch, vote.view, vote.number, keccak256(both));
  if (disk.head() >= vote.number) return;
  const Hash empty = payload_hash_of(group_.suite, {});  // of a block without transactions, which has no bodies
  const auto is_stored = [&](const ProposalHead& head, View view, const Hash& header) {
    return head.epoch == vote.epoch && view == vote.view && header == vote.header &&
           proposal_hash(group_.suite, group_.chain_id, group_.group_id, head) == vote.proposal &&
           disk.has_payload(vote.number, head.payload_hash) &&
           (head.payload_hash == empty || disk.has_bodies(vote.number, head.payload_hash));
  };
  const auto as_prepared = [&](const auto& one) { return is_stored(one.proposal.head, one.prepared.view, one.header); };
  const auto as_entry = [&](const auto& one) { return is_stored(one.proposal.head, one.term, one.header); };
  const bool recorded =
      some_record<pbft::PreparedRecord>(disk, as_prepared) || some_record<raft::EntryRecord>(disk, as_entry);
  if (!recorded)
    violations_.add("durable before sent", "node {} sends a Commit for {} in view {} without its prepared record or bodies",
                    from, vote.number, vote.view);
}

void VoteWatch::check(NodeNumber from, const pbft::ViewChange& message, const DurableLog& disk) {
  view_recorded(from, "a ViewChange", message.list.epoch, message.list.view, disk);
}
void VoteWatch::check(NodeNumber from, const pbft::NewView& message, const DurableLog& disk) {
  view_recorded(from, "a NewView", message.epoch, message.view, disk);
}

// A term has one leader, so its entries are filed under node 0 whoever sends them.
void VoteWatch::check(NodeNumber from, const raft::AppendEntry& message, const DurableLog& disk) {
  view_recorded(from, "an AppendEntry", message.epoch, message.term, disk);
  if (!message.entry) return;
  const ProposalHead& head = message.entry->head;
  once(0, "entries", message.epoch, message.term, head.number,
       proposal_hash(group_.suite, group_.chain_id, group_.group_id, head));
}

void VoteWatch::view_recorded(NodeNumber from, const char* kind, Epoch epoch, View view, const DurableLog& disk) {
  if (disk.view() < std::pair(epoch, view))
    violations_.add("durable before sent", "node {} sends {} of epoch {}, view {} without a record of it", from, kind,
                    epoch, view);
}

}  // namespace hanse::whole
