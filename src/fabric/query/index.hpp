// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Index files, and the entries of an index.
#pragma once
#include "fabric/query/selector.hpp"

namespace hanse::fabric {

// Reads {"index": {"fields": [...], "partial_filter_selector": {...}}, "ddoc": "...", "name": "..."}. The filter is
// checked only by Indexer::compile(). Errors: bad_config, bad_request.
Result<IndexDefinition> parse_index(std::string_view text);

std::string without_design_prefix(std::string_view design_document);

class Indexer {
 public:
  // Errors: bad_request, if the filter is not a valid selector.
  static Result<Indexer> compile(const IndexDefinition& definition);

  // Returns the collation keys of the indexed fields, then the document's key. Returns nothing if the document lacks
  // one of the fields or fails the filter. `document` comes from to_document().
  std::optional<std::string> entry(const Json& document) const;

 private:
  std::vector<FieldPath> paths_;
  Selector filter_;
};

}  // namespace hanse::fabric
