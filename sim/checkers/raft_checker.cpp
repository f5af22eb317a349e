// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/checkers/raft_checker.hpp"

#include <algorithm>

#include "sim/checkers/chain_checker.hpp"
#include "sim/host.hpp"

namespace hanse::sim {
namespace {

bool has_durable_entry(const Disk& disk, Epoch epoch, raft::Term term, BlockNumber number) {
  return std::ranges::any_of(disk.log(), [&](const LogEntry& one) {
    const auto* entry = std::get_if<raft::EntryRecord>(&one.record);
    return entry && entry->term == term && entry->proposal.head.epoch == epoch &&
           entry->proposal.head.number == number &&
           std::ranges::equal(one.bodies, hashes_of(entry->proposal), {}, &ModelTransaction::hash);
  });
}

}  // namespace

void RaftChecker::on_leaves(const Host& host, const ordering::Message& message, NodeNumber to) {
  if (const auto* one = std::get_if<raft::VoteRequest>(&message)) check(host, *one);
  if (const auto* one = std::get_if<raft::VoteReply>(&message)) check(host, *one, to);
  if (const auto* one = std::get_if<raft::AppendEntry>(&message)) check(host, *one);
  if (const auto* one = std::get_if<ordering::Commit>(&message)) check(host, *one);
  if (const auto* one = std::get_if<raft::AppendReply>(&message); one && one->is_voting)
    speaks_in(host, {one->epoch, one->term});
}

// Returns the durable record, which may be of a later term that was synced together with this one.
raft::TermRecord RaftChecker::speaks_in(const Host& host, TermId term) {
  raft::TermRecord durable;
  for (const LogEntry& entry : host.disk().log())
    if (const auto* record = std::get_if<raft::TermRecord>(&entry.record)) durable = *record;
  if (const Epoch epoch = host.disk().head_outcome().state.epoch; epoch > durable.epoch) durable = {.epoch = epoch};
  if (TermId(durable.epoch, durable.term) < term)
    known_.violate("durable-before-sent", "n{} speaks in e{} t{} before it is durable", host.node(), term.first,
                   term.second);
  TermId& reached = reached_[host.node()];
  if (term < reached)
    known_.violate("no-vote-in-a-left-view", "n{} speaks in e{} t{}, but had reached e{} t{}", host.node(), term.first,
                   term.second, reached.first, reached.second);
  reached = term;
  return durable;
}

void RaftChecker::votes_for(const Host& host, TermId term, NodeNumber candidate) {
  const raft::TermRecord durable = speaks_in(host, term);
  if (TermId(durable.epoch, durable.term) == term && !durable.voted_for)
    known_.violate("durable-before-sent", "n{} votes in t{} without a record of it", host.node(), term.second);
  if (const NodeNumber first = terms_[term].voted_for.try_emplace(host.node(), candidate).first->second;
      first != candidate)
    known_.violate("no-double-vote", "n{} votes for n{} and n{} in t{}", host.node(), first, candidate, term.second);
}

void RaftChecker::check(const Host& host, const raft::VoteRequest& request) {
  const TermId term{request.epoch, request.term};
  if (request.is_pre_vote) {
    speaks_in(host, term);
    terms_[term].pre_votes[host.node()].insert(host.node());
    return;
  }
  votes_for(host, term, host.node());
  for (BlockNumber number = host.decided() + 1; number <= request.log.number; ++number)
    if (!has_durable_entry(host.disk(), request.epoch, request.log.term, number))
      known_.violate("log-matching", "n{} counts n{} to its log of t{}, whose leader never gave it that", host.node(),
                     number, request.log.term);
  raft::LogEnd& named = terms_[term].candidates[host.node()];
  named = std::max(named, request.log);
  TermFacts& before = terms_[{request.epoch, request.term - 1}];
  const bool has_led = before.leader && before.leader->node == host.node();
  if (!has_led && known_.weight(request.epoch, before.pre_votes[host.node()]) < known_.quorum(request.epoch))
    known_.violate("pre-vote", "n{} begins t{} without pre-votes of a majority", host.node(), request.term);
}

void RaftChecker::check(const Host& host, const raft::VoteReply& reply, NodeNumber to) {
  const TermId term{reply.epoch, reply.term};
  speaks_in(host, term);
  if (!reply.is_granted) return;
  if (reply.is_pre_vote) {
    terms_[term].pre_votes[to].insert(host.node());
    return;
  }
  votes_for(host, term, to);
  const ordering::Commit& own = last_commit_[host.node()];
  if (own.epoch == reply.epoch && may_be_decided(own) &&
      terms_[term].candidates[to] < raft::LogEnd{own.view, own.number})
    known_.violate("log-up-to-date", "n{} votes for n{}, whose log ends before its own Commit of n{} in t{}",
                   host.node(), to, own.number, own.view);
}

bool RaftChecker::may_be_decided(const ordering::Commit& vote) const {
  Hash proposal = vote.proposal;
  BlockNumber number = vote.number;
  for (; number > known_.reference_head(); --number) proposal = known_.head(proposal)->parent;
  return known_.reference(number).proposal == proposal;
}

void RaftChecker::check(const Host& host, const raft::AppendEntry& message) {
  const TermId term{message.epoch, message.term};
  TermFacts& facts = terms_[term];
  speaks_in(host, term);
  const Leadership claimed{host.node(), host.life(), message.inherited};
  if (facts.leader && facts.leader != claimed)
    return known_.violate("one-leader", "n{} leads e{} t{}, which n{} has led", host.node(), message.epoch,
                          message.term, facts.leader->node);
  if (message.entry) has_entry(host, term, message.entry->head.number, known_.hash_of(message.entry->head));
  if (std::exchange(facts.leader, claimed) || message.term == 0) return;
  votes_for(host, term, host.node());
  Weight votes = 0;
  for (const auto& [voter, candidate] : facts.voted_for)
    if (candidate == host.node()) votes += known_.weight(message.epoch, voter);
  if (votes < known_.quorum(message.epoch))
    known_.violate("elected", "n{} leads t{} with votes of weight {}", host.node(), message.term, votes);
  leaders_are_complete(message.epoch);
}

void RaftChecker::has_entry(const Host& host, TermId term, BlockNumber number, const Hash& proposal) {
  if (terms_[term].entries.try_emplace(number, proposal).first->second != proposal)
    known_.violate("log-matching", "n{} has a second entry for n{} in t{}", host.node(), number, term.second);
}

void RaftChecker::check(const Host& host, const ordering::Commit& vote) {
  const TermId term{vote.epoch, vote.view};
  TermFacts& facts = terms_[term];
  const raft::TermRecord durable = speaks_in(host, term);
  if (!facts.entries.contains(vote.number))
    return known_.violate("log-matching", "n{} commits n{}, which t{} has no entry for", host.node(), vote.number,
                          vote.view);
  has_entry(host, term, vote.number, vote.proposal);
  if (durable.epoch == vote.epoch && durable.log_term < vote.view)
    known_.violate("own-term", "n{} commits n{} in t{} with the log of t{}", host.node(), vote.number, vote.view,
                   durable.log_term);
  for (BlockNumber number = host.disk().head() + 1; number <= std::max(vote.number, facts.leader->inherited); ++number)
    if (!has_durable_entry(host.disk(), vote.epoch, vote.view, number))
      known_.violate("durable-before-sent", "n{} commits n{} in t{}, but n{} is not durable there with its bodies",
                     host.node(), vote.number, vote.view, number);
  if (const ordering::Commit& lost = forgotten_commit_[host.node()];
      lost.number > 0 && TermId(lost.epoch, lost.view) >= term)
    known_.violate("lost-log", "n{} commits in t{}, whose earlier Commits it has forgotten", host.node(), vote.view);
  ordering::Commit& last = last_commit_[host.node()];
  if (std::tie(last.epoch, last.view, last.number) < std::tie(vote.epoch, vote.view, vote.number)) last = vote;
  facts.commits[vote.number].insert(host.node());
  if (known_.weight(vote.epoch, facts.commits[vote.number]) < known_.quorum(vote.epoch)) return;
  chain_.decided_by_votes(*known_.head(vote.proposal), vote.proposal, vote.header, vote.view);
  facts.decided = std::max(facts.decided, vote.number);
  leaders_are_complete(vote.epoch);
}

// What a majority has committed in a term, every later leader inherits.
void RaftChecker::leaders_are_complete(Epoch epoch) {
  BlockNumber decided = 0;
  for (auto at = terms_.lower_bound({epoch, 0}); at != terms_.end() && at->first.first == epoch; ++at) {
    const TermFacts& facts = at->second;
    if (facts.leader && facts.leader->inherited < decided)
      known_.violate("leader-complete", "n{} leads t{} without n{}", facts.leader->node, at->first.second, decided);
    decided = std::max(decided, facts.decided);
  }
}

}  // namespace hanse::sim
