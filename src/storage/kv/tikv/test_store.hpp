// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// For tests of what any store must do: one on TiKV that has some rows in its overlay and most in the cluster, and
// sweeps as early as it may.
#pragma once

#include "storage/kv/tikv/test_cluster.hpp"
#include "storage/kv/tikv/tikv_store.hpp"

namespace hanse::kv::tikv {

// It flushes when it is settled and not by itself, and each flush is followed by a whole round of the sweep.
constexpr Tuning kOnDemand{.flush_interval = std::chrono::hours(1),
                           .idle_check = std::chrono::hours(1),
                           .grace = {},
                           .swept_per_written = 1u << 24};

// Settles what is below after each sync and each `period`th write; 0: never, not even when it is asked to.
class SettlingStore final : public KvStore {
 public:
  SettlingStore(std::unique_ptr<KvStore> below, std::size_t period) : below_(std::move(below)), period_(period) {}
  Result<void> write(const WriteBatch& batch, bool sync) override {
    auto written = below_->write(batch, sync);
    if (period_ > 0 && (++count_ % period_ == 0 || sync)) settle();
    return written;
  }
  void settle() override {
    if (period_ > 0) below_->settle();
  }
  Result<std::optional<Bytes>> get(BytesView key) const override { return below_->get(key); }
  std::unique_ptr<Snapshot> snapshot() const override { return below_->snapshot(); }
  std::optional<Error> broken() const override { return below_->broken(); }
  void forget_below(std::uint64_t number) override { below_->forget_below(number); }
  std::uint64_t forgotten_below() const override { return below_->forgotten_below(); }

 private:
  std::unique_ptr<KvStore> below_;
  std::size_t period_, count_ = 0;
};

inline Result<std::unique_ptr<KvStore>> open_settling(std::unique_ptr<KvStore> journal, std::size_t period) {
  auto store = open_tuned(shared_cluster(), std::make_unique<SettlingStore>(std::move(journal), 0),
                          {.memory = {.cache_bytes = 4u << 10}}, kOnDemand);
  if (!store) return store;
  return std::make_unique<SettlingStore>(std::move(*store), period);
}

// `local` itself; with HANSE_STORE=tikv, a store on TiKV whose journal it is.
inline Result<std::unique_ptr<KvStore>> store_under_test(Result<std::unique_ptr<KvStore>> local) {
  const char* chosen = std::getenv("HANSE_STORE");
  if (!local || chosen == nullptr) return local;
  CHECK(std::string_view(chosen) == "tikv");
  return open_settling(std::move(*local), 3);
}

}  // namespace hanse::kv::tikv
