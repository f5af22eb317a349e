// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/ledger/writer.hpp"

#include <algorithm>

#include "fabric/query/couchdb_value.hpp"
#include "fabric/query/index.hpp"
#include "storage/kv/packed_rows.hpp"

namespace hanse::fabric {
namespace {

constexpr std::size_t kErasuresPerBatch = 10'000;

using StoredIndexes = std::map<std::string, Index>;  // by database key

Result<void> reset_indexes(kv::KvStore& store, const StoredIndexes& indexes, const std::string& collation) {
  kv::WriteBatch batch;
  for (const auto& [old_key, index] : indexes) {
    const Index reset{.scope = index.scope, .definition = index.definition, .collation = collation};
    const std::string key = row_key(RowTag::index, index_id(reset));
    if (key != old_key) batch.erase(as_bytes(old_key));
    batch.put(as_bytes(key), as_bytes(encode(reset)));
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

std::optional<std::string> LedgerWriter::entry_key(const Index& index, std::string_view key,
                                                   const std::optional<StateRow>& row) {
  if (!row) return std::nullopt;
  const std::string id = index_id(index);
  auto& indexer = indexers_[id];
  if (!indexer) {
    auto compiled = Indexer::compile(index.definition);
    if (!compiled) return std::nullopt;  // no query can use such an index
    indexer = std::make_shared<const Indexer>(std::move(*compiled));
  }
  const auto entry = indexer->entry(is_couchdb_collation(index.collation) ? to_couchdb_document(key, row->value)
                                                                          : to_document(key, row->value));
  if (!entry) return std::nullopt;
  return row_key(RowTag::index_entry, id + *entry);
}

template <class T>
std::optional<T> LedgerWriter::row(const std::string& key) {
  const auto found = changed_.find(key);
  if (found == changed_.end()) return reader_.row<T>(key);
  return found->second ? std::optional(reader_.decoded<T>(*found->second)) : std::nullopt;
}

void LedgerWriter::erase_all(const std::string& prefix) {
  for (auto at = changed_.lower_bound(prefix); at != changed_.end() && at->first.starts_with(prefix); ++at)
    at->second.reset();
  reader_.scan(prefix, [this](std::string_view key, std::string_view) {
    erase(std::string(key));
    return true;
  });
}

void LedgerWriter::set_value(RowTag tag, const StateKey& key, const std::optional<StateRow>& next) {
  std::string location = row_key(tag, key.scope, key.key);
  for (const Index& index : view_.indexes) {
    if (index.scope != key.scope) continue;
    if (auto old = entry_key(index, key.key, row<StateRow>(location))) erase(std::move(*old));
    if (auto entry = entry_key(index, key.key, next)) put(std::move(*entry), key.key);
  }
  changed_[std::move(location)] = next ? std::optional(encode(*next)) : std::nullopt;
}

// Blocks compress well, because they repeat the same few certificates.
void LedgerWriter::add_block(const Block& block) {
  kv::put_packed(batch_, as_bytes(row_key(RowTag::block, block.header.number)), as_bytes(encode(block)));
}

void LedgerWriter::set_public(const StateKey& key, const std::optional<StateRow>& row) {
  set_value(RowTag::state, key, row);
}

void LedgerWriter::set_hashed(const PrivateRef& ref, std::optional<StateRow> next, bool writes_value, bool is_purge,
                              bool is_member) {
  if (!is_member) erase(row_key(RowTag::transient, ref));
  const std::string location = row_key(RowTag::state, ref.scope, ref.key_hash);
  std::string private_key = row<StateRow>(location).value_or(StateRow()).private_key;
  if (writes_value && !private_key.empty())
    set_value(RowTag::private_state, {ref.scope, std::exchange(private_key, {})}, {});
  if (is_purge) {
    for (const RowTag tag : {RowTag::transient, RowTag::private_write, RowTag::missing})
      erase_all(versions_key(tag, ref.scope, ref.key_hash));
  } else if (const auto held = writes_value ? row<TransientRow>(row_key(RowTag::transient, ref)) : std::nullopt) {
    erase(row_key(RowTag::transient, ref));
    put(row_key(RowTag::private_write, ref), encode(held->write));
    if (next)
      set_value(RowTag::private_state, {ref.scope, private_key = held->write.key},
                StateRow{.value = held->write.value});
  } else if (writes_value) {
    put(row_key(RowTag::missing, ref), encode(ref));
  }
  if (!next) return erase(location);
  next->private_key = std::move(private_key);
  put(location, encode(*next));
}

void LedgerWriter::schedule_expiry(const PrivateRef& ref, std::uint64_t block_to_live) {
  if (block_to_live == 0 || block_to_live >= ~ref.version.block - 1) return;
  add(row_key(RowTag::expiry, ref.version.block + block_to_live + 1) + row_key(RowTag::missing, ref), encode(ref));
}

void LedgerWriter::expire(std::uint64_t block) {
  reader_.scan(row_key(RowTag::expiry, block), [this](std::string_view key, std::string_view value) {
    const auto ref = reader_.decoded<PrivateRef>(value);
    erase(std::string(key));
    erase(row_key(RowTag::private_write, ref));
    erase(row_key(RowTag::missing, ref));
    const auto hashed = row<StateRow>(row_key(RowTag::state, ref.scope, ref.key_hash));
    if (!hashed || hashed->version != ref.version) return true;
    if (!hashed->private_key.empty()) set_value(RowTag::private_state, {ref.scope, hashed->private_key}, {});
    erase(row_key(RowTag::state, ref.scope, ref.key_hash));
    return true;
  });
}

void LedgerWriter::add_missing(const PrivateRef& ref, const KeyWrite& write) {
  const auto missing = row<PrivateRef>(row_key(RowTag::missing, ref));
  if (!missing || missing->value_hash != ref.value_hash) return;
  erase(row_key(RowTag::missing, ref));
  put(row_key(RowTag::private_write, ref), encode(write));
  const std::string location = row_key(RowTag::state, ref.scope, ref.key_hash);
  auto hashed = row<StateRow>(location);
  if (!hashed || hashed->value != ref.value_hash) return;
  set_value(RowTag::private_state, {ref.scope, hashed->private_key = write.key}, StateRow{.value = write.value});
  put(location, encode(*hashed));
}

void LedgerWriter::drop_transient(std::int64_t before_ms) {
  reader_.scan(row_key(RowTag::transient), [&](std::string_view key, std::string_view value) {
    if (reader_.decoded<TransientRow>(value).time_ms < before_ms) erase(std::string(key));
    return true;
  });
}

bool LedgerWriter::build_more(Index index, std::size_t row_count) {
  const std::string prefix = values_prefix(index.scope);
  index.is_ready = true;
  index.collation = is_couchdb_collation(index.collation) ? couchdb_collation() : collation_version();
  reader_.scan(prefix + std::exchange(index.built_up_to, {}), end_of(prefix),
               [&](std::string_view key, std::string_view value) {
                 key.remove_prefix(prefix.size());
                 if (row_count-- == 0) {
                   index.built_up_to = key;
                   index.is_ready = false;
                   return false;
                 }
                 if (const auto entry = entry_key(index, key, reader_.decoded<StateRow>(value))) add(*entry, key);
                 return true;
               });
  put(row_key(RowTag::index, index_id(index)), encode(index));
  return index.is_ready;
}

Result<kv::WriteBatch> LedgerWriter::finish() && {
  TRY(reader_.status());
  for (const auto& [key, value] : changed_) {
    if (value) add(key, *value);
    else batch_.erase(as_bytes(key));
  }
  return std::move(batch_);
}

Result<void> migrate_indexes(kv::KvStore& store) {
  const auto snapshot = store.snapshot();
  RowReader reader(*snapshot);
  StoredIndexes indexes;
  for (const RowTag tag : {RowTag::ascii_index, RowTag::index})
    reader.scan(row_key(tag), [&](std::string_view key, std::string_view value) {
      indexes.emplace(key, reader.decoded<Index>(value));
      return true;
    });
  const auto is_current = [](const auto& stored) {
    return stored.second.collation == collation_version() || stored.second.collation == couchdb_collation();
  };
  if (!reader.status() || std::ranges::all_of(indexes, is_current)) return reader.status();
  // While entries are being erased, the indexes have no collation, so no release trusts them.
  TRY(reset_indexes(store, indexes, ""));
  TRY(erase_entries(store, reader));
  return reset_indexes(store, indexes, collation_version());
}

}  // namespace hanse::fabric
