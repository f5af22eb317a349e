// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An orderer's database. The checkers read a sim::Disk, so each batch with a record or a block is mirrored as one write
// to such a disk, built from the entries that the consenter wrote. That disk decides what survives a crash.
#pragma once

#include <deque>

#include "fabric/consenter/ordered_blocks.hpp"
#include "sim/disk.hpp"

namespace hanse::channel {

class Store final : public kv::KvStore {
 public:
  struct Routes {
    std::function<bool()> refuses;
    std::function<void(sim::LogEntry, const fabric::BlockSeal&)> record_written;
    std::function<void(const fabric::OrderedBlock&, std::vector<sim::ModelTransaction>)> block_written;
  };
  explicit Store(Routes routes) : routes_(std::move(routes)) {}

  Result<void> write(const kv::WriteBatch& batch, bool sync) override;  // sync: of the first batch alone
  Result<std::optional<Bytes>> get(BytesView key) const override { return rows_->get(key); }
  std::unique_ptr<kv::Snapshot> snapshot() const override { return rows_->snapshot(); }

  std::size_t unsynced_count() const { return unsynced_.size(); }
  void make_durable(std::size_t batch_count);
  void crash(std::size_t told_kept, Prng& prng);  // Keeps `told_kept` of the unsynced records and blocks.

 private:
  struct Unsynced {
    kv::WriteBatch batch;
    bool is_told = false;
  };
  bool tell(BytesView key, BytesView value) const;
  std::vector<sim::ModelTransaction> bodies_of(const Proposal& proposal) const;

  const Routes routes_;
  std::unique_ptr<kv::KvStore> rows_ = kv::open_memory(), durable_ = kv::open_memory();
  std::deque<Unsynced> unsynced_;
};

}  // namespace hanse::channel
