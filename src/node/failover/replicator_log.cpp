// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The part of Replicator that fills the catch-up log, and sends a returning standby what it has missed.
#include "node/failover/replicator.hpp"
#include "storage/kv/format.hpp"
#include "storage/ledger/trie_follower.hpp"

namespace hanse::failover {
namespace {

constexpr std::size_t kRangesInFlight = 4;
constexpr std::uint64_t kMissedInFlightMax = 4'096;  // Far fewer than a standby queues.

}  // namespace

Result<void> Replicator::restart_log(const std::string& database, LogTail tail) {
  const auto paused = pause_writes(database);
  const std::lock_guard lock(mutex_);
  Database& found = *find(database);
  log_.restart(database, std::move(tail));
  found.acknowledged = 0;
  if (!found.name.empty()) return {};
  const auto record = TRY(found.store->get(ledger::key_of(ledger::Tag::saved_tries)));
  found.has_tries = record.has_value();
  return {};
}

Replicator::LogEntry Replicator::log_entry_for(const Database& database, const kv::WriteBatch& batch,
                                               std::uint64_t number) {
  LogEntry entry{.has_tries = database.has_tries};
  RowList list;
  list.rows.reserve(batch.count());
  batch.for_each([&](BytesView key, const std::optional<BytesView>& value) {
    if (key.front() == kv::kFormatTag || (database.has_tries && ledger::is_checkpoint_row(key, !value))) return;
    if (database.name.empty() && ledger::is_checkpoint_record(key)) entry.has_tries = true;
    list.rows.push_back({key, value});
  });
  if (list.rows.empty()) return entry;
  entry.batch = LoggedBatch{number, database.store->forgotten_below(), tars::encode(list)};
  entry.batch->rows.shrink_to_fit();
  return entry;
}

// A catch-up advances by more than trim() drops, so it never loses its place, and it ends under any load.
void Replicator::add_to_log(const DatabasePtr& database, LogEntry entry) {
  database->has_tries = entry.has_tries;
  if (!entry.batch || std::ranges::count(databases_, database) == 0) return;
  const std::size_t bytes = entry.batch->memory_bytes();
  log_.add(database->label(), std::move(*entry.batch));
  if (next_missed_) send_missed(2 * bytes);
  log_.trim();
}

void Replicator::log_received(const std::string& database, const kv::WriteBatch& batch, std::uint64_t number) {
  std::unique_lock lock(mutex_);
  const DatabasePtr found = find(database);
  lock.unlock();
  LogEntry entry = log_entry_for(*found, batch, number);
  lock.lock();
  add_to_log(found, std::move(entry));
}

LogTail Replicator::unacknowledged_tail(const std::string& database, std::size_t bytes_max) const {
  const std::lock_guard lock(mutex_);
  return log_.tail_of(database, find(database)->acknowledged, bytes_max);
}

std::optional<std::string> Replicator::find_obstacle(const Holdings& holdings) const {
  if (auto obstacle = log_.find_obstacle(copy_lineage(), holdings)) return obstacle;
  if (!status_.omits_checkpoints && std::ranges::any_of(databases_, &Database::has_tries))
    return "the standby does not keep its own state tries";
  return std::nullopt;
}

void Replicator::send_missed(std::size_t bytes_min) {
  for (std::size_t bytes = 0; bytes < bytes_min && *next_missed_ < log_.end_index(); ++*next_missed_) {
    const auto& [label, batch] = log_.at(*next_missed_);
    const DatabasePtr& database = find(label);
    if (batch.number <= database->sent.written) continue;
    bytes += batch.memory_bytes();
    transmit(database, batch.number,
             {.rows = tars::decode<RowList>(batch.rows).value().rows, .forgotten_below = batch.forgotten_below});
  }
}

bool Replicator::continue_catch_up() {
  if (!next_missed_) return false;
  if (*next_missed_ < log_.end_index()) {
    if (status_.unacknowledged_bytes >= kRangesInFlight * range_bytes_ ||
        status_.sent - status_.acknowledged >= kMissedInFlightMax)
      return false;
    send_missed(range_bytes_);
    if (*next_missed_ < log_.end_index()) return true;
  }
  next_missed_.reset();
  for (const DatabasePtr& database : databases_) {
    database->has_sent_tries = database->has_tries;
    const std::uint64_t written = database->history.count.written;
    if (database->sent.written != written) transmit(database, written, {});
  }
  complete_at_ = status_.sent + 1;
  transmit(databases_.front(), databases_.front()->sent.written,
           {.completes = true, .omits_checkpoints = status_.omits_checkpoints});
  return true;
}

}  // namespace hanse::failover
