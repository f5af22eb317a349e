// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The rule for everything that the console saves under a name: an omitted argument keeps the stored value, and a change
// to an existing record needs Risk::overwrite. Pure; the caller holds a lock from reading the record to writing it.
#pragma once

#include "server/console/arguments.hpp"

namespace hanse::console {

// The risks that a request accepts, separated by commas.
inline constexpr Field kAcceptField{"accept", Kind::name, false};
Result<Risks> accepted_risks_of(const Arguments& arguments);  // Errors: bad_request.

struct RecordField {
  std::string_view name;   // Of both the argument and the column.
  Json initial = nullptr;  // What a new record gets if the argument is omitted. Null makes the argument required.
  bool is_hidden = false;  // Its values must not appear in messages or in the audit log.
};

struct RecordUpdate {
  Json values = Json::object();  // One for each field.
  std::string summary;           // What is created or changed, for the audit log.
};

// Merges the arguments into `stored`, which has the one row with their `name`, or none. `noun` is the kind of record.
// Errors: bad_request (a new record lacks a required argument), and refused with Risk::overwrite.
Result<RecordUpdate> plan_record_update(std::string_view noun, const Json& stored, const Arguments& arguments,
                                        std::initializer_list<RecordField> fields);

}  // namespace hanse::console
