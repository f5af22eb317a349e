// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The primary's side of replication. Each write batch is sent to the standby while the local disk syncs. A standby
// starts with a full transfer of key ranges. New batches are interleaved with the ranges, so no backlog builds up.
//
// Once the transfer is complete, the standby "counts": when_replicated() waits for it, even after it is lost, until
// release(). Thread-safe, but one thread must make all calls to begin, send_range, send_heartbeat, end and release.
#pragma once

#include <deque>
#include <mutex>

#include "node/failover/messages.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::failover {

using SharedStore = std::shared_ptr<kv::KvStore>;  // Shared with a group's ledger, whose readers may outlive the pair.

// Shared by its pair, its stores and its link.
class Replicator : public std::enable_shared_from_this<Replicator> {
 public:
  Replicator(std::vector<SharedStore> stores, std::size_t range_bytes)
      : stores_(std::move(stores)), range_bytes_(range_bytes), writing_(stores_.size()) {}

  std::unique_ptr<kv::KvStore> store(std::size_t index);  // Returns a wrapper that replicates the group's writes.

  void begin(std::shared_ptr<port::Channel> channel, std::uint64_t copy);  // Requires that no standby counts.
  // Sends the next range. Returns false if there is no standby, the transfer is complete, or the window is full.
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
    bool is_in_sync = false;  // The standby has every write on which a message sent by this node depends.
  };
  Status status() const;

 private:
  class Store;
  struct Waiter {
    std::uint64_t sequence = 0;
    std::move_only_function<void()> then;
  };
  Result<void> write(std::size_t index, const kv::WriteBatch& batch, bool sync);
  void when_replicated(std::move_only_function<void()> then);
  void call_waiters();
  void send(std::size_t index, const kv::WriteBatch& batch, Rows message = {});  // under mutex_

  const std::vector<SharedStore> stores_;
  const std::size_t range_bytes_;
  std::vector<std::mutex> writing_;  // One per database, so that a range never includes an unsent batch.
  std::size_t next_store_ = 0;       // With next_key_, the position of the transfer.
  Bytes next_key_;
  std::array<std::uint64_t, 2> last_ranges_{};  // The sequence numbers of the ranges that may be in flight.
  std::mutex calling_;

  mutable std::mutex mutex_;  // Guards the members below.
  std::shared_ptr<port::Channel> channel_;
  Status status_;
  std::deque<std::size_t> sizes_;  // The sizes of unacknowledged messages.
  // Batches newer than the range being read. They are sent after the range, which would otherwise overwrite them.
  std::optional<std::vector<std::pair<std::size_t, kv::WriteBatch>>> held_;
  std::optional<std::uint64_t> complete_at_;
  std::uint64_t in_sync_at_ = 0;  // The last sequence number that was replicated asynchronously.
  std::deque<Waiter> waiters_;
};

}  // namespace hanse::failover
