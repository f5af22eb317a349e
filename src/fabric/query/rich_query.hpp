// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A rich query in CouchDB's language, Mango. It has no limit, because Fabric replaces `limit` with the page size.
#pragma once
#include "fabric/query/selector.hpp"

namespace hanse::fabric {

struct RichQuery {
  // Errors: bad_request.
  static Result<RichQuery> parse(std::string_view text);

  Selector selector;
  bool matches_nothing = false;  // the whole selector is an empty `$and`, `$or` or `$not`
  FieldNames sort;
  bool is_descending = false;
  FieldNames fields;            // empty returns the whole value
  bool has_field_list = false;  // `fields` is present, even if it is empty
  std::size_t skip = 0;
  std::vector<std::string> use_index;  // empty, a design document, or a design document and an index name
  std::string bookmark;
};

}  // namespace hanse::fabric
