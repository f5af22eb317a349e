// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Checks that the cluster still has what this database wrote, and that no other process has taken it over.
#include "storage/kv/tikv/tikv_store.hpp"

namespace hanse::kv::tikv {

Result<void> check_completed(const Client& client, const Marks& marks, Sequence flushed) {
  if (marks.completed >= flushed) return {};
  return client.named({Code::corrupt, fmt::format("flushed data is missing under {}: the last batch is {}, expected "
                                                  "{}; this is the wrong cluster, or it has lost data",
                                                  client.prefix(), marks.completed, flushed)});
}

Result<void> TikvStore::check_marks() const {
  const Clock::time_point asked_at = Clock::now();
  const Sequence flushed = flushed_;
  const auto marks = read_marks(client_);
  if (!marks) return noted(marks.error());
  if (const auto whole = check_completed(client_, *marks, flushed); !whole) return break_with(whole.error());
  if (marks->announced > announced_ && !is_reader_) {
    const auto text = fmt::format("another process has taken over the data under {}", client_.prefix());
    return break_with(client_.named({Code::io, text}).error());
  }
  marks_seen_at_ = asked_at;
  return {};
}

// Regions stay unchecked after a failure, so that every later read fails too until they pass.
Result<void> TikvStore::check_changed_regions() const {
  std::ranges::move(client_.take_changed_regions(), std::back_inserter(unchecked_regions_));
  if (unchecked_regions_.empty()) return {};
  auto checked = witnesses_.check(client_, unchecked_regions_);
  if (!checked && checked.error().code == Code::corrupt) {
    const auto marks = TRY(read_marks(client_));
    if (witnesses_.catch_up(marks.completed)) checked = witnesses_.check(client_, unchecked_regions_);
  }
  TRY(checked);
  unchecked_regions_.clear();
  return {};
}

Result<void> TikvStore::add_witnesses(std::span<const NewVersion> versions, const Horizon& horizon) {
  const std::lock_guard lock(witnesses_mutex_);
  TRY(check_changed_regions());
  return witnesses_.add(client_, versions, horizon);
}

// Apparent corruption may be garbage collection by a new primary, so check for a takeover first.
Result<void> TikvStore::confirm(Result<void> answer) const {
  if (answer) {
    const std::lock_guard lock(witnesses_mutex_);
    answer = check_changed_regions();
  }
  if (!answer && answer.error().code != Code::corrupt) return noted(answer.error());
  if (const auto error = broken()) return std::unexpected(*error);
  if (!answer || Clock::now() >= marks_seen_at_.load() + tuning_.lease) TRY(check_marks());
  return answer ? answer : break_with(answer.error());
}

}  // namespace hanse::kv::tikv
