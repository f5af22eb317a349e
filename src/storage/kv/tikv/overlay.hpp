// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The batches that the journal has and the cluster may lack, found by key. It has no lock; its owner has one.
#pragma once

#include <deque>
#include <map>

#include "storage/kv/tikv/stored_form.hpp"

namespace hanse::kv::tikv {

struct Batch {
  Sequence sequence = 0;
  Bytes encoded;                      // as in the journal
  std::vector<Change> changes;        // they point into `encoded`
  std::uint64_t forgotten_below = 0;  // what the writer had said before it

  static Result<std::unique_ptr<Batch>> decode(Sequence sequence, Bytes encoded);
  std::size_t bytes() const;  // in memory, with its entries in an overlay
};

class Overlay {
 public:
  struct Row {
    Bytes key;
    std::optional<Bytes> value;  // none: erased
  };

  void add(std::unique_ptr<Batch> batch);  // the next one in sequence
  // The newest change of `key` at or before `sequence`; null: there is none here.
  const std::optional<BytesView>* find(BytesView key, Sequence sequence) const;
  // Likewise for the first `limit` such keys with first <= key < last.
  std::vector<Row> range(BytesView first, BytesView last, Sequence sequence, std::size_t limit) const;

  // The oldest batches up to `sequence`: one at least, and no further one once they have `bytes_max`. Each lives until
  // it is removed.
  std::vector<const Batch*> oldest(Sequence sequence, std::size_t bytes_max) const;
  // Takes up to `count` entries of the oldest batch away and shows them to `removed`. True: that batch is gone.
  bool remove_oldest(std::size_t count, const std::function<void(const Change&)>& removed);

  std::size_t bytes() const { return bytes_; }

 private:
  using Place = std::pair<std::string_view, Sequence>;  // the key, and the complement of the sequence: newest first

  std::deque<std::unique_ptr<Batch>> batches_;
  std::map<Place, std::optional<BytesView>> entries_;
  std::size_t removed_count_ = 0;  // of the oldest batch's changes
  std::size_t bytes_ = 0;
};

}  // namespace hanse::kv::tikv
