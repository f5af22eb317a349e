// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "fabric/query/couchdb_writes.hpp"

#include "base/display/printable.hpp"
#include "fabric/query/couchdb_value.hpp"

namespace hanse::fabric {
namespace {

Result<void> check_reserved_fields(const std::optional<Json>& object) {
  if (!object) return {};
  for (const auto& field : object->items())
    if (field.key().starts_with('_') || field.key() == "~version")
      return fail(Code::bad_request, "field [{:.200}] is not valid for the CouchDB state database",
                  printable(field.key()));
  return {};
}

}  // namespace

Result<void> check_couchdb_key(std::string_view key) {
  if (key.empty()) return fail(Code::bad_request, "invalid key. Empty string is not supported as a key by couchdb");
  if (key.starts_with('_'))
    return fail(Code::bad_request, "invalid key [{:.200}], cannot begin with \"_\"", printable(key));
  return {};
}

Result<void> check_couchdb_write(std::string_view key, std::string_view value) {
  TRY(check_couchdb_key(key));
  return check_reserved_fields(parse_object(value));
}

Result<void> check_couchdb_fields(std::string_view value) { return check_reserved_fields(parse_couchdb_object(value)); }

}  // namespace hanse::fabric
