// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Indexes by key the batches that are in the journal but may not be in the cluster yet. The owner must lock it.
#pragma once

#include <deque>
#include <map>

#include "storage/kv/tikv/stored_form.hpp"

namespace hanse::kv::tikv {

struct Batch {
  Sequence sequence = 0;
  Bytes encoded;                      // as in the journal
  std::vector<Change> changes;        // they point into `encoded`
  std::uint64_t forgotten_below = 0;  // The pruning horizon when the batch was written.

  static Result<std::unique_ptr<Batch>> decode(Sequence sequence, Bytes encoded);
  std::size_t bytes() const;  // in memory, with its entries in an overlay
};

class Overlay {
 public:
  struct Row {
    Bytes key;
    std::optional<Bytes> value;  // none: erased
  };

  void add(std::unique_ptr<Batch> batch);  // Batches must be added in sequence.
  // Returns the newest change of `key` at or before `sequence`, or null.
  const std::optional<BytesView>* find(BytesView key, Sequence sequence) const;
  // Returns such changes for the first `limit` keys in [first, last).
  std::vector<Row> range(BytesView first, BytesView last, Sequence sequence, std::size_t limit) const;

  // Returns the oldest batches up to `sequence`: at least one, stopping once they reach `bytes_max`. Each pointer is
  // valid until its batch is removed.
  std::vector<const Batch*> oldest(Sequence sequence, std::size_t bytes_max) const;
  // Removes up to `count` entries of the oldest batch and passes each to `removed`. Returns true if the batch is gone.
  bool remove_oldest(std::size_t count, const std::function<void(const Change&)>& removed);

  std::size_t bytes() const { return bytes_; }

 private:
  using VersionedKey =
      std::pair<std::string_view, Sequence>;  // the key, and the complement of the sequence: newest first

  std::deque<std::unique_ptr<Batch>> batches_;
  std::map<VersionedKey, std::optional<BytesView>> entries_;
  std::size_t removed_count_ = 0;  // of the oldest batch's changes
  std::size_t bytes_ = 0;
};

}  // namespace hanse::kv::tikv
