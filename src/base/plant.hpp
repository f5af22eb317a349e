// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Planted bugs: ways to get the cores wrong on purpose, so that the simulator can prove that its checkers find them.
// They exist only in the simulator's own build of the cores (-DHANSE_PLANTS); everywhere else PLANTED(x) is the
// constant false, the table below is not compiled, and the branch behind it is gone. One is selected for the whole
// process, before any core runs. docs/internals/testing/untrusted-input.md says which published incident each stands
// for. In a core: if (PLANTED(small_quorum)) … — always beside the right way, never instead of it.
#pragma once

#ifndef HANSE_PLANTS

#define PLANTED(name) false

#else

#include <span>
#include <string_view>

#define PLANTED(name) (::hanse::plant::selected == ::hanse::plant::Name::name)

// Seconds of each core until it must be caught. Sanitizers make everything that much slower.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
namespace hanse::plant { inline constexpr double kCaughtWithinSeconds = 600; }
#else
namespace hanse::plant { inline constexpr double kCaughtWithinSeconds = 60; }
#endif

// clang-format off
// name, what is wrong then. In cores:
#define HANSE_PLANT_TABLE(plant)                                                                                       \
  plant(small_quorum, "a quorum is 2f + 1 of the weight instead of W - f")                                             \
  plant(commit_not_durable, "a Commit is sent before its prepared record is logged")                                   \
  plant(view_not_durable, "a view is requested and entered without being logged")                                      \
  plant(newview_ignored, "in a view > 0 the leader's own proposal is prepared instead of the re-proposed one")         \
  plant(newview_not_needed, "a restarted node votes in a view > 0 without its NewView")                                \
  plant(epoch_at_execution, "the epoch is switched when the ending block is executed, not when it is decided")         \
  plant(epoch_end_not_durable, "votes are sent in a new epoch before the old one's last block is durable")             \
  plant(epoch_end_ignored, "blocks after an undecided epoch end get votes in the old epoch")                           \
  plant(hash_from_wire, "a received payload hash is trusted instead of recomputed")                                    \
  plant(double_vote_after_restart, "a restart loses the height bound on sent Prepares and PrePrepares")                \
  plant(bound_not_raised, "Prepares and PrePrepares are sent above the recorded bound")                                \
  plant(commit_after_view_change, "a Commit is sent in a view that was already left")                                  \
  plant(any_view_prepared, "a NewView picks any claim instead of the one with the highest view")                       \
  plant(last_view_claims, "a ViewChange claims only what was prepared in the view just left")                          \
  plant(one_tip, "a NewView chooses one tip by (view, number) and takes its ancestors along")                          \
  plant(base_believed, "a NewView trusts the first list for the epoch's first parent hash")                             \
  plant(no_ancestor_rule, "Commit(n) does not wait for Commit(n - 1) of the same view")                                \
  plant(prepare_without_parent, "Prepare(n) does not check what was prepared at n - 1")                                \
  plant(mix_views, "Commits of different views make one certificate")                                                  \
  plant(signer_counted_twice, "a duplicate signer in a certificate is counted twice")                                  \
  plant(new_view_by_few, "f + 1 ViewChanges make a NewView instead of a quorum")                                       \
  plant(sync_unchecked, "a fetched block is accepted without checking its certificate")                                \
  plant(nested_unchecked, "the signatures inside a NewView are not checked")                                           \
  plant(run_twice, "a proposal may repeat a transaction that an ancestor executed")                                    \
  plant(ancestor_other_view, "Commit(n) accepts a Commit(n - 1) from another view")                                    \
  plant(ancestor_prepare_only, "Commit(n) requires only Prepare(n - 1)")                                               \
  plant(votes_below_base, "a NewView allows votes at or below its decided height")                                     \
  plant(base_unproved, "a NewView's decided height needs no certificate")                                              \
  plant(epoch_not_bound, "proposals and Prepares from another epoch are accepted")                                     \
  plant(old_weights, "the previous epoch's sealers and weights remain in use")                                         \
  plant(one_drags_all, "a single ViewChange moves a replica to any later view")                                        \
  plant(numbers_unbounded, "votes for any number are kept, however far above the window")                              \
  plant(votes_unbounded, "each sealer's Commits are kept for an unlimited number of views")                            \
  plant(view_changes_unbounded, "ViewChange messages are never discarded")                                             \
  plant(proposals_unbounded, "every proposal received during a view change is kept")                                   \
  plant(strangers_count, "a non-sealer's vote is counted as a sealer's")                                               \
  plant(missing_part_crashes, "a ViewChange without its proof stops the process")                                      \
  plant(dropped_stays_listed, "a dropped proposal's transactions are not requeued")                                    \
  plant(left_out_forgotten, "transactions skipped by block_gas_limit count as executed")                               \
  plant(delivered_twice, "a block that votes decide while sync fetches it is handed to the ledger twice")              \
  plant(abort_forgets_decision, "no block is decided during a view change")                                            \
  plant(leaders_forgotten, "a restarted node forgets which leaders failed")                                            \
  plant(sync_waits_for_ever, "sync never times out on a peer that withholds advertised blocks")                        \
  plant(late_time_refused, "a future timestamp is rejected even when the parent requires it")                          \
  plant(promise_forgotten, "a replica votes in views below the one that its statement names")                          \
  plant(claims_left_out, "recovery uses the claims of only one statement")                                             \
  plant(wrong_clock_trusted, "a clock's jump counts even after it was corrected, and a leader ignores other clocks")   \
  plant(idle_group_waits, "an idle group makes no blocks for a sealer that has lost its votes")                        \
  plant(stale_copy_leads, "a sealer proposes without checking whether its peers have newer blocks")                    \
  /* in the simulator's host: */                                                                                       \
  plant(bodies_not_durable, "the host does not sync bodies with the prepared record")                                  \
  plant(sends_do_not_wait, "the host sends messages before the preceding Persist is durable")                          \
  plant(restart_forgets_run, "a restarted node does not remember which transactions were run")                         \
  plant(append_in_two, "consensus records are dropped before the block is in the ledger")                              \
  plant(reads_see_undecided, "the host serves reads from an executed but undecided block")                             \
  plant(told_at_execution, "a client is notified when its transaction is executed, not decided")                       \
  plant(digest_believed, "a received signing digest is trusted instead of recomputed")                                 \
  plant(commit_signature_unchecked, "the signature of a Commit is not checked")                                        \
  plant(result_of_own_clock, "the result of a block depends on the clock of the node")                                 \
  plant(second_crash_forgets, "the vote bound is erased after a restart reads it")                                     \
  plant(lost_disk_votes, "a node that lost its disk starts again under its old key")                                   \
  plant(disk_error_ignored, "a failed disk sync is treated as successful")                                             \
  plant(full_disk_gives_up, "a write that failed on a full disk is not retried")

// In Raft. The simulator runs that kind for them.
#define HANSE_RAFT_PLANT_TABLE(plant)                                                                                  \
  plant(raft_vote_twice, "a sealer votes for two candidates in one term")                                              \
  plant(raft_vote_not_durable, "a vote is granted without a record of it")                                             \
  plant(raft_term_not_durable, "a term is entered without a record of it")                                             \
  plant(raft_vote_forgotten, "a restart forgets whom the sealer voted for")                                            \
  plant(raft_any_log_wins, "a vote is granted regardless of the candidate's log")                                      \
  plant(raft_longest_log_wins, "logs are compared by their length alone")                                              \
  plant(raft_length_ignored, "logs are compared by their term alone")                                                  \
  plant(raft_old_vote_counts, "a vote of an earlier term counts in this one")                                          \
  plant(raft_pre_vote_counts, "a pre-vote counts as a vote")                                                           \
  plant(raft_no_pre_vote, "a sealer begins a term without asking for pre-votes")                                       \
  plant(raft_heads_counted, "an election counts sealers instead of their weights")                                     \
  plant(raft_half_is_majority, "half of the weight is a majority")                                                     \
  plant(raft_leads_after_restart, "a leader resumes its term after a restart")                                         \
  plant(raft_leader_drops_log, "a new leader discards entries not known to be decided")                                \
  plant(raft_stale_leader_obeyed, "the leader of an earlier term is followed")                                         \
  plant(raft_stale_leader_reads, "a replica without a majority exposes its own log entries")                           \
  plant(raft_older_term_counted, "an entry of an older term is decided by counting its copies")                        \
  plant(raft_log_adopted_early, "a log adopts the leader's term before it has the inherited entries")                  \
  plant(raft_cut_entries_return, "entries truncated by a later leader reappear after a restart")                       \
  plant(raft_entry_not_durable, "an entry is acknowledged without a record of it")                                     \
  plant(raft_entry_sent_once, "an entry lost in transit is not resent")                                                \
  plant(raft_epoch_not_bound, "terms and votes from another epoch are accepted")                                       \
  plant(raft_two_lead_next_epoch, "any leader that sees an epoch end leads the next epoch")                            \
  plant(raft_own_clock_stamped, "a leader stamps entries with its own clock, whatever the others report")              \
  plant(raft_lost_keeps_term, "a sealer that lost its log votes again under the same leader")                          \
  plant(raft_lost_votes_behind, "a sealer that lost its log votes again before it has the blocks")
// clang-format on

// In the dispatcher of src/node alone: hanse-sim --whole finds them.
#define HANSE_HOST_PLANT_TABLE(plant)                                                                               \
  plant(refused_write_forgotten, "a failed disk write is treated as successful")                                    \
      plant(failed_sync_forgotten, "a failed disk sync is treated as complete")                                     \
          plant(first_sync_frees_all, "the next sync releases all held messages, even those that need a later one") \
              plant(shown_before_written, "readers see a block before it is written")                               \
                  plant(unread_is_zero, "a transaction sees zero for a block hash that cannot be read")             \
                      plant(ancestors_left_out,                                                                     \
                            "a proposal is executed on the state of the ledger, without its undecided ancestors")   \
                          plant(bodies_not_restored, "a restart does not read the transactions of prepared proposals")

// clang-format off
// In src/node/failover. The simulator gives nodes a standby for them.
#define HANSE_FAILOVER_PLANT_TABLE(plant)                                                                              \
  plant(sent_before_standby, "a message is sent before the standby has its record")                                    \
  plant(standby_counts_after_restart, "a standby takes over with an outdated copy")                                    \
  plant(deposed_leads_again, "a primary that was replaced leads again after its restart")                              \
  plant(takeover_before_sync, "a standby registers in etcd before its data is durable")                                \
  plant(acknowledges_after_takeover, "a standby keeps acknowledging after declaring its primary failed")               \
  plant(dropped_without_etcd, "a primary continues without its standby before updating etcd")                          \
  plant(doubtful_put_forgotten, "an etcd put with no response is assumed to have failed")                              \
  plant(in_step_too_early, "a standby is listed in etcd before it has the writes made during its copy")                \
  plant(copy_keeps_stale_rows, "a copy leaves stale entries in the standby's database")
// clang-format on

namespace hanse::plant {

enum class Name {
  none,
#define HANSE_PLANT(name, line) name,
  HANSE_PLANT_TABLE(HANSE_PLANT) HANSE_RAFT_PLANT_TABLE(HANSE_PLANT) HANSE_HOST_PLANT_TABLE(HANSE_PLANT)
      HANSE_FAILOVER_PLANT_TABLE(HANSE_PLANT)
#undef HANSE_PLANT
};

template <class Enum>
struct PlantOf {
  Enum name;
  std::string_view text;
  std::string_view line;
};
using Plant = PlantOf<Name>;

#define HANSE_PLANT(name, line) {Name::name, #name, line},
inline constexpr Plant kPlants[] = {HANSE_PLANT_TABLE(HANSE_PLANT) HANSE_RAFT_PLANT_TABLE(HANSE_PLANT)};
inline constexpr Plant kHostPlants[] = {HANSE_HOST_PLANT_TABLE(HANSE_PLANT)};
inline constexpr Plant kFailoverPlants[] = {HANSE_FAILOVER_PLANT_TABLE(HANSE_PLANT)};
#undef HANSE_PLANT

inline Name selected = Name::none;   // written once, before the first core is built

// Sets `selection` to the plant called `text`. Returns false if there is none.
bool select_from(const auto& plants, std::string_view text, auto& selection) {
  for (const auto& plant : plants)
    if (plant.text == text) {
      selection = plant.name;
      return true;
    }
  return false;
}

inline bool select(std::string_view text) {
  return select_from(kPlants, text, selected) || select_from(kHostPlants, text, selected) ||
         select_from(kFailoverPlants, text, selected);
}

}  // namespace hanse::plant

#endif
