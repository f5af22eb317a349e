// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A thread-safe LRU cache of the newest version of each key in the cluster. It also caches absence.
#pragma once

#include <list>
#include <mutex>
#include <unordered_map>

#include "base/seeded_hash.hpp"
#include "storage/kv/tikv/stored_form.hpp"

namespace hanse::kv::tikv {

class RowCache {
 public:
  explicit RowCache(std::size_t bytes_max) : bytes_max_(bytes_max) {}

  // Sets `value` to the value of `key` at `sequence`. Returns false on a miss.
  bool find(BytesView key, Sequence sequence, std::optional<Bytes>& value);
  // Records the key's value from batch `since` on.
  void put(const Change& row, Sequence since);
  void erase(BytesView key);
  std::size_t bytes() const;

 private:
  struct Entry {
    Bytes key;
    std::optional<Bytes> value;
    Sequence since = 0;
  };
  struct KeyHash {
    std::size_t operator()(std::string_view key) const { return seeded_hash(as_bytes(key)); }
  };
  void remove(BytesView key);

  const std::size_t bytes_max_;
  mutable std::mutex mutex_;
  std::list<Entry> entries_;  // the one that was used last is first
  std::unordered_map<std::string_view, std::list<Entry>::iterator, KeyHash> places_;
  std::size_t bytes_ = 0;
};

}  // namespace hanse::kv::tikv
