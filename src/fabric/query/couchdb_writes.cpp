// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/couchdb_writes.hpp"

#include "base/text_encoding.hpp"
#include "fabric/query/collation.hpp"

namespace hanse::fabric {

Result<void> check_couchdb_write(std::string_view key, std::string_view value) {
  if (key.empty()) return fail(Code::bad_request, "invalid key. Empty string is not supported as a key by couchdb");
  if (key.starts_with('_'))
    return fail(Code::bad_request, "invalid key [{:.200}], cannot begin with \"_\"", printable(key));
  const auto object = parse_object(value);
  if (!object) return {};
  for (const auto& field : object->items())
    if (field.key().starts_with('_') || field.key() == "~version")
      return fail(Code::bad_request, "field [{:.200}] is not valid for the CouchDB state database",
                  printable(field.key()));
  return {};
}

}  // namespace hanse::fabric
