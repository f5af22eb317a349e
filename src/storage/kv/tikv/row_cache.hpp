// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The newest version that the cluster has of some keys, or that it has none. What was not used for longest goes first.
// Any thread may call.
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

  // False: it does not know what `key` held at `sequence`.
  bool find(BytesView key, Sequence sequence, std::optional<Bytes>& value);
  // The row is so from batch `since` on.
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
