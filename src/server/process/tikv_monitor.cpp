// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "server/process/tikv_monitor.hpp"

#include <condition_variable>

#include "storage/kv/tikv/client/client.hpp"

namespace hanse::node {
namespace {

constexpr std::chrono::seconds kStorePollInterval{10};  // Stores report to PD this often.

}  // namespace

std::vector<port::Problem> low_space_problems(std::span<const kv::TikvStoreInfo> stores) {
  std::vector<port::Problem> problems;
  for (const kv::TikvStoreInfo& store : stores)
    if (store.is_low_on_space())
      problems.push_back({port::ProblemKind::disk_room, port::Severity::warning,
                          fmt::format("TiKV store {} has {} of {} MiB left", store.address, store.available_bytes >> 20,
                                      store.capacity_bytes >> 20),
                          "add a store or free disk space; see docs/operate/runbooks/sites.md#tikv-is-low-on-space"});
  return problems;
}

TikvMonitor::TikvMonitor(const kv::TikvCluster& cluster, Registry& metrics, const std::string& group)
    : free_ratio_(metrics.gauge("hanse_tikv_free_ratio", "Fraction of disk space free on the fullest TiKV store.",
                                {{"group", group}})) {
  free_ratio_.set(1);
  auto client = kv::tikv::Client::make(cluster, {});
  if (!client) return;  // The database reports bad settings.
  client_ = std::make_unique<kv::tikv::Client>(std::move(*client));
  thread_ = std::jthread(std::bind_front(&TikvMonitor::run, this));
}

TikvMonitor::~TikvMonitor() {
  if (client_) client_->close();
}

std::vector<port::Problem> TikvMonitor::problems() const {
  const std::lock_guard lock(mutex_);
  return problems_;
}

// While PD is unavailable, the last figures stay.
void TikvMonitor::run(const std::stop_token& stop) {
  std::condition_variable_any stopped;
  while (!stop.stop_requested()) {
    const auto stores = client_->stores();
    std::unique_lock lock(mutex_);
    if (stores) {
      double ratio = 1;
      for (const kv::TikvStoreInfo& store : *stores)
        if (store.capacity_bytes > 0)
          ratio =
              std::min(ratio, static_cast<double>(store.available_bytes) / static_cast<double>(store.capacity_bytes));
      free_ratio_.set(ratio);
      problems_ = low_space_problems(*stores);
    }
    stopped.wait_for(lock, stop, kStorePollInterval, [] { return false; });
  }
}

}  // namespace hanse::node
