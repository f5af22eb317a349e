// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the group thread gathers for the judge of its health, and whom it tells what that found.
#include <algorithm>

#include "node/group/group_host_private.hpp"

namespace hanse::node {

void GroupHost::Impl::look_at_disk() {
  const auto room = ledger->disk_room();
  if (!room) return;
  metrics.disk_free_bytes.set(static_cast<double>(room->free_bytes));
  metrics.disk_needed_bytes.set(static_cast<double>(room->needed_bytes));
  const std::lock_guard lock(status_mutex);
  too_little_room = room->lacks(too_little_room.has_value()) ? room : std::nullopt;
}

Health GroupHost::Impl::health() const {
  const auto view = ledger->view();
  const auto broken = ledger->broken();
  std::unique_lock lock(status_mutex);
  const group::GroupStatus core = core_status;
  std::string trouble = broken ? broken->text : disk_trouble;
  const auto room = too_little_room;
  lock.unlock();
  return judge({.config = view->config(),
                .self = self,
                .core = core,
                .last_block_ms = view->head().time_ms,
                .now_ms = runtime.wall_ms(),
                .disk_trouble = std::move(trouble),
                .room = room,
                .network = network.facts()});
}

void GroupHost::Impl::tell_health() {
  const Health found = health();
  metrics.ready.set(found.ready ? 1 : 0);
  metrics.sealers_voting.set(static_cast<double>(found.voting));
  metrics.quorum_margin.set(static_cast<double>(found.margin));
  metrics.undecided_seconds.set(static_cast<double>(core_status.waits_ms) / 1000);
  metrics.last_block_time.set(static_cast<double>(ledger->view()->head().time_ms) / 1000);
  metrics.clock_ahead.set(static_cast<double>(core_status.clock_ahead_ms.value_or(0)) / 1000);
  for (std::size_t i = 0; i < metrics.problems.size(); ++i) {
    const auto one = std::ranges::find(found.problems, static_cast<port::ProblemKind>(i), &port::Problem::kind);
    metrics.problems[i]->set(one == found.problems.end() ? 0 : 1);
  }
  health_log.tell(found.problems, runtime.steady_ms());
}

}  // namespace hanse::node
