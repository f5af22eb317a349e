// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/catch_up_log.hpp"

#include <ranges>

#include "base/text_encoding.hpp"
#include "node/failover/catch_up_plant.hpp"

namespace hanse::failover {

std::optional<SavedLog> decode_saved_log(BytesView bytes) {
  auto saved = tars::decode<SavedLog>(bytes);
  const auto is_valid = [](const LoggedBatch& batch) { return tars::decode<RowList>(batch.rows).has_value(); };
  if (!saved || !std::ranges::all_of(saved->tail.batches, is_valid)) return std::nullopt;
  return std::move(*saved);
}

void CatchUpLog::restart(const std::string& database, LogTail tail) {
  std::erase_if(entries_, [&](const Entry& entry) { return entry.database == database; });
  bytes_ = 0;
  for (const Entry& entry : entries_) bytes_ += entry.batch.memory_bytes();
  after_[database] = tail.after;
  for (LoggedBatch& batch : tail.batches) add(database, std::move(batch));
  trim();
}

void CatchUpLog::add(const std::string& database, LoggedBatch batch) {
  bytes_ += batch.memory_bytes();
  entries_.push_back({database, std::move(batch)});
}

void CatchUpLog::trim() {
  for (; bytes_ > bytes_max_; ++first_index_) {
    const Entry& oldest = entries_.front();
    after_[oldest.database] = oldest.batch.number;
    bytes_ -= oldest.batch.memory_bytes();
    entries_.pop_front();
  }
}

LogTail CatchUpLog::tail_of(const std::string& database, std::uint64_t after, std::size_t bytes_max) const {
  LogTail tail{std::max(after, after_.at(database))};
  std::size_t bytes = 0;
  for (const Entry& entry : std::views::reverse(entries_)) {
    if (entry.database != database) continue;
    bytes += entry.batch.memory_bytes();
    if (bytes > bytes_max) tail.after = std::max(tail.after, entry.batch.number);
    if (entry.batch.number <= tail.after) break;
    tail.batches.push_back(entry.batch);
  }
  std::ranges::reverse(tail.batches);
  return tail;
}

std::optional<std::string> CatchUpLog::find_obstacle(const Lineage& primary, const Holdings& standby) const {
  if (!standby.copy_reason.empty()) return printable(standby.copy_reason.substr(0, 500));
  if (standby.generation != primary.generation) return "a process was promoted";
  for (const Position& position : standby.written) {
    const History* history = primary.find(position.database);
    if (history && !has_reached(*history, position) && !PLANTED_IN_CATCH_UP(diverged_standby_resumes))
      return fmt::format("the standby's database of {} has writes that the primary lacks", position.database);
  }
  for (const auto& [name, history] : primary.databases)
    if (standby.batch_of(name) < after_.at(name) && !PLANTED_IN_CATCH_UP(log_gap_ignored))
      return fmt::format("the standby lacks changes to {} that are not in the primary's catch-up log of {} MiB", name,
                         bytes_max_ >> 20);
  return std::nullopt;
}

}  // namespace hanse::failover
