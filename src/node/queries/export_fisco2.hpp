// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Reads the tables of a FISCO BCOS 2.x group for the export queries. computing/fisco2/table_store.hpp has their layout.
#pragma once

#include <map>

#include "computing/fisco2/table_store.hpp"
#include "node/queries/export_queries.hpp"

namespace hanse::node {

// Returns the prefixes of the state keys of the named tables, or of all if `names` is empty. With `key`, they cover
// only that key's rows. Errors: bad_request.
Result<std::vector<std::string>> fisco2_table_prefixes(Suite suite, const std::vector<std::string>& names,
                                                       const std::optional<std::string>& key);

class Fisco2RowReader {
 public:
  explicit Fisco2RowReader(ViewPtr view) : view_(std::move(view)) {}

  // Reads the entry `row_key` of a table of the state after `block`. Returns nothing if it is not a row.
  Result<std::optional<port::ExportedRow>> read(std::string_view table, std::string_view row_key, BlockNumber block);

 private:
  Result<const precompiled::fisco2::TableSchema*> find_schema(std::string_view stored_name);

  const ViewPtr view_;
  std::map<std::string, precompiled::fisco2::TableSchema, std::less<>> schemas_;
};

}  // namespace hanse::node
