// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A rich query over a view, through the index that narrows it most, or else over all values.
#pragma once
#include "fabric/ledger/view.hpp"
#include "fabric/query/rich_query.hpp"
#include "fabric/wire/shim.hpp"

namespace hanse::fabric {

struct QueryResults {
  std::vector<KeyValue> rows;
  std::string bookmark;  // goes on after them
  std::size_t examined_count = 0;
};

// Errors: bad_request (the bookmark), too_large (more than 256 MiB), timeout (`gives_up` said so), the store's.
Result<QueryResults> run_query(const LedgerView& view, const Scope& scope, const RichQuery& query,
                               std::size_t count_max, const std::string& bookmark,
                               const std::function<bool()>& gives_up);

}  // namespace hanse::fabric
