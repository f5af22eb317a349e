// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/history.hpp"

#include <algorithm>
#include <ranges>

namespace hanse::failover {
namespace {

constexpr std::size_t kTimelinesMax = 64;
constexpr std::size_t kAbridgedBytesMax = 8'000, kPositionBytesMax = 32;  // The latter is without the name.

std::optional<Position> position_of(const std::string& database, const History& history, std::uint64_t batch) {
  for (const Timeline& timeline : std::views::reverse(history.timelines))
    if (timeline.id != 0 && timeline.first <= batch) return Position{database, timeline.id, timeline.term, batch};
  return std::nullopt;
}

// Returns nothing if the history does not list the position's timeline.
std::optional<bool> has_position(const History& history, const Position& position) {
  const auto found = std::ranges::find(history.timelines, position.timeline, &Timeline::id);
  if (found == history.timelines.end()) return std::nullopt;
  const auto next = std::next(found);
  return position.batch <= history.count.written && (next == history.timelines.end() || position.batch < next->first);
}

}  // namespace

History unknown_history(std::uint64_t term) { return {{Timeline{.term = term}}}; }

void begin_timeline(History& history, std::uint64_t id, std::uint64_t term) {
  std::vector<Timeline>& all = history.timelines;
  while (history.is_known() && all.back().first > history.count.written) all.pop_back();
  if (all.size() >= kTimelinesMax) {
    all.front().term = all[1].term;
    all.erase(all.begin() + 1);
  }
  all.front().term = std::min(all.front().term, term);
  all.push_back({id, term, history.count.written + 1});
}

const History* Lineage::find(const std::string& database) const {
  for (const auto& [name, history] : databases)
    if (name == database) return &history;
  return nullptr;
}

std::optional<Position> last_position(const std::string& database, const History& history) {
  return position_of(database, history, history.count.written);
}

bool has_reached(const History& history, const Position& position) {
  return has_position(history, position).value_or(false);
}

ProgressReport report_of(const Lineage& lineage) {
  ProgressReport report{lineage.generation};
  for (const auto& [name, history] : lineage.databases)
    if (auto position = position_of(name, history, history.count.confirmed))
      report.confirmed.push_back(std::move(*position));
  return report;
}

ProgressReport abridged(ProgressReport report) {
  std::size_t count = 0, bytes = 0;
  for (const Position& position : report.confirmed) {
    bytes += position.database.size() + kPositionBytesMax;
    if (bytes <= kAbridgedBytesMax) ++count;
  }
  report.confirmed.resize(count);
  return report;
}

std::optional<Position> find_missing(const Lineage& own, const ProgressReport& report) {
  if (report.generation < own.generation) return std::nullopt;
  for (const Position& position : report.confirmed) {
    const History* history = own.find(position.database);
    if (history == nullptr) continue;
    if (!has_position(*history, position).value_or(position.term <= history->timelines.front().term)) return position;
  }
  return std::nullopt;
}

Loss loss_of(const std::string& database, const Lineage& standby, const Lineage& primary) {
  const History *own = standby.find(database), *other = primary.find(database);
  // The last batches may have been confirmed without the standby's knowledge, and a promoted primary may lack them.
  const bool is_promoted = primary.generation > standby.generation;
  if (own == nullptr || !own->is_known()) return is_promoted ? Loss::confirmed : Loss::unconfirmed;
  if (other == nullptr) return Loss::confirmed;
  const auto is_kept = [&](std::uint64_t batch) {
    const auto position = position_of(database, *own, batch);
    return !position || has_reached(*other, *position);
  };
  if (is_kept(own->count.written)) return Loss::none;
  return is_kept(own->count.confirmed) && !is_promoted ? Loss::unconfirmed : Loss::confirmed;
}

}  // namespace hanse::failover
