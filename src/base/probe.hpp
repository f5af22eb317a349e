// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Situations inside the cores that every long simulated run must reach: a rule that was never needed was never tested.
// They are counted in the simulator's own build of the cores only (-DHANSE_PLANTS, as planted bugs are); everywhere else
// PROBE(x) is nothing. The simulator adds those that it sees from outside (sim/probes.hpp) and names what was missed.
#pragma once

#ifndef HANSE_PLANTS

#define PROBE(name) static_cast<void>(0)

#else

#include <cstddef>
#include <cstdint>

#define PROBE(name) ::hanse::probe::hit(::hanse::probe::Core::name)

// clang-format off
// name, the situation
#define HANSE_CORE_PROBES(probe)                                                                    \
  probe(new_view_cut_at_gap, "a NewView is truncated at a gap")                                     \
  probe(new_view_cut_at_parent, "a NewView is truncated at a parent mismatch")                      \
  probe(several_proposed_again, "one NewView re-proposes several blocks")                           \
  probe(list_left_out, "a NewView omits a list whose bodies are unavailable")                       \
  probe(list_out_of_reach, "a NewView omits a list above its sender's decided height")              \
  probe(joined_higher_view, "a replica joins a view change backed by weight > f")                   \
  probe(early_proposal_taken, "a proposal arrives before its NewView")                              \
  probe(prepared_unseen, "peers prepare a proposal before it arrives")                              \
  probe(certified_unseen, "a proposal is certified before it arrives")                              \
  probe(decided_out_of_view, "a block is decided during a view change")                             \
  probe(result_of_an_old_view, "a Commit from an earlier view is counted")                          \
  probe(timer_stood_still, "the view timer pauses while a block executes")                    \
  probe(left_out_too_long, "a leader is replaced for omitting a transaction")                       \
  probe(patient_while_behind, "a lagging replica delays its view change")                           \
  probe(time_ahead, "a proposal with a future timestamp is deferred")                               \
  probe(time_of_parent_ahead, "a parent forces a future timestamp on a proposal")                   \
  probe(undecided_voided, "an epoch's end voids proposals above it")                                \
  probe(epoch_end_held_up, "nothing is proposed above an executed, undecided epoch end")            \
  probe(commit_repeated, "a Commit is resent after a restart")                                      \
  probe(restored_without_new_view, "a restart in a view whose NewView is not recorded")             \
  probe(stale_answered, "a node in an earlier view is sent the NewView")                          \
  probe(certified_refused, "a fetched block is rejected")                                           \
  probe(certified_of_next_epoch, "a fetched block belongs to a future epoch")                       \
  probe(peer_left_out, "a peer is temporarily excluded from sync")                                  \
  probe(ancestor_not_known, "a proposal waits for its ancestors' results")                          \
  probe(held_though_refused, "a body that the pool rejected is kept for a proposal")                \
  probe(recovered_by_statements, "a replica that lost its log recovers from statements")            \
  probe(next_epoch_begun_before, "a replica that lost its log enters an epoch it may have seen")    \
  probe(raft_leader_kept, "Raft: a pre-vote is rejected while the leader is live")                  \
  probe(raft_log_refused, "Raft: a candidate with a stale log is rejected")                         \
  probe(raft_election_failed, "Raft: an election times out")                                        \
  probe(raft_several_inherited, "Raft: a leader inherits several entries")                          \
  probe(raft_stepped_down, "Raft: a leader steps down after losing its majority")                   \
  probe(raft_entry_sent_again, "Raft: an entry is resent")                                          \
  probe(raft_log_cut, "Raft: a log is truncated to match the leader's")                             \
  probe(raft_led_into_epoch, "Raft: a leader continues into the next epoch")
// clang-format on

namespace hanse::probe {

enum class Core : std::uint8_t {
#define HANSE_PROBE(name, text) name,
  HANSE_CORE_PROBES(HANSE_PROBE)
#undef HANSE_PROBE
};

inline thread_local std::uint64_t* counts = nullptr;   // of the world that this thread runs

inline void hit(Core probe) {
  if (counts) ++counts[static_cast<std::size_t>(probe)];
}

}  // namespace hanse::probe

#endif
