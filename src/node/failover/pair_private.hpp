// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The state of a Pair. pair.cpp implements its strand and etcd requests; as_standby.cpp and as_primary.cpp implement
// the two roles, catch_up.cpp and incoming_copy.cpp the return of a standby, and stale_copies.cpp the checks against
// rolled-back databases.
#pragma once

#include "base/prng.hpp"
#include "node/failover/apply_rows.hpp"
#include "node/failover/pair.hpp"
#include "node/failover/problem_subjects.hpp"
#include "node/failover/pulse.hpp"
#include "node/failover/replicator.hpp"
#include "node/failover/standby_tries.hpp"
#include "node/runtime/strand_queue.hpp"

namespace hanse::failover {

using ChannelPtr = std::shared_ptr<port::Channel>;

struct Dialed {
  ChannelPtr channel;
};
struct Unlinked {
  ChannelPtr channel;
};
struct Asked {
  ChannelPtr channel;
  Follow follow;
};
struct Acknowledged {};  // Only wakes the strand.
struct DeliveryAwaited {
  std::move_only_function<void()> then;
};
struct TriesFailed {
  std::uint64_t copy = 0;
  Error error;
};
using Input = std::variant<Dialed, Unlinked, Asked, Acknowledged, ReceivedRows, End, Alive, TriesFailed, Testimony,
                           Result<Revision>, DeliveryAwaited>;
using Inbox = node::StrandQueue<Input>;

// Returns the reason if the witness has seen a write that `own` lacks.
std::optional<std::string> why_stale(const Lineage& own, const Testimony& testimony);

Result<bool> has_replicated_rows(const kv::KvStore& store);
// Returns the batches that Pair::save_log() stored, or an empty tail if the database has changed since.
Result<LogTail> load_log_tail(const kv::KvStore& store, const std::string& database, const History& history);
// Starts a primary's timeline. In a database without a history, what is already there becomes batch 1, and the result
// is the tail with which its log must restart.
Result<std::optional<LogTail>> begin_leading(const kv::KvStore& store, History& history, std::uint64_t timeline_id,
                                             std::uint64_t term);

struct Pair::Impl {
  Impl(PairConfig given, Stores opened, Etcd client, node::Runtime& threads, Registry& metrics, Log lines);

  // ---- pair.cpp
  std::chrono::milliseconds turn();
  void handle_input(Dialed& dialed);
  void handle_input(Unlinked& unlinked);
  void handle_input(Acknowledged&) {}
  void handle_input(End& end);
  void handle_input(Alive& alive);
  void handle_input(DeliveryAwaited& awaited);
  void renew_pulse();
  void handle_input(Result<Revision>& answer);
  void query_etcd(std::optional<PairRow> put);
  void poll_etcd();  // Reads the key, and now and then also checks that etcd accepts writes.
  void send_to_etcd(std::optional<Revision> swap);
  void add_etcd_problem(std::vector<port::Problem>& found) const;
  bool may_query_etcd(TimeMs every_ms) const { return !is_asking && now_ms - asked_ms >= every_ms; }
  Result<void> attach(const std::string& name);  // Does nothing if the database is already attached.
  void publish();
  std::string own_obstacle() const;  // This and the next are what a standby sends in Stored.
  bool is_verifying() const { return incoming.has_value() || now_ms < scrub_awaited_until_ms; }
  std::optional<port::Problem> find_standby_problem() const;  // Returns nothing only if the standby could take over.
  TimeMs tick_ms() const { return config.silence_ms / 8; }
  // The timeout is longer during the initial transfer: the standby reads as much as it writes, and blocks nothing.
  TimeMs peer_timeout_ms(bool is_complete) const { return config.silence_ms * (is_complete ? 1 : 10); }

  // ---- as_standby.cpp
  void stand_by();
  Result<void> record_divergence();
  void act_on(Decision decision);
  void wait_because(const std::string& why);
  bool may_lead();  // Returns false if a witness objects, and reports that.
  void claim(PairRow row);
  Result<void> become_primary();
  void handle_input(ReceivedRows& received);
  void handle_input(TriesFailed& failed);
  void acknowledge();
  void end_copy(const Error& error);
  Result<void> apply(const ReceivedRows& received);
  Result<void> complete_copy(const Rows& last);
  void start_tries();
  Result<void> adopt_attachments(const std::vector<std::string>& names);
  Result<void> discard_attachments_except(const std::vector<std::string>& names);
  Result<void> sync_attachments();
  void lose_primary(const std::string& why, bool may_take_over);

  // ---- incoming_copy.cpp
  Stores all_stores() const;  // Of the groups, and attached.
  bool is_half_copied() const;
  Result<void> begin_copy(const Rows& first);
  Result<void> begin_incoming(const Lineage& primary, const std::vector<std::string>& attached);
  Result<void> apply_to_incoming(const ReceivedRows& received);
  void discard_incoming();
  Result<void> write_incoming_marks(const Stores& copies) const;
  Result<void> install_incoming();
  void finish_incoming(Result<void> verified);
  void start_scrubbing(bool is_awaited);
  void check_stores();  // Acts on the scrubber's outcome. The process may have resigned afterwards.

  // ---- catch_up.cpp
  Holdings holdings() const;
  Result<void> begin_catch_up(const Rows& first);
  SharedStore store_of(const std::string& database) const;  // Of a group, or attached.

  // ---- as_primary.cpp
  bool lead();  // Returns true if more work is ready immediately.
  void handle_input(Asked& asked);
  void watch_standby();
  void update_etcd_row();
  bool is_progress_due(bool is_requested) const;
  void lose_standby(const std::string& why);
  void resign(const std::string& why);

  // ---- stale_copies.cpp
  Result<void> load_histories();
  StoreMark mark_for(const std::string& group, const History& history, std::uint64_t generation,
                     StoreMark::State state) const;
  // These store the histories in `lineage`, and unknown ones for the databases that it lacks.
  Result<void> write_group_histories(const Lineage& lineage, StoreMark::State state);
  Result<void> write_attached_histories(const Lineage& lineage);
  void handle_input(Testimony& testimony);
  std::optional<std::string> check_witnesses();  // Returns why this process is stale, and records that durably.
  Result<void> keep_objection(const Testimony& testimony);
  std::uint64_t next_generation() const;
  void testify();
  Result<void> set_aside(const Lineage& primary, const std::vector<std::string>& attached);

  const PairConfig config;
  const Etcd etcd;
  node::Runtime& runtime;
  const Log log;
  Gauge &term_metric, &primary_metric, &in_sync_metric, &lag_metric;
  Counter &sent_metric, &full_copy_metric;
  const std::shared_ptr<Replicator> replicator;
  const std::shared_ptr<Inbox> inbox;  // Shared with link endpoints and etcd callbacks.
  const std::shared_ptr<Pulse> pulse;  // Shared with link endpoints.
  StandbyTries tries;
  const std::unique_ptr<Scrubber> scrubber;  // Null without PairConfig::staging.

  // ---- Used only on the strand.
  Stores stores;  // of the groups
  Prng prng;
  Candidate candidate;
  TimeMs now_ms = 0, asked_ms = 0;
  Revision known;  // the newest row that was read
  // The revision at which a write was attempted. Until the revision changes, that write may still be applied.
  std::optional<std::int64_t> doubtful;
  bool is_asking = false;
  bool is_writing = false;  // The request in flight is a write or a write_probe().
  TimeMs wrote_ms = 0;      // When the last of those was sent.
  std::optional<Error> etcd_error;
  std::string write_error;  // Why etcd rejected the last write. Reads do not clear it.
  std::string failure_reason;
  std::string copy_reason;  // Why the current copy is a full transfer. Empty for a catch-up.
  std::uint64_t published_sent_bytes = 0;
  std::uint64_t tries_copy = 0;  // The copy that started the tries, or 0 if they are not running.
  std::string scrub_error;       // Why the databases cannot be read, if the cause is not damage.
  TimeMs scrub_awaited_until_ms = 0, follow_after_ms = 0;
  unsigned failed_copy_count = 0;  // Since the last complete copy or new link.
  std::string damage;              // An error that only a full transfer can repair.
  bool etcd_went_back = false;     // etcd's last response had a lower revision than this primary knew.
  bool is_stale = false;           // Only a witness keeps this process from leading.
  const TimeMs opened_ms;
  TimeMs recorded_ms;                                 // When the progress in etcd was last brought up to date.
  std::map<std::string, ProgressReport> testimonies;  // The latest of each witness.
  std::optional<Testimony> objection;
  std::optional<std::uint64_t> promoted_generation;  // Set if the last claim was made because of a promotion.

  struct Following {
    std::uint64_t copy = 0, sequence = 0, acknowledged = 0;
    bool is_complete = false;
    bool is_copying = false;  // A full copy has begun, and is not in use yet.
    TimeMs heard_ms = 0;
    std::vector<std::pair<std::string, SharedStore>> stores = {};  // In the primary's order, with the attached ones.
    Holdings offered = {};
  };
  struct Incoming {
    Lineage lineage;  // In the order of Following::stores.
    std::vector<std::string> attached;
    Stores stores = {};
    std::map<std::string, StoreMark> marks = {};
    bool is_complete = false, omits_checkpoints = false;
  };
  std::optional<Incoming> incoming;  // Once it is complete, it outlasts `following`.
  ChannelPtr dialed;
  std::optional<Following> following;
  // A decision may use only a value that was requested from etcd after the last copy ended.
  enum class Freshness : std::uint8_t { stale, asked, fresh } freshness = Freshness::stale;

  struct Standby {
    ChannelPtr channel;
    std::uint64_t copy = 0;
    std::uint64_t acknowledged = 0;
    TimeMs heard_ms = 0;   // When it last showed signs of life, or had nothing left to acknowledge.
    TimeMs since_ms = 0;   // The time of the last heartbeat.
    bool is_lost = false;  // If true, `since_ms` is the time of the loss.
  };
  std::optional<Standby> standby;  // Kept until etcd is known not to name this standby.

  // ---- for other threads
  std::atomic<Role> role = Role::starting;
  std::atomic<bool> must_record = false, is_obstacle_certain = false;
  std::atomic<std::uint64_t> led_term = 0;     // Set when the process becomes primary.
  std::atomic<std::uint64_t> timeline_id = 0;  // Adding 2 gives an unused one.
  mutable std::mutex mutex;
  std::vector<port::Problem> problems;
  std::string obstacle;  // See Pair::set_obstacle().
};

}  // namespace hanse::failover
