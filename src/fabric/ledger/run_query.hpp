// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Runs a rich query over a view. Rows, order and bookmark follow from the query's plan (query/plan.hpp). Which indexes
// the view has built changes only how many rows are examined.
#pragma once
#include "fabric/ledger/view.hpp"

namespace hanse::fabric {

// An iterator over all results is filled in batches. Only the first one applies the query's `skip`.
enum class QueryPart : std::uint8_t { page, first_batch, later_batch };

struct QueryArguments {
  Scope scope;
  std::string query;
  std::vector<IndexDefinition> indexes;  // The indexes that the chaincode's package declares for the scope.
  std::size_t count_max = 1;             // Must be at least 1.
  std::string bookmark;                  // If not empty, it replaces the bookmark inside the query.
  bool reads_as_couchdb = false;         // Match and return values as CouchDB re-encodes them.
  QueryPart part = QueryPart::page;      // A batch that needs sorting can exceed `count_max`.
};

struct QueryRow {
  std::string key, value;
  Version version;  // Set only for public state.
};

struct QueryResults {
  std::vector<QueryRow> rows;
  std::string bookmark;      // Resumes after these rows. It is "nil" for an empty first page.
  bool is_complete = false;  // True if it is known that no rows follow.
  std::size_t scanned_count = 0;
  // Set if the query needs a full scan or sorting. It has the fields of an index that would help, if there is one.
  std::optional<FieldNames> missing_index;
};

// Returns one page of results. Errors: bad_request (the query or the bookmark), too_large (more than 256 MiB), timeout
// (`is_cancelled` returned true), and those of the database.
Result<QueryResults> run_query(const LedgerView& view, const QueryArguments& arguments,
                               const std::function<bool()>& is_cancelled);

}  // namespace hanse::fabric
