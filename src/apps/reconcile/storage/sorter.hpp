// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An external merge sort of byte strings. Unlike hash partitions, its memory does not depend on how keys are
// distributed, and its output does not depend on the memory budget or on the order of the input.
#pragma once

#include <vector>

#include "apps/reconcile/storage/spool.hpp"

namespace hanse::reconcile {

class Sorter {
 public:
  // The budget must be below 4 GiB.
  explicit Sorter(std::size_t memory_bytes) : memory_bytes_(memory_bytes), runs_(memory_bytes / 64) {}

  // An item has at least eight bytes. Sorting is fastest if those usually decide the order.
  void add(std::string_view item);
  // Visits all items in ascending order. It may be called repeatedly. Errors: io, and whatever `visit` returns.
  Result<void> for_each(const ItemVisitor& visit);

 private:
  struct Entry {
    std::uint64_t prefix = 0;
    std::uint32_t offset = 0;
    std::uint32_t size = 0;
  };

  std::string_view item_of(const Entry& entry) const { return {items_.data() + entry.offset, entry.size}; }
  void sort_entries();
  void write_run();
  Result<void> merge_runs(const ItemVisitor& visit) const;

  std::size_t memory_bytes_;
  std::string items_;
  std::vector<Entry> entries_;
  Spool runs_;
  std::vector<std::uint64_t> run_ends_;
};

}  // namespace hanse::reconcile
