// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The primary's side of replication. Each write batch is sent to the standby while the local disk syncs. A standby
// starts with the batches that it has missed, if the log still has them (catch_up_log.hpp). New batches queue behind
// those, and each makes room by sending twice its size. Otherwise the standby starts with a full transfer of key
// ranges. New batches are interleaved with the ranges, so no backlog builds up.
//
// Once either is complete, the standby "counts": when_replicated() waits for it, even after it is lost, until
// release(). Thread-safe, but one thread must make all calls from begin() to release().
//
// A write waits while too much is unacknowledged, so a slow standby slows the primary down instead of falling behind.
//
// A standby that keeps its own tries gets the checkpoints only until the transfer is complete. Its databases are then
// what the primary's would be after a crash, and it continues from that state (standby_tries.hpp).
//
// Besides the groups' databases, which are fixed, it replicates named ones that can be attached and detached at any
// time. Such a change ends the current copy, like a lost link, and the next copy covers the new set.
//
// It also keeps each database's history (history.hpp), in either role, and counts the writes that it replicates.
#pragma once

#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>

#include "node/failover/catch_up_log.hpp"
#include "node/failover/shared_store.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::failover {

inline constexpr std::size_t kWindowBytes = 64U << 20;

// Shared by its pair, its stores and its link.
class Replicator : public std::enable_shared_from_this<Replicator> {
 public:
  Replicator(const Stores& groups, std::size_t range_bytes, std::size_t window_bytes = kWindowBytes,
             std::size_t log_bytes = 0);

  std::unique_ptr<kv::KvStore> store(std::size_t index);        // Returns a wrapper that replicates the group's writes.
  std::unique_ptr<kv::KvStore> store(const std::string& name);  // The same for an attached database, or null.
  // The name must be new and not empty.
  void attach(const std::string& name, SharedStore store, History history = unknown_history(kEveryTerm),
              LogTail tail = {});
  void detach(const std::string& name);
  Stores attached() const;
  Stores groups() const;
  void set_store(const std::string& group, SharedStore store);  // Only on a standby, while nothing writes.
  void when_replicated(std::move_only_function<void()> then);   // See KvStore::when_replicated().

  // These name a database by its group or its attached name. The setters do not write to it.
  Lineage lineage() const;
  void set_generation(std::uint64_t generation);
  void set_history(const std::string& database, History history);
  bool set_count(const std::string& database, const WriteCount& count);  // Returns true if that is a change.
  std::unique_lock<std::mutex> pause_writes(const std::string& database);

  // Replaces what the log has of a database, while nothing is written or sent. Errors: io, corrupt.
  Result<void> restart_log(const std::string& database, LogTail tail);
  // Logs a batch that this process has received as a standby. The caller holds pause_writes().
  void log_received(const std::string& database, const kv::WriteBatch& batch, std::uint64_t number);
  LogTail unacknowledged_tail(const std::string& database, std::size_t bytes_max) const;

  // Starts a catch-up if that is possible, and otherwise a full transfer. Requires that no standby counts.
  void begin(std::shared_ptr<port::Channel> channel, std::uint64_t copy, bool omits_checkpoints = false,
             const Holdings& holdings = {.copy_reason = "the standby has no data"});
  // Sends the next range, or as many missed batches. Returns false if there is no standby, the transfer is complete, or
  // enough is in flight.
  Result<bool> send_range();
  void send_heartbeat();
  void acknowledge(const Stored& stored);
  void end();      // Stops sending. Waiters keep waiting.
  void release();  // Releases the waiters. Call it after end(), once etcd is known not to name the standby.

  struct Status {
    std::uint64_t copy = 0;  // 0: there is no standby
    std::uint64_t sent = 0, acknowledged = 0;
    std::size_t unacknowledged_bytes = 0;
    bool counts = false;
    bool is_in_sync = false;      // The standby has every write on which a message sent by this node depends.
    bool is_outdated = false;     // A database was attached or detached during this copy. The owner must call end().
    bool is_window_full = false;  // Writes wait for an acknowledgement, or for end().
    bool omits_checkpoints = false;
    bool is_verifying = false;  // See Stored.
  };
  Status status() const;
  std::string obstacle() const;      // See Stored.
  std::string copy_reason() const;   // Why the last copy began with a full transfer. Empty after a catch-up.
  std::uint64_t sent_bytes() const;  // The keys and values of all copies.

 private:
  class Store;
  struct Database {
    const std::string name;  // Empty for a group.
    SharedStore store;
    const std::string group = {};
    std::mutex writing = {};  // Ensures that a range never includes an unsent batch.
    // The replicator's mutex_ guards the rest.
    History history = unknown_history(kEveryTerm);
    std::uint64_t synced = 0, replicated = 0;  // The last such batches. The lower one is confirmed.
    WriteCount sent = {};
    std::uint64_t acknowledged = 0;  // The last batch that any standby has stored.
    std::uint64_t attempted = 0;     // The last batch that was written, or could not be.
    bool has_sent_tries = false;     // In this copy.
    bool has_tries = false;          // It changes only under both mutexes.

    const std::string& label() const { return name.empty() ? group : name; }
    void confirm() { history.count.confirmed = std::max(history.count.confirmed, std::min(synced, replicated)); }
  };
  using DatabasePtr = std::shared_ptr<Database>;  // Shared with its wrappers, which may outlive a detach().
  struct Held {
    DatabasePtr database;
    kv::WriteBatch batch;
    std::uint64_t number = 0;
  };
  struct Unacknowledged {
    std::size_t bytes = 0;
    std::weak_ptr<Database> database;
    std::uint64_t number = 0;
  };
  struct Waiter {
    std::uint64_t sequence = 0;
    std::move_only_function<void()> then;
  };
  Result<void> write(const DatabasePtr& database, const kv::WriteBatch& batch, bool sync);
  Result<void> sync_database(const DatabasePtr& database);
  void call_waiters();
  struct LogEntry {
    std::optional<LoggedBatch> batch;  // Absent if nothing in it is replicated.
    bool has_tries = false;            // Whether the database has them afterwards.
  };
  // The caller holds the database's `writing`.
  static LogEntry log_entry_for(const Database& database, const kv::WriteBatch& batch, std::uint64_t number);
  // The caller of the remaining functions holds mutex_. `number` is that of the last batch whose effects a message has.
  void add_to_log(const DatabasePtr& database, LogEntry entry);
  std::optional<std::string> find_obstacle(const Holdings& holdings) const;
  void send_missed(std::size_t bytes_min);
  bool continue_catch_up();
  void transmit(const DatabasePtr& database, std::uint64_t number, Rows message);
  void send(const DatabasePtr& database, const kv::WriteBatch& batch, std::uint64_t number, Rows message = {});
  void invalidate_copy();
  Lineage copy_lineage() const;
  const DatabasePtr& find(const std::string& label) const;

  const std::size_t range_bytes_, window_bytes_;
  std::size_t next_store_ = 0;  // With next_key_, the position of the transfer.
  Bytes next_key_;
  std::array<std::uint64_t, 2> last_ranges_{};  // The sequence numbers of the ranges that may be in flight.
  std::mutex calling_;

  mutable std::mutex mutex_;            // Guards the members below.
  std::vector<DatabasePtr> databases_;  // The groups, then the attached databases.
  std::condition_variable window_opened_;
  std::shared_ptr<port::Channel> channel_;
  Status status_;
  std::uint64_t generation_ = 0, sent_bytes_ = 0;
  CatchUpLog log_;
  std::optional<std::uint64_t> next_missed_;  // The index in the log at which a catch-up continues.
  std::string copy_reason_, obstacle_;
  std::deque<Unacknowledged> unacknowledged_;
  // Batches newer than the range being read. They are sent after the range, which would otherwise overwrite them.
  std::optional<std::vector<Held>> held_;
  std::optional<std::uint64_t> complete_at_;
  std::uint64_t in_sync_at_ = 0;  // The last sequence number that was replicated asynchronously.
  std::deque<Waiter> waiters_;
};

}  // namespace hanse::failover
