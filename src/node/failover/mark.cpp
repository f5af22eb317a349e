// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "node/failover/mark.hpp"

#include "codec/tars.hpp"
#include "storage/kv/format.hpp"

namespace hanse::failover {
namespace {

constexpr std::array<std::uint8_t, 2> kMarkKey{kv::kFormatTag, 'p'}, kWriteCountKey{kv::kFormatTag, 'q'};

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

Result<void> write_mark(kv::KvStore& store, const StoreMark& mark, const std::optional<WriteCount>& count) {
  kv::WriteBatch batch;
  if (count) put_write_count(batch, *count);
  batch.put(kMarkKey, tars::encode(mark));
  return store.write(batch, true);
}

Result<void> erase_mark(kv::KvStore& store) {
  kv::WriteBatch batch;
  batch.erase(kMarkKey);
  batch.erase(kWriteCountKey);
  return store.write(batch, true);
}

}  // namespace hanse::failover
