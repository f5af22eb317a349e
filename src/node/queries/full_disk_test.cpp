// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A group's host that starts on a full disk.
#include <gtest/gtest.h>

#include <atomic>

#include "base/metric_series.hpp"
#include "node/group/group_host.hpp"
#include "node/runtime/threads.hpp"
#include "os/poll_until.hpp"

namespace hanse::node {
namespace {

class StoreOnFullDisk final : public kv::KvStore {
 public:
  Result<void> write(const kv::WriteBatch& batch, bool sync) override { return rows_->write(batch, sync); }
  Result<std::optional<Bytes>> get(BytesView key) const override { return rows_->get(key); }
  std::unique_ptr<kv::Snapshot> snapshot() const override { return rows_->snapshot(); }
  std::optional<kv::DiskRoom> disk_room() const override { return kv::DiskRoom{free_bytes, kv::kSpareBytes}; }

  std::atomic<std::uint64_t> free_bytes = 0;

 private:
  const std::unique_ptr<kv::KvStore> rows_ = kv::open_memory();
};

TEST(FullDisk, AppearsInItsMetricBeforeAnyWriteFails) {
  GroupHostConfig config{.key = KeyPair::generate(Suite::standard), .genesis = {}, .limits = {}};
  config.genesis.config.sealers.push_back({config.key.public_key, 1});
  auto store = std::make_unique<StoreOnFullDisk>();
  StoreOnFullDisk& disk = *store;
  Threads threads;
  Registry registry;
  const auto host = GroupHost::open(config, std::move(store), threads, registry, Log()).value();
  host->start({[](std::span<const NodeId>, const SharedBytes&) {}, [](const SharedBytes&) {}});
  const auto shows = [&](double value) {
    return poll_until(std::chrono::seconds(60), [&] {
      return std::ranges::any_of(parse_series(registry.render()), [&](const auto& series) {
        return metric_of(series.first) == "hanse_disk_failing" && series.second == value;
      });
    });
  };
  EXPECT_TRUE(shows(1));
  disk.free_bytes = 2 * kv::kSpareBytes;
  EXPECT_TRUE(shows(0));
  host->stop();
}

}  // namespace
}  // namespace hanse::node
