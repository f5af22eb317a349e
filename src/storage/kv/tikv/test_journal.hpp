// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests: a journal that can lose its power, be copied to a standby, or wait for one; and looks at a store's rows.
#pragma once

#include <gtest/gtest.h>

#include "base/hex.hpp"
#include "storage/kv/tikv/test_store.hpp"

namespace hanse::kv::tikv {

// What outlives a process. The test and the journal own it.
struct JournalDisk {
  std::mutex mutex;
  std::vector<WriteBatch> batches;
  std::size_t synced = 0;               // of the batches
  std::size_t steps_left = ~size_t{0};  // writes and syncs, until all fail
  bool standby_answers = true;
  std::vector<std::move_only_function<void()>> unanswered;

  std::shared_ptr<JournalDisk> copy(bool only_synced = false) {
    const std::lock_guard lock(mutex);
    auto other = std::make_shared<JournalDisk>();
    other->batches = batches;
    if (only_synced) other->batches.resize(synced);
    other->synced = synced;
    return other;
  }
  template <class Look>
  auto locked(const Look& look) {
    const std::lock_guard lock(mutex);
    return look(*this);
  }
};

class TestJournal final : public KvStore {
 public:
  explicit TestJournal(std::shared_ptr<JournalDisk> disk) : disk_(std::move(disk)) {
    for (const WriteBatch& batch : disk_->batches) CHECK(rows_->write(batch, false).has_value());
  }
  Result<void> write(const WriteBatch& batch, bool sync) override {
    const std::lock_guard lock(disk_->mutex);
    if (disk_->steps_left == 0) return fail(Code::io, "the power is off");
    --disk_->steps_left;
    if (!batch.empty()) disk_->batches.push_back(batch);
    if (sync) disk_->synced = disk_->batches.size();
    return rows_->write(batch, sync);
  }
  void when_replicated(std::move_only_function<void()> then) override {
    const std::lock_guard lock(disk_->mutex);
    disk_->standby_answers ? then() : disk_->unanswered.push_back(std::move(then));
  }
  Result<std::optional<Bytes>> get(BytesView key) const override { return rows_->get(key); }
  std::unique_ptr<Snapshot> snapshot() const override { return rows_->snapshot(); }

 private:
  std::shared_ptr<JournalDisk> disk_;
  std::unique_ptr<KvStore> rows_ = open_memory();
};

inline Result<std::unique_ptr<KvStore>> try_open(const TikvCluster& cluster, std::shared_ptr<JournalDisk> disk,
                                                 const Tuning& tuning = kOnDemand, const StoreMemory& most = {0}) {
  return open_tuned(cluster, std::make_unique<TestJournal>(std::move(disk)), {most}, tuning);
}

inline std::unique_ptr<KvStore> opened(Result<std::unique_ptr<KvStore>> store) {
  if (!store) throw std::runtime_error(store.error().text);
  return std::move(*store);
}

inline Result<void> write_row(KvStore& store, std::string_view key, std::optional<std::string_view> value) {
  WriteBatch batch;
  value ? batch.put(as_bytes(key), as_bytes(*value)) : batch.erase(as_bytes(key));
  return store.write(batch, false);
}

template <class Source>
std::string text_at(const Source& source, std::string_view key) {
  const auto value = source.get(as_bytes(key));
  return !value ? value.error().text : *value ? std::string(as_text(**value)) : "none";
}

// Keys in hex, and of each value its size and a hash.
inline std::string listing(const Snapshot& snapshot, BytesView first = {}, BytesView last = Bytes{0xff},
                           std::size_t count = ~size_t{0}) {
  std::string out;
  const auto done = snapshot.scan(first, last, [&](BytesView key, BytesView value) {
    out += fmt::format("{}={}:{:x}\n", to_hex(key), value.size(), std::hash<std::string_view>()(as_text(value)));
    return --count > 0;
  });
  return done ? out : done.error().text;
}

// The cluster's keys of the store that has this journal.
inline Client raw_client(const TikvCluster& cluster, JournalDisk& disk) {
  const auto id = decode_identity(TestJournal(disk.copy()).get(Bytes{kIdentityTag})->value());
  return Client::make(cluster, prefix_of(id->id)).value();
}

inline std::vector<RawRow> raw_rows(const Client& client, std::uint8_t space) {
  std::vector<RawRow> rows;
  for (RawRange rest{{space}, {static_cast<std::uint8_t>(space + 1)}};; rest.first = successor(rows.back().key)) {
    const auto page = client.scan({&rest, 1}, kPageRowsMax, Fetch::rows).value();
    rows.insert(rows.end(), page.begin(), page.end());
    if (page.size() < kPageRowsMax) return rows;
  }
}

// For what the store's own thread brings about.
template <class Condition>
bool eventually(const Condition& holds) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(60);
  while (!holds()) {
    if (std::chrono::steady_clock::now() > end) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
  }
  return true;
}

inline bool flushes(KvStore& store) {
  return eventually([&] {
    store.settle();
    return store.memory().write_buffer_bytes == 0;
  });
}

}  // namespace hanse::kv::tikv
