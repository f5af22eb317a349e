// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The primary's side of replication. Every batch of its stores goes to the standby while the disk syncs. A standby
// begins with a copy: ranges of rows, between which the batches of the meantime are sent, so no backlog builds up.
//
// From the end of the copy on the standby *counts*: when_replicated() waits for it, also after it is lost, until
// release(). Any thread, except that begin, send_range, send_heartbeat, end and release come from one.
#pragma once

#include <deque>
#include <mutex>

#include "node/failover/messages.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::failover {

using SharedStore = std::shared_ptr<kv::KvStore>;  // with a group's ledger, whose readers may outlive the pair

// Shared by its pair, its stores and its link.
class Replicator : public std::enable_shared_from_this<Replicator> {
 public:
  Replicator(std::vector<SharedStore> stores, std::size_t range_bytes)
      : stores_(std::move(stores)), range_bytes_(range_bytes), writing_(stores_.size()) {}

  std::unique_ptr<kv::KvStore> store(std::size_t index);  // through which the group writes

  void begin(std::shared_ptr<port::Channel> channel, std::uint64_t copy);  // only while no standby counts
  Result<bool> send_range();  // false: the copy is complete, or the standby has enough on its way
  void send_heartbeat();
  void acknowledge(const Stored& stored);
  void end();      // nothing more is sent
  void release();  // after end(), once etcd is known not to name the standby

  struct Status {
    std::uint64_t copy = 0;  // 0: there is no standby
    std::uint64_t sent = 0, acknowledged = 0;
    std::size_t unacknowledged_bytes = 0;
    bool counts = false;
    bool is_in_sync = false;  // it has all that any message of this node rests on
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
  std::vector<std::mutex> writing_;  // of each store: a range sees no batch that is yet to be sent
  std::size_t next_store_ = 0;       // and the next key: where the copy stands
  Bytes next_key_;
  std::array<std::uint64_t, 2> last_ranges_{};  // their sequences: so many may be on their way
  std::mutex calling_;

  mutable std::mutex mutex_;  // of all that follows
  std::shared_ptr<port::Channel> channel_;
  Status status_;
  std::deque<std::size_t> sizes_;  // of what is not acknowledged
  // Batches that are newer than the range being read, which would undo them if it came later.
  std::optional<std::vector<std::pair<std::size_t, kv::WriteBatch>>> held_;
  std::optional<std::uint64_t> complete_at_;
  std::uint64_t in_sync_at_ = 0;  // the last sequence that nobody waited for
  std::deque<Waiter> waiters_;
};

}  // namespace hanse::failover
