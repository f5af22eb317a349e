// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Watches the free space of a TiKV cluster's stores, because TiKV accepts raw writes until a disk is completely full.
#pragma once

#include <mutex>
#include <thread>

#include "base/metrics.hpp"
#include "protocol/ports/health_port.hpp"
#include "storage/kv/tikv/tikv_cluster.hpp"

namespace hanse::kv::tikv {
class Client;
}

namespace hanse::node {

// Returns a warning for each store that is low on space.
std::vector<port::Problem> low_space_problems(std::span<const kv::TikvStoreInfo> stores);

class TikvMonitor {
 public:
  // `metrics` must outlive this object.
  TikvMonitor(const kv::TikvCluster& cluster, Registry& metrics, const std::string& group);
  ~TikvMonitor();

  std::vector<port::Problem> problems() const;  // Thread-safe.

 private:
  void run(const std::stop_token& stop);

  Gauge& free_ratio_;
  std::unique_ptr<kv::tikv::Client> client_;
  mutable std::mutex mutex_;
  std::vector<port::Problem> problems_;
  std::jthread thread_;
};

}  // namespace hanse::node
