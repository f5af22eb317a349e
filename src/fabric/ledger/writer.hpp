// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Collects changes to a view in one write batch and keeps the indexes up to date. Later changes see earlier ones.
#pragma once

#include "fabric/ledger/view.hpp"
#include "fabric/wire/block.hpp"
#include "storage/kv/kv_store.hpp"

namespace hanse::fabric {

class Indexer;  // fabric/query/index.hpp

class LedgerWriter {
 public:
  explicit LedgerWriter(const LedgerView& view) : view_(view), reader_(view) {}

  void put(std::string key, std::string value) { changed_[std::move(key)] = std::move(value); }
  void erase(std::string key) { changed_[std::move(key)] = std::nullopt; }
  // Writes straight to the batch. Unlike with put(), later changes do not see the entry.
  void add(std::string_view key, std::string_view value) { batch_.put(as_bytes(key), as_bytes(value)); }
  void add_block(const Block& block);
  void set_public(const StateKey& key, const std::optional<StateRow>& row);

  // Applies a hashed write to a collection. Takes the private value from the transient store, or records it as missing.
  // A peer that is not a member keeps no value, even if it endorsed the write.
  void set_hashed(const PrivateRef& ref, std::optional<StateRow> row, bool writes_value, bool is_purge, bool is_member);
  void schedule_expiry(const PrivateRef& ref, std::uint64_t block_to_live);  // 0 means that it never expires.
  void expire(std::uint64_t block);
  // Stores a private write if it is recorded as missing with these hashes, which must be those of `write`.
  void add_missing(const PrivateRef& ref, const KeyWrite& write);
  void drop_transient(std::int64_t before_ms);

  // Indexes up to `row_count` more entries. Returns true if the index is then complete.
  bool build_more(Index index, std::size_t row_count);

  Result<kv::WriteBatch> finish() &&;

 private:
  template <class T>
  std::optional<T> row(const std::string& key);
  void erase_all(const std::string& prefix);
  std::optional<std::string> entry_key(const Index& index, std::string_view key, const std::optional<StateRow>& row);
  void set_value(RowTag tag, const StateKey& key, const std::optional<StateRow>& next);

  const LedgerView& view_;
  RowReader reader_;
  std::map<std::string, std::optional<std::string>> changed_;
  std::map<std::string, std::shared_ptr<const Indexer>>
      indexers_;  // By index id. A shared_ptr allows the incomplete type.
  kv::WriteBatch batch_;
};

// Index entries are valid only for the collation that wrote them.
//
// If any index has another collation than this build, erases all entries and marks all indexes as unbuilt. Call it
// before the store's first view is taken. After an interruption, the next call finishes the work. Errors: io, corrupt.
Result<void> migrate_indexes(kv::KvStore& store);

}  // namespace hanse::fabric
