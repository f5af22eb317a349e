// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An ordered map from bytes to bytes: RocksDB on a disk, TiKV, or memory for development networks and tests.
// Writes come from one thread; reads come from any. Errors: io, corrupt (names the file), in_use, newer_data,
// older_data.
#pragma once

#include <algorithm>
#include <array>
#include <cstring>
#include <functional>
#include <iterator>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "base/bytes.hpp"
#include "base/check.hpp"
#include "base/result.hpp"

namespace hanse::kv {

// Rows to be written together, in order. They stand in buffers: some threads make them and another one writes them.
class WriteBatch {
 public:
  void put(BytesView key, BytesView value) { add(key, value, static_cast<std::uint32_t>(value.size())); }
  void erase(BytesView key) { add(key, {}, kErased); }
  void append(WriteBatch later) {  // nothing is copied when it is moved here
    std::ranges::move(later.buffers_, std::back_inserter(buffers_));
    std::ranges::move(later.losable_, std::back_inserter(losable_));
    count_ += later.count_;
  }
  // Adds rows that need not be durable, so that a store can leave them out of its log. Unless the store has settled, a
  // crash or closing it may lose them, but only together with the losable rows of all later batches. They never outlive
  // the other rows of this batch or of earlier ones, and are applied after those.
  void append_losable(WriteBatch rows) {
    rows.losable_.insert(rows.losable_.begin(), std::move_iterator(rows.buffers_.begin()),
                         std::move_iterator(rows.buffers_.end()));
    rows.buffers_.clear();
    append(std::move(rows));
  }
  bool empty() const { return count_ == 0; }
  std::size_t count() const { return count_; }
  std::size_t bytes() const {
    std::size_t sum = 0;
    for (const Bytes& rows : buffers_) sum += rows.size();
    for (const Bytes& rows : losable_) sum += rows.size();
    return sum;
  }

  // Calls visit(key, value) for each; no value: it is erased.
  template <class Visit>
  void for_each(const Visit& visit) const {
    for_each_durable(visit);
    for_each_losable(visit);
  }
  template <class Visit>
  void for_each_durable(const Visit& visit) const {
    for (const Bytes& rows : buffers_) for_each_in(rows, visit);
  }
  template <class Visit>
  void for_each_losable(const Visit& visit) const {
    for (const Bytes& rows : losable_) for_each_in(rows, visit);
  }

 private:
  struct Sizes {
    std::uint32_t key = 0, value = 0;
  };
  static constexpr std::uint32_t kErased = ~std::uint32_t{0};
  static constexpr std::size_t kBufferBytes =
      14u << 10;  // none grows, so rows are copied once; the allocator has this size at hand

  template <class Visit>
  static void for_each_in(BytesView rest, const Visit& visit) {
    while (!rest.empty()) {
      Sizes sizes;
      std::memcpy(&sizes, rest.data(), sizeof sizes);
      const BytesView key = rest.subspan(sizeof sizes, sizes.key);
      const std::size_t value_size = sizes.value == kErased ? 0 : sizes.value;
      const BytesView value = rest.subspan(sizeof sizes + sizes.key, value_size);
      rest = rest.subspan(sizeof sizes + sizes.key + value_size);
      visit(key, sizes.value == kErased ? std::optional<BytesView>() : value);
    }
  }
  void add(BytesView key, BytesView value, std::uint32_t value_size) {
    CHECK(key.size() < kErased && value.size() < kErased);
    const Sizes sizes{static_cast<std::uint32_t>(key.size()), value_size};
    const std::size_t size = sizeof sizes + key.size() + value.size();
    if (buffers_.empty() || buffers_.back().capacity() - buffers_.back().size() < size)
      buffers_.emplace_back().reserve(std::max(size, kBufferBytes));
    Bytes& rows = buffers_.back();
    std::array<std::uint8_t, sizeof sizes> head;
    std::memcpy(head.data(), &sizes, sizeof sizes);
    hanse::append(rows, head);
    hanse::append(rows, key);
    hanse::append(rows, value);
    ++count_;
  }

  std::vector<Bytes> buffers_;  // of each row its sizes, key and value
  std::vector<Bytes> losable_;
  std::size_t count_ = 0;
};

using Values = std::vector<std::optional<Bytes>>;  // none: no such row

// A consistent view that later writes do not change. Must not outlive its store.
class Snapshot {
 public:
  virtual ~Snapshot() = default;
  virtual Result<std::optional<Bytes>> get(BytesView key) const = 0;
  // As `get` for each, in less time where they are many.
  virtual Result<Values> get_all(std::span<const Bytes> keys) const;
  // Entries with first <= key < last in rising order until `visit` answers false.
  virtual Result<void> scan(BytesView first, BytesView last,
                            const std::function<bool(BytesView key, BytesView value)>& visit) const = 0;
  // Visits the same entries in descending order. The keys must have the same first byte, and must not be dated rows.
  // TiKV returns not_supported.
  virtual Result<void> scan_reverse(BytesView first, BytesView last,
                                    const std::function<bool(BytesView key, BytesView value)>& visit) const;
};

// What a store on a disk may hold in memory, and what it holds.
struct StoreMemory {
  std::size_t cache_bytes = 64u << 20;          // blocks of tables, with their indexes and filters
  std::size_t write_buffer_bytes = 96u << 20;   // rows that are in no table yet
};

// Of the disk under a store. A compaction writes its new tables before it removes the old ones.
struct DiskRoom {
  std::uint64_t free_bytes = 0;
  std::uint64_t needed_bytes = 0;  // by the largest compaction that may come, with what always stays free
  std::uint64_t used_bytes = 0;    // by the files of the store

  // Whoever said that it lacks says so until there is a quarter more than needed, so that the answer lasts.
  bool lacks(bool lacked_before) const { return free_bytes < needed_bytes + (lacked_before ? needed_bytes / 4 : 0); }
};

// An SST file in which a read has met damage.
struct DamagedFile {
  std::string name;
  Bytes first, last;  // Its smallest and its largest key.
};

class KvStore {
 public:
  virtual ~KvStore() = default;
  // All of the batch or nothing. With `sync`, this batch and every earlier one are durable when it returns. One thread
  // writes; another one may sync meanwhile, with an empty batch.
  virtual Result<void> write(const WriteBatch& batch, bool sync) = 0;
  // Calls `then` once a standby has all that was written so far, or is known not to count; never, if this process
  // loses the lead first. Calls come one at a time, in order, on any thread, and must not use the store.
  virtual void when_replicated(std::move_only_function<void()> then) { then(); }
  virtual Result<std::optional<Bytes>> get(BytesView key) const = 0;
  virtual std::unique_ptr<Snapshot> snapshot() const = 0;
  // Set once the store cannot go on as it is. corrupt: a read, a write or its own work met damage, and nothing was answered
  // from it. io: a write failed half-way, and no other is taken before the store is opened again.
  virtual std::optional<Error> broken() const { return std::nullopt; }
  virtual std::vector<DamagedFile> damaged_files() const { return {}; }  // As far as the errors have named them.
  virtual std::optional<Error> away() const { return std::nullopt; }     // set while its server does not answer
  // The writer's, at an orderly end: what only a log holds goes to where the next opening need not read it again, and
  // losable rows become durable. Nothing depends on it.
  virtual void settle() {}
  virtual StoreMemory memory() const { return {0, 0}; }
  virtual std::optional<DiskRoom> disk_room() const { return std::nullopt; }  // none: it is on no disk
  // Dated rows (format.hpp) with a lower number may vanish from now on. The number rises. Any thread may ask for it.
  virtual void forget_below(std::uint64_t number) { static_cast<void>(number); }
  virtual std::uint64_t forgotten_below() const { return 0; }
  // All that was written, as of one moment, into a new folder on the same disk, which open_rocksdb() opens. Any thread.
  virtual Result<void> copy_to(const std::string& folder) const {
    return fail(Code::not_supported, "{}: cannot copy an in-memory database", folder);
  }
};

std::unique_ptr<KvStore> open_memory();
Result<std::unique_ptr<KvStore>> open_rocksdb(const std::string& folder, const StoreMemory& most = {});   // takes the folder's lock
// What open_rocksdb would say of a store; changes nothing.
Result<void> inspect_rocksdb(const std::string& folder);

// A disk with less room than this takes no writes: RocksDB's own files would meet its end in the middle of something.
constexpr std::uint64_t kSpareBytes = 256u << 20;

}  // namespace hanse::kv
