// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/mark.hpp"

#include "codec/tars.hpp"
#include "storage/kv/write_claim.hpp"

namespace hanse::failover {
namespace {

constexpr std::array<std::uint8_t, 2> kMarkKey{kv::kFormatTag, 'p'}, kWriteCountKey{kv::kFormatTag, 'q'};
constexpr std::array<std::uint8_t, 2> kSavedLogKey{kv::kFormatTag, 'r'};

}  // namespace

Result<StoreMark> read_mark(const kv::KvStore& store) {
  const auto row = TRY(store.get(kMarkKey));
  if (!row) return StoreMark();
  auto mark = tars::decode<StoreMark>(*row);
  if (!mark || mark->state > StoreMark::State::incomplete)
    return fail(Code::corrupt, "the database's failover role marker is malformed");
  return mark;
}

Result<History> read_history(const kv::KvStore& store, std::uint64_t term) {
  StoreMark mark = TRY(read_mark(store));
  if (mark.timelines.empty()) return unknown_history(term);
  const auto row = TRY(store.get(kWriteCountKey));
  const auto count = tars::decode<WriteCount>(row.value_or(Bytes()));
  if (!count) return fail(Code::corrupt, "the database's failover write count is malformed");
  return History{std::move(mark.timelines), *count};
}

void put_write_count(kv::WriteBatch& batch, const WriteCount& count) { batch.put(kWriteCountKey, tars::encode(count)); }

Result<void> record_outside_changes(kv::KvStore& store, std::uint64_t timeline_id) {
  const auto claim = TRY(store.get(kv::kClaimKey));
  StoreMark mark = TRY(read_mark(store));
  History history = TRY(read_history(store, mark.term));
  if (claim || !history.is_known()) return {};
  begin_timeline(history, timeline_id, history.timelines.back().term);
  ++history.count.written;
  mark.timelines = history.timelines;
  return write_mark(store, mark, history.count);
}

Result<void> write_mark(kv::KvStore& store, const StoreMark& mark, const std::optional<WriteCount>& count) {
  kv::WriteBatch batch;
  if (count) put_write_count(batch, *count);
  batch.put(kMarkKey, tars::encode(mark));
  batch.put(kv::kClaimKey, {});
  batch.erase(kSavedLogKey);
  return store.write(batch, true);
}

Result<void> write_saved_log(kv::KvStore& store, BytesView saved) {
  kv::WriteBatch batch;
  batch.put(kSavedLogKey, saved);
  return store.write(batch, true);
}

Result<std::optional<Bytes>> read_saved_log(const kv::KvStore& store) { return store.get(kSavedLogKey); }

Result<void> erase_mark(kv::KvStore& store) {
  kv::WriteBatch batch;
  batch.erase(kMarkKey);
  batch.erase(kWriteCountKey);
  batch.erase(kSavedLogKey);
  return store.write(batch, true);
}

}  // namespace hanse::failover
