// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Bloom filters of the keys in the cluster, so that a read of a new account or transaction needs no request.
//
// The filters are filled by each flush, and by a scan after the database is opened. They answer for a tag only once
// that scan has passed it. If there are too many keys they say "maybe" more often, but they never miss a key. All
// functions are thread-safe.
#pragma once

#include <atomic>

#include "storage/kv/tikv/stored_form.hpp"

namespace hanse::kv::tikv {

class KeyFilter {
 public:
  explicit KeyFilter(std::size_t bytes_max);

  // Returns the tags to scan, most useful first. Keys with other tags are read only where they exist, or by range.
  static std::vector<std::uint8_t> tags();

  // Returns false if the key's filter is full, so that scanning further keys of its kind is useless.
  bool add(BytesView key);
  void mark_complete(std::uint8_t tag) { is_complete_[tag] = true; }
  bool may_contain(BytesView key) const;
  std::size_t bytes() const { return words_.size() * sizeof(std::uint64_t); }

 private:
  struct Bits {
    std::size_t half = 0, word = 0;
    std::uint64_t mask = 0;
  };
  Bits bits_of(BytesView key) const;

  // Transaction hashes grow without limit, so they get their own half.
  std::vector<std::atomic<std::uint64_t>> words_;
  std::array<std::atomic<std::size_t>, 2> key_counts_{};
  std::array<std::atomic<bool>, 256> is_complete_{};
};

}  // namespace hanse::kv::tikv
