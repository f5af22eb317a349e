// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/election.hpp"

#include "base/plant.hpp"

namespace hanse::failover {
namespace {

// Groups that the candidate does not run keep their holders.
Decision claim(const Candidate& candidate, PairRow row, std::uint64_t known_term) {
  row.term = std::max(row.term, known_term) + 1;
  row.primary = candidate.name;
  row.life = candidate.life;
  row.standby = 0;
  if (row.pair == 0) row.pair = candidate.life;
  for (const auto& [group, mark] : candidate.stores) {
    row.holders[group] = mark.id;
    if (mark.pair != 0) row.pair = mark.pair;
  }
  return {.kind = Decision::Kind::put, .row = std::move(row)};
}

Decision wait_because(std::string failure_reason) { return {.failure_reason = std::move(failure_reason)}; }

}  // namespace

Decision decide(const Candidate& candidate, const std::optional<PairRow>& row) {
  std::uint64_t term = 0;
  for (const auto& [group, mark] : candidate.stores) term = std::max(term, mark.term);
  if (row && row->life == candidate.life) return {Decision::Kind::lead};
  if (candidate.promoted_over == (row ? row->life : 0)) return claim(candidate, row.value_or(PairRow()), term);
  if (!row && term == 0)
    return candidate.founds ? claim(candidate, {}, 0) : wait_because("the primary has never been started");
  for (const auto& [group, mark] : candidate.stores)
    if (row && mark.pair != 0 && mark.pair != row->pair)
      return wait_because(fmt::format("primary {} has diverged from the local database of {}", row->primary, group));
  if (!row || row->term < term)
    return wait_because(fmt::format(
        "etcd has lost its data or was restored, or [failover] key has changed: etcd is at term {}, but this process "
        "is at term {}",
        row ? row->term : 0, term));
  if (candidate.lost_copy != 0 && row->standby == candidate.lost_copy) return claim(candidate, *row, term);
  if (PLANTED(standby_counts_after_restart) && row->standby != 0) return claim(candidate, *row, term);

  std::string held, foreign;
  for (const auto& [group, mark] : candidate.stores)
    if (const auto holder = row->holders.find(group); holder != row->holders.end())
      (holder->second == mark.id || (PLANTED(deposed_leads_again) && mark.state == StoreMark::State::own && term > 0)
           ? held
           : foreign) = group;
  if (held.empty()) return {Decision::Kind::follow};
  if (foreign.empty()) return claim(candidate, *row, term);
  return wait_because(fmt::format(
      "this process has the latest votes for group {}, but the other process has them for group {}", held, foreign));
}

}  // namespace hanse::failover
