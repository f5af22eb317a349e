// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/group/health/health_monitor.hpp"

#include <algorithm>

#include "computing/executor/code_caches.hpp"
#include "keys/device/device_key.hpp"

namespace hanse::node {
namespace {

constexpr TimeMs kDiskEveryMs = 5'000;  // how often free space is checked
constexpr TimeMs kHealthEveryMs = 500;

}  // namespace

void HealthMonitor::tick(TimeMs now_ms, const group::GroupStatus& core) {
  report_corruption();
  publish_memory();
  if (now_ms - checked_disk_ms_ >= kDiskEveryMs || (now_ms - published_ms_ >= kHealthEveryMs && store_error())) {
    checked_disk_ms_ = now_ms;
    check_disk_space();
  }
  if (now_ms - published_ms_ >= kHealthEveryMs) {
    published_ms_ = now_ms;
    compare_with_peers(runtime_.steady_ms(), core);
    publish_health(core);
  }
}

void HealthMonitor::set_write_error(const std::optional<Error>& error) {
  const std::lock_guard lock(mutex_);
  write_error_ = error;
}

std::optional<Error> HealthMonitor::store_error() const {
  auto broken = ledger_.broken();
  if (broken && !is_damage(*broken)) return broken;
  const std::lock_guard lock(mutex_);
  if (write_error_) return write_error_;
  if (!low_disk_space_ || low_disk_space_->free_bytes >= kv::kSpareBytes) return broken;
  return Error{Code::io, fmt::format("the disk has {} MiB left and writes are paused until it has {} MiB",
                                     low_disk_space_->free_bytes >> 20, kv::kSpareBytes >> 20)};
}

Health HealthMonitor::health(const group::GroupStatus& core) const {
  if (is_placeholder_) {  // Its empty ledger says nothing about the node's votes or the group.
    Health health;
    health.ready = false;
    health.problems.push_back({port::ProblemKind::behind, port::Severity::not_ready,
                               "this node neither votes nor answers clients until its database is repaired",
                               "see docs/operate/runbooks/recovery.md#damaged-database"});
    std::ranges::copy(peers_.facts().of_site, std::back_inserter(health.problems));
    return health;
  }
  const auto view = ledger_.view();
  std::unique_lock lock(mutex_);
  const auto room = low_disk_space_;
  const auto forked_peers = forked_peers_;
  const TimeMs outrun_for_ms = outrun_for_ms_;
  lock.unlock();
  return evaluate_health({.config = view->config(),
                          .self = key_.public_key,
                          .core = core,
                          .last_block_ms = view->head().time_ms,
                          .now_ms = runtime_.wall_ms(),
                          .store_error = store_error(),
                          .room = room,
                          .network = peers_.facts(),
                          .store_outage = ledger_.away(),
                          .has_key_in_device = key_.device != nullptr,
                          .device_error = key_.device ? key_.device->status().trouble : std::nullopt,
                          .forked_peers = forked_peers,
                          .outrun_for_ms = outrun_for_ms,
                          .lacks_state = view->head().lacks_state,
                          .is_stale = !core.head_age.is_current()});
}

void HealthMonitor::report_corruption() {
  const auto broken = corruption_reported_ ? std::nullopt : ledger_.broken();
  if (!broken || broken->code != Code::corrupt) return;  // the writer reports failed writes
  corruption_reported_ = true;
  log_.error("the database is damaged; requests for unreadable data will fail: {}", broken->text);
}

void HealthMonitor::check_disk_space() {
  const auto room = ledger_.disk_room();
  if (!room) return;
  metrics_.store_bytes.set(static_cast<double>(room->used_bytes));
  metrics_.disk_free_bytes.set(static_cast<double>(room->free_bytes));
  metrics_.disk_needed_bytes.set(static_cast<double>(room->needed_bytes));
  const std::lock_guard lock(mutex_);
  low_disk_space_ = room->lacks(low_disk_space_.has_value()) ? room : std::nullopt;
}

// A peer that is catching up costs no read, because only a head that has not moved since the last call is compared.
void HealthMonitor::compare_with_peers(TimeMs now_ms, const group::GroupStatus& core) {
  const auto view = ledger_.view();
  std::map<NodeId, ComparedHead> compared;
  std::vector<PeerHead> forked;
  for (const PeerHead& peer : core.peers) {
    if (peer.number <= 0 || peer.number >= core.decided || peer.number > view->head().number) continue;
    const auto known = compared_.find(peer.node);
    ComparedHead& one = compared[peer.node] = {peer};
    if (known == compared_.end() || known->second.head != peer) continue;
    one.differs = known->second.differs;
    if (!one.differs.has_value() && !ledger_.away()) {
      const auto own = view->header_hash(peer.number);
      one.differs = own && *own != peer.header;
    }
    if (one.differs.value_or(false)) forked.push_back(peer);
  }
  compared_ = std::move(compared);
  const bool has_moved = std::exchange(decided_, core.decided) != core.decided;
  if (has_moved || kept_up_ms_ == 0 || !is_outrun(view->config(), core)) kept_up_ms_ = now_ms;
  const std::lock_guard lock(mutex_);
  forked_peers_ = std::move(forked);
  outrun_for_ms_ = now_ms - kept_up_ms_;
}

void HealthMonitor::publish_memory() {
  const kv::StoreMemory store = ledger_.memory();
  const BodyStore::Memory of_bodies = bodies_.memory();
  metrics_.latest_row_bytes.set(static_cast<double>(ledger_.latest_bytes()));
  metrics_.trie_bytes.set(static_cast<double>(ledger_.trie_bytes()));
  metrics_.store_cache_bytes.set(static_cast<double>(store.cache_bytes));
  metrics_.write_buffer_bytes.set(static_cast<double>(store.write_buffer_bytes));
  metrics_.pool_bytes.set(static_cast<double>(of_bodies.waiting));
  metrics_.spare_body_bytes.set(static_cast<double>(of_bodies.spare));
  metrics_.code_bytes.set(static_cast<double>(executor::code_cache_bytes()));
}

void HealthMonitor::publish_health(const group::GroupStatus& core) {
  const Health found = health(core);
  metrics_.ready.set(found.ready ? 1 : 0);
  metrics_.disk_failing.set(store_error() ? 1 : 0);
  metrics_.sealers_voting.set(static_cast<double>(found.voting));
  metrics_.quorum_margin.set(static_cast<double>(found.margin));
  metrics_.undecided_seconds.set(static_cast<double>(core.waits_ms) / 1000);
  metrics_.last_block_time.set(static_cast<double>(ledger_.view()->head().time_ms) / 1000);
  metrics_.clock_ahead.set(static_cast<double>(core.clock_ahead_ms.value_or(0)) / 1000);
  for (std::size_t i = 0; i < metrics_.problems.size(); ++i) {
    const auto one = std::ranges::find(found.problems, static_cast<port::ProblemKind>(i), &port::Problem::kind);
    metrics_.problems[i]->set(one == found.problems.end() ? 0 : 1);
  }
  health_log_.update(found.problems, runtime_.steady_ms());
}

}  // namespace hanse::node
