// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A store on TiKV. A write goes to the journal and the overlay; a thread of the store flushes it to the cluster once it
// is durable and replicated. So no process ever puts a version that a successor would write differently.
//
// Invariants:
// - flushed_ <= replicated_ <= synced_ <= sequence_. The overlay has every batch above flushed_.
// - A reader at sequence S takes the overlay's newest change at or before S, else the cluster's at or before
//   min(S, flushed_), which it reads under the same lock as the overlay.
// - The cache has a key's newest version that has left the overlay.
//
// After a failover, the new process collects versions that its predecessor may still request. So a response from the
// cluster is valid only within `lease` of checking for another process's mark, and the sweep stays `grace` behind this
// process's own marks.
//
// Locks, in this order: witnesses_mutex_, write_mutex_, then rows_mutex_ or pins_mutex_, then the cache's or that of
// Shared. Only the first is held across a sync or a call of the cluster. tikv_store.cpp writes, read.cpp reads,
// flush.cpp is the flush thread, and integrity.cpp checks that the cluster can be trusted.
#pragma once

#include <atomic>
#include <condition_variable>
#include <set>
#include <shared_mutex>
#include <thread>

#include "storage/kv/copy_store.hpp"
#include "storage/kv/tikv/key_filter.hpp"
#include "storage/kv/tikv/open_tikv.hpp"
#include "storage/kv/tikv/overlay.hpp"
#include "storage/kv/tikv/row_cache.hpp"
#include "storage/kv/tikv/sweep.hpp"
#include "storage/kv/tikv/witnesses.hpp"

namespace hanse::kv::tikv {

struct Tuning {
  std::chrono::milliseconds flush_interval{100};
  std::chrono::milliseconds idle_check{10'000};  // How often a database without writes checks the cluster.
  std::chrono::milliseconds lease{2'000}, grace{10'000};
  std::size_t swept_per_written = 2;  // versions; the dead ones then stay fewer than the live ones
  std::chrono::milliseconds hold_expiry = kHoldExpiry;
};

// What opening a database has read from the journal and the cluster.
struct Recovered {
  Progress progress;
  std::vector<std::unique_ptr<Batch>> batches;  // They follow `progress.flushed`.
  std::vector<Gap> gaps;
  Witnesses witnesses;
};

Result<std::unique_ptr<KvStore>> open_tuned(const TikvCluster& cluster, std::unique_ptr<KvStore> journal,
                                            const TikvOptions& options, const Tuning& tuning);

// Fails if the cluster has lost batches that were flushed to it.
Result<void> check_completed(const Client& client, const Marks& marks, Sequence flushed);

class TikvStore final : public KvStore {
 public:
  using Visit = std::function<bool(BytesView, BytesView)>;

  TikvStore(Client client, std::unique_ptr<KvStore> journal, Recovered recovered, const TikvOptions& options,
            const Tuning& tuning);
  ~TikvStore() override;

  Result<void> write(const WriteBatch& batch, bool sync) override;
  void when_replicated(std::move_only_function<void()> then) override { journal_->when_replicated(std::move(then)); }
  Result<std::optional<Bytes>> get(BytesView key) const override;
  std::unique_ptr<Snapshot> snapshot() const override;
  std::optional<Error> broken() const override;
  std::optional<Error> away() const override;
  void settle() override;
  StoreMemory memory() const override;
  std::optional<DiskRoom> disk_room() const override { return journal_->disk_room(); }
  void forget_below(std::uint64_t number) override { forgotten_below_ = number; }
  std::uint64_t forgotten_below() const override { return forgotten_below_; }
  Result<void> copy_to(const std::string& folder) const override { return journal_->copy_to(folder); }

  // Deletes all versions of the keys in the range. All writes must have been flushed, and there must be no readers.
  Result<void> erase_range(const KeyRange& range);

 private:
  using Clock = std::chrono::steady_clock;
  class Pin;
  class TikvSnapshot;
  struct Fetched {
    std::optional<Bytes> value;
    Sequence since = 0;
  };

  // What the thread waits for. The journal's callback, which may outlive the store, is its second owner.
  struct Shared {
    std::mutex mutex;
    std::condition_variable changed;
    bool stopped = false;
    bool hurried = false;  // the next flush does not wait for more batches
    bool awaits_standby = false;
    Sequence replicated = 0;  // the last batch for which the journal has called back
    Sequence settled = 0;     // flushed, out of the journal and swept for
    std::uint64_t failure_count = 0;
    std::optional<Error> failure;  // of the last flush or read; the thread asks again until it is over
    std::optional<Error> broken;
  };

  Result<void> append(const WriteBatch& batch);
  Result<void> check_room() const;
  Result<void> sync_journal();

  Result<Values> read(std::span<const BytesView> keys, Sequence sequence) const;
  Result<std::optional<Bytes>> read_one(BytesView key, Sequence sequence) const;
  Result<void> scan(BytesView first, BytesView last, Sequence sequence, const Visit& visit) const;
  Result<void> fetch(std::span<const BytesView> keys, Sequence sequence, std::span<Fetched> fetched) const;
  // Lowers keys.last to where the page ends. Skips the keys of `replacing`, whose older versions may be half swept.
  Result<void> fetch_page(RawRange& keys, Sequence sequence, std::uint32_t limit,
                          std::span<const Overlay::Row> replacing, std::vector<Overlay::Row>& rows) const;
  void fill_filter();
  Result<bool> fill_filter(std::uint8_t tag);

  Result<void> confirm(Result<void> answer) const;  // Checks that a fetched result may be used.
  Result<void> check_changed_regions() const;       // The caller must hold witnesses_mutex_.
  Result<void> check_marks() const;
  // Records an error. Only corrupt breaks the database permanently.
  std::unexpected<Error> noted(const Error& error) const;
  std::unexpected<Error> break_with(const Error& error) const;

  void run();
  bool wait_for_work();
  Result<void> await_replication();
  Result<void> flush();
  Result<void> put_batches(std::span<const Batch* const> batches, const Horizon& horizon);
  Result<void> add_witnesses(std::span<const NewVersion> versions, const Horizon& horizon);
  void remove_from_overlay(std::span<const Batch* const> batches);
  Result<void> trim_journal();
  Result<void> sweep();

  const Client client_;
  const std::unique_ptr<KvStore> journal_;
  const std::size_t overlay_bytes_max_;
  const Tuning tuning_;
  const bool is_reader_;
  const Log log_;
  const std::vector<Gap> gaps_;
  const std::shared_ptr<Shared> shared_ = std::make_shared<Shared>();

  mutable std::mutex write_mutex_;        // one non-empty batch at a time goes to the journal
  mutable std::shared_mutex rows_mutex_;  // overlay_, and changes of sequence_ and flushed_
  Overlay overlay_;
  mutable RowCache cache_;
  KeyFilter filter_;
  mutable std::mutex witnesses_mutex_;
  mutable Witnesses witnesses_;
  mutable std::vector<RawRange> unchecked_regions_;
  mutable std::mutex pins_mutex_;
  mutable std::multiset<Sequence> pins_;  // of the readers

  const Sequence opened_at_;
  std::atomic<Sequence> sequence_, synced_, flushed_;
  std::atomic<Sequence> announced_;  // a higher mark is another process's
  std::atomic<std::size_t> overlay_bytes_{0};
  std::atomic<std::uint64_t> forgotten_below_{0};
  mutable std::atomic<Clock::time_point> marks_seen_at_{Clock::time_point::min()};

  // Only the flush thread uses these members.
  Sequence replicated_, trimmed_;
  std::deque<std::pair<Clock::time_point, Horizon>> horizons_;  // of the flushes within the grace, and one before
  std::size_t unswept_count_ = 0;                               // versions put that the sweep has not been paid for
  Sweep sweep_;
  bool is_sweep_failing_ = false;

  std::jthread flush_thread_, filter_thread_;
};

}  // namespace hanse::kv::tikv
