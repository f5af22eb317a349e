// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A state value as the document that Fabric would store in CouchDB, and the fields of such a document.
#pragma once
#include "base/result.hpp"
#include "fabric/query/collation.hpp"
#include "fabric/query/index_definition.hpp"

namespace hanse::fabric {

using FieldPath = std::vector<std::string>;

inline constexpr const char* kIdField = "_id";

// The key becomes the field `_id`. A value that is not a JSON object has only `_id` and `_attachments`.
Json to_document(std::string_view key, std::string_view value);

// Splits a field name at its dots. A backslash escapes the next character.
FieldPath split_path(std::string_view name);

// Errors: bad_request, if the name is too long or has too many parts.
Result<void> check_field_name(std::string_view name);

struct FieldLookup {
  const Json* value = nullptr;
  // An object lacks the member. This is false if the path leads into a scalar or past the end of an array.
  bool is_absent = false;
};
FieldLookup find_field(const Json& document, const FieldPath& path);

// Returns a JSON object with only these fields, and never `_id`.
std::string select_fields(const Json& document, const FieldNames& names);

struct FieldList {
  FieldNames names;
  std::size_t descending_count = 0;
};
// Each item is a name or {name: "asc" | "desc"}. `member` names the list in errors (bad_request).
Result<FieldList> parse_field_list(const Json& list, std::string_view member);

}  // namespace hanse::fabric
