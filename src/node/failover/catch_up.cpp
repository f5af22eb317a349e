// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What a pair does so that a returning standby needs only the batches that it has missed.
#include "node/failover/pair_private.hpp"

namespace hanse::failover {
namespace {

constexpr std::size_t kSavedLogBytesMax = 32U << 20;  // For all databases together.

}  // namespace

Result<LogTail> load_log_tail(const kv::KvStore& store, const std::string& database, const History& history) {
  const auto row = TRY(read_saved_log(store));
  auto saved = row ? decode_saved_log(*row) : std::nullopt;
  if (saved && saved->last == last_position(database, history)) return std::move(saved->tail);
  return LogTail{history.count.written};
}

// A standby that lacks an attached database can create it from the log, provided that the database started empty.
Result<std::optional<LogTail>> begin_leading(const kv::KvStore& store, History& history, std::uint64_t timeline_id,
                                             std::uint64_t term) {
  begin_timeline(history, timeline_id, term);
  if (history.count.written > 0) return std::optional<LogTail>();
  history.count.written = 1;
  const bool has_rows = TRY(has_replicated_rows(store));
  return std::optional(LogTail{has_rows ? 1U : 0U});
}

SharedStore Pair::Impl::store_of(const std::string& database) const {
  return stores.contains(database) ? stores.at(database) : replicator->attached().at(database);
}

Holdings Pair::Impl::holdings() const {
  if (!damage.empty()) return {.copy_reason = damage};
  for (const auto& [group, mark] : candidate.stores) {
    if (mark.term == 0) return {.copy_reason = fmt::format("the standby's database of {} is new or restored", group)};
    if (mark.state == StoreMark::State::incomplete) return {.copy_reason = "the previous copy was interrupted"};
  }
  const Lineage own = replicator->lineage();
  Holdings found{own.generation};
  for (const auto& [name, history] : own.databases) {
    if (auto position = last_position(name, history)) found.written.push_back(std::move(*position));
    else if (stores.contains(name) || has_replicated_rows(*store_of(name)).value_or(true))
      return {.copy_reason = fmt::format("the standby's database of {} has no recorded history", name)};
  }
  return found;
}

// The databases take the primary's timelines and keep their own counts, so each history stays true at every batch.
Result<void> Pair::Impl::begin_catch_up(const Rows& first) {
  if (!first.lineage || !following->offered.copy_reason.empty())
    return fail(Code::bad_frame, "the primary started a catch-up that the standby did not offer");
  following->stores.assign(stores.begin(), stores.end());
  if (config.attachments) TRY(adopt_attachments(first.attached.value_or(std::vector<std::string>())));
  const Holdings now = holdings();
  const Lineage own = replicator->lineage();
  Lineage adopted = *first.lineage;
  for (auto& [name, history] : adopted.databases) {
    const History* mine = own.find(name);
    if (!mine || !now.copy_reason.empty() || now.batch_of(name) != following->offered.batch_of(name))
      return fail(Code::refused, "the standby has opened a database since it asked to catch up");
    history.count = mine->count;
  }
  log.info("catching up with {}", known.row->primary);
  copy_reason.clear();
  testimonies.clear();
  TRY(write_group_histories(adopted, StoreMark::State::copy));
  TRY(write_attached_histories(adopted));
  if (!config.trie_bytes.empty()) start_tries();
  return {};
}

Result<void> Pair::save_log() {
  if (impl_->led_term == 0) return {};
  const Lineage lineage = impl_->replicator->lineage();
  for (const auto& [name, history] : lineage.databases) {
    const auto last = last_position(name, history);
    if (!last) continue;
    const SavedLog saved{*last,
                         impl_->replicator->unacknowledged_tail(name, kSavedLogBytesMax / lineage.databases.size())};
    if (saved.tail.after < last->batch) TRY(write_saved_log(*impl_->store_of(name), tars::encode(saved)));
  }
  return {};
}

}  // namespace hanse::failover
