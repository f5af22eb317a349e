// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A rich query in CouchDB's language, Mango, and the indexes that can answer one. A document is a value that is a JSON
// object; its key is its field `_id`.
#pragma once
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.hpp"

namespace hanse::fabric {

using FieldNames = std::vector<std::string>;  // each a path: "owner.name"

// Of an index file in a package: {"index": {"fields": [...]}, "ddoc": …, "name": …}. Errors: bad_config.
Result<FieldNames> parse_index(std::string_view text);

// The collation keys of those fields, one after the other. None: it is no document, or lacks one of them.
std::optional<std::string> index_entry(const FieldNames& fields, std::string_view key, std::string_view value);

struct IndexRange {
  std::string first, last;   // of entries; `last` is beyond them
  int selectivity = 0;       // the higher, the fewer entries
  bool gives_order = false;  // its entries rise as the sorted fields do
};

class RichQuery {
 public:
  static Result<RichQuery> parse(std::string_view text);  // Errors: bad_request

  struct Match {
    std::string order;  // the collation keys of the fields that are sorted by
    std::string value;  // with the fields that were asked for
  };
  std::optional<Match> match(std::string_view key, std::string_view value) const;

  // None: a matching document may be missing from that index.
  std::optional<IndexRange> range_in(const FieldNames& index) const;
  bool is_sorted() const { return !sorted_.empty(); }
  bool is_descending() const { return is_descending_; }

  struct Condition;

 private:
  std::shared_ptr<const Condition> selector_;  // shared by copies
  FieldNames sorted_, shown_;
  bool is_descending_ = false;
};

}  // namespace hanse::fabric
