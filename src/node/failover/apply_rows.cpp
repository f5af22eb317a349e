// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/apply_rows.hpp"

#include "base/plant.hpp"
#include "node/failover/mark.hpp"
#include "storage/kv/format.hpp"
#include "storage/ledger/trie_follower.hpp"

namespace hanse::failover {
namespace {

constexpr std::size_t kErasedTogether = 10'000;

bool is_below(BytesView a, BytesView b) { return as_text(a) < as_text(b); }

Result<void> replace_range(kv::KvStore& store, BytesView first, BytesView last, const kv::WriteBatch& rows) {
  std::vector<Row> wanted;
  rows.for_each([&](BytesView key, const std::optional<BytesView>& value) { wanted.push_back({key, value}); });
  auto next = wanted.begin();
  kv::WriteBatch changes;
  Result<void> written;
  const auto scanned = store.snapshot()->scan(first, last, [&](BytesView key, BytesView value) {
    for (; next != wanted.end() && is_below(next->key, key); ++next) changes.put(next->key, *next->value);
    if (next != wanted.end() && equal(next->key, key)) {
      // The local row of a checkpoint may be losable, so an equal one is written too.
      if (!equal(*next->value, value) || ledger::is_checkpoint_row(key, false)) changes.put(key, *next->value);
      ++next;
    } else if (!PLANTED(copy_keeps_stale_rows)) {
      changes.erase(key);
    }
    if (changes.count() >= kErasedTogether) written = store.write(std::exchange(changes, {}), false);
    return written.has_value();
  });
  if (!scanned || !written) return scanned ? written : scanned;
  for (; next != wanted.end(); ++next) changes.put(next->key, *next->value);
  return changes.empty() ? Result<void>() : store.write(changes, false);
}

}  // namespace

Result<ReceivedRows> receive_rows(Rows message) {
  const std::vector<Row> rows = std::exchange(message.rows, {});
  ReceivedRows received{std::move(message), {}};
  const auto& range = received.head.range;
  const Bytes limit{kv::kFormatTag};
  if (range && (is_below(limit, range->second) || !is_below(range->first, range->second)))
    return fail(Code::bad_frame, "the primary sent an invalid key range");
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const auto& [key, value] = rows[i];
    const bool fits = !range || (value && !is_below(key, range->first) && is_below(key, range->second) &&
                                 (i == 0 || is_below(rows[i - 1].key, key)));
    if (key.empty() || key[0] == kv::kFormatTag || !fits)
      return fail(Code::bad_frame, "the primary sent an invalid or out-of-order key");
    if (value) received.rows.put(key, *value);
    else received.rows.erase(key);
  }
  const std::optional<Lineage>& lineage = received.head.lineage;
  if (lineage && std::ranges::any_of(lineage->databases, [](const auto& one) { return one.second.timelines.empty(); }))
    return fail(Code::bad_frame, "the primary sent an empty history");
  // The count is stored atomically with the batch.
  if (!range && !rows.empty() && received.head.count) put_write_count(received.rows, *received.head.count);
  return received;
}

Result<void> apply_rows(kv::KvStore& store, const ReceivedRows& received) {
  const Rows& head = received.head;
  if (head.range) return replace_range(store, head.range->first, head.range->second, received.rows);
  if (received.rows.empty()) return {};
  TRY(store.write(received.rows, false));
  if (head.forgotten_below > store.forgotten_below()) store.forget_below(head.forgotten_below);
  return {};
}

}  // namespace hanse::failover
