// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Changes to a view, which later reads here see, on their way into one batch. Indexes follow the values.
#pragma once
#include "fabric/ledger/view.hpp"
#include "fabric/wire/block.hpp"

namespace hanse::fabric {

class Indexer;  // fabric/query/index.hpp

class LedgerWriter {
 public:
  explicit LedgerWriter(const LedgerView& view) : view_(view), reader_(view) {}

  void put(std::string key, std::string value) { changed_[std::move(key)] = std::move(value); }
  void erase(std::string key) { changed_[std::move(key)] = std::nullopt; }
  void add(std::string_view key, std::string_view value) {
    batch_.put(as_bytes(key), as_bytes(value));
  }  // is not read here
  void add_block(const Block& block);
  void set_public(const StateKey& key, const std::optional<StateRow>& row);

  // A write to a collection. Its value is taken from the transient rows, or noted as missing. A peer that is no member
  // keeps no value, not even one that it has endorsed.
  void set_hashed(const PrivateRef& ref, std::optional<StateRow> row, bool writes_value, bool is_purge, bool is_member);
  void expire_at(std::uint64_t block, const PrivateRef& ref);
  void expire(std::uint64_t block);
  void add_missing(const PrivateRef& ref, const KeyWrite& write);  // that fits the hashes
  void drop_transient(std::int64_t before_ms);

  bool build_more(Index index, std::size_t row_count);  // true: it is ready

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
      indexers_;  // by index id; shared_ptr allows the incomplete type
  kv::WriteBatch batch_;
};

}  // namespace hanse::fabric
