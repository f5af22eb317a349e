// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "sim/checkers/head_checker.hpp"

#include <algorithm>

namespace hanse::sim {

HeadChecker::HeadChecker(Knowledge& known)
    : known_(known), delay_max_(known.plan().nodes.size()), paused_(known.plan().nodes.size()) {}

void HeadChecker::on_network_delay(NodeNumber to, TimeUs delay) { delay_max_[to] = std::max(delay_max_[to], delay); }

void HeadChecker::check(NodeNumber node, const group::GroupStatus& status, TimeUs now) {
  const auto next = static_cast<std::size_t>(status.appended) + 1;
  // While it writes the last block of an epoch, a node already asks the next epoch's sealers.
  if (next >= final_at_.size() || known_.reference(status.appended).state.epoch != status.epoch) return;
  const bool has_liars = known_.byzantine(status.epoch) > 0;
  const auto age_ms = has_liars ? status.head_age.quorum_ms : status.head_age.trusted_ms;
  if (!age_ms || *age_ms > now / 1'000) return;  // A faulty sealer's clock can date its report before the run began.
  const TimeUs age = (*age_ms + 1) * 1'000 * 9 / 8;  // A node's clock may run a tenth slow while it is corrected.
  if (const TimeUs behind = now - final_at_[next]; behind > age + delay_max_[node] + paused_[node])
    known_.violate("head-age", "n{} says that n{} was the latest block {} ms ago, but n{} has been final for {} ms",
                   node, status.appended, *age_ms, next, behind / 1'000);
}

}  // namespace hanse::sim
