// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The bytes that a Fabric peer reads back from CouchDB. The peer decodes a value with Go's encoding/json, stores the
// document, and encodes it again for each read. That sorts the members, keeps the last of two with one name, rounds
// numbers to doubles, replaces malformed text with U+FFFD and escapes HTML characters.
#pragma once
#include "fabric/query/collation.hpp"
#include "fabric/query/index_definition.hpp"

namespace hanse::fabric {

// Returns the object that Go decodes, or nothing if Fabric stores the value as an attachment. The object may be nested
// 10,000 levels deep, so do not copy, compare or dump() it.
std::optional<Json> parse_couchdb_object(std::string_view value);

// Returns nothing for an attachment, which Fabric reads back unchanged.
std::optional<std::string> reencode_as_couchdb(std::string_view value);

// Returns what Fabric reads back after it has stored `value`.
std::string couchdb_value(std::string value);

// Like to_document(), for the value that CouchDB has.
Json to_couchdb_document(std::string_view key, std::string_view value);

// Returns what Fabric returns for the value if a query lists these fields.
std::string select_couchdb_fields(std::string value, const FieldNames& names);

// The collation of an index whose entries are computed from re-encoded values. Such an index has its own ID, and a
// release that does not know this collation discards the entries.
std::string couchdb_collation();
bool is_couchdb_collation(std::string_view collation);

}  // namespace hanse::fabric
