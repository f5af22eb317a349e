// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Finds ranges of index entries or of state keys that contain every match of a selector. Unlike a plan, a covering only
// saves work: it never changes which rows a query returns, or their order.
#pragma once
#include <map>

#include "fabric/query/plan.hpp"

namespace hanse::fabric {

class Covering {
 public:
  explicit Covering(const Selector& selector);

  // These return ascending, disjoint parts of `within` that contain every match in it.
  std::vector<ScanRange> entry_ranges(const FieldNames& columns, const ScanRange& within) const;
  std::vector<ScanRange> key_ranges(const ScanRange& within) const;

  // Returns bounded ranges of each index, which together contain every match, or nothing if there are none.
  std::optional<std::vector<std::vector<ScanRange>>> split_among(std::span<const IndexDefinition> indexes) const;

  // Returns the fields of an index that would serve what these indexes do not, or nothing if no index would help.
  FieldNames suggest_index(const FieldNames& sort, std::span<const IndexDefinition> indexes) const;

  // A range of comparison keys. A field that has bounds must exist.
  struct Bounds {
    ScanRange range;
    bool is_point = false;  // True if only `range.first` can match.
  };
  using Conjunction = std::map<std::string, Bounds>;

 private:
  std::vector<Conjunction> conjunctions_;  // Every match satisfies at least one of these.
};

}  // namespace hanse::fabric
