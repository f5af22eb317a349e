// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ledger/migrate_indexes.hpp"

#include <algorithm>

#include "fabric/ledger/view.hpp"
#include "fabric/query/collation.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kErasuresPerBatch = 10'000;

using StoredIndexes = std::map<std::string, Index>;  // by database key

Result<void> reset_indexes(kv::KvStore& store, const StoredIndexes& indexes, const std::string& collation) {
  kv::WriteBatch batch;
  for (const auto& [old_key, index] : indexes) {
    const std::string key = row_key(RowTag::index, index_id(index));
    if (key != old_key) batch.erase(as_bytes(old_key));
    batch.put(as_bytes(key),
              as_bytes(encode(Index{.scope = index.scope, .definition = index.definition, .collation = collation})));
  }
  return store.write(batch, true);
}

Result<void> erase_entries(kv::KvStore& store, RowReader& reader) {
  std::string next = row_key(RowTag::index_entry);
  const std::string end = end_of(next);
  while (true) {
    kv::WriteBatch batch;
    std::size_t count = 0;
    reader.scan(std::exchange(next, {}), end, [&](std::string_view key, std::string_view) {
      batch.erase(as_bytes(key));
      next = std::string(key) + '\0';
      return ++count < kErasuresPerBatch;
    });
    if (count == 0 || !reader.status()) return reader.status();
    TRY(store.write(batch, false));
  }
}

}  // namespace

Result<void> migrate_indexes(kv::KvStore& store) {
  const auto snapshot = store.snapshot();
  RowReader reader(*snapshot);
  StoredIndexes indexes;
  for (const RowTag tag : {RowTag::ascii_index, RowTag::index})
    reader.scan(row_key(tag), [&](std::string_view key, std::string_view value) {
      indexes.emplace(key, reader.decoded<Index>(value));
      return true;
    });
  const auto is_current = [](const auto& stored) { return stored.second.collation == collation_version(); };
  if (!reader.status() || std::ranges::all_of(indexes, is_current)) return reader.status();
  // While entries are being erased, the indexes have no collation, so no release trusts them.
  TRY(reset_indexes(store, indexes, ""));
  TRY(erase_entries(store, reader));
  return reset_indexes(store, indexes, collation_version());
}

}  // namespace hanse::fabric
