// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A Mango selector as a tree. As in CouchDB, negations move down to the leaves, so only `$exists: false` matches a
// missing field. Inside `$elemMatch`, `$allMatch` and `$keyMapMatch` they stay where they are written.
#pragma once
#include "fabric/query/document.hpp"
#include "fabric/query/regex.hpp"

namespace hanse::fabric {

struct Selector {
  enum class Kind : std::uint8_t {
    all_of,
    any_of,
    eq,
    lt,
    lte,
    gt,
    gte,
    in,
    has_all,
    exists,
    type,
    size,
    mod,
    regex,
    prefix,
    any_item,
    each_item,
    any_key
  };

  // Errors: bad_request.
  static Result<Selector> compile(const Json& json);

  bool matches(const Json& document) const;

  Kind kind = Kind::all_of;
  bool is_negated = false;  // never set for lt, lte, gt and gte, which turn into their opposites
  std::string field;        // of a leaf; empty if the leaf tests the value itself
  FieldPath path;
  Json operand;
  std::vector<std::string> keys;  // the comparison key of the operand, or the sorted keys of its items
  std::optional<Regex> regex;
  std::vector<Selector> children;
};

}  // namespace hanse::fabric
