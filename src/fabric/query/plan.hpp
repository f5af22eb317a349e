// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Chooses a query's index by CouchDB's rules. The choice is part of the result: the index orders the rows, and a
// partial index omits some. A plan therefore depends only on the query and the declared indexes, never on which are
// built.
#pragma once
#include <span>

#include "fabric/query/index.hpp"
#include "fabric/query/rich_query.hpp"

namespace hanse::fabric {

// A range of index entries or of state keys.
struct ScanRange {
  std::string first;
  std::optional<std::string> end;  // exclusive; unbounded if not set

  bool contains(const std::string& entry) const { return entry >= first && (!end || entry < *end); }
  bool is_unbounded() const { return first.empty() && !end; }
};

struct QueryPlan {
  const IndexDefinition* index = nullptr;  // one of those given to plan_query(); null scans the state in key order
  ScanRange range;
  bool needs_sorting = false;  // no index gives the order of `sort`; CouchDB would reject the query
};

QueryPlan plan_query(const RichQuery& query, std::span<const IndexDefinition> indexes);

// Returns a document's position under a plan that needs sorting, or nothing if it lacks a sort field.
std::optional<std::string> sort_position(const FieldNames& sort, const Json& document);

}  // namespace hanse::fabric
