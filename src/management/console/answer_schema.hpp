// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The shapes of answers, in a notation short enough for the table of methods, as JSON Schema:
//
//   text integer number flag null any    values; wei is a decimal text, and address, hash and data are hex after 0x
//   'stopped'  A|B  [A]                  that very text; either; a list
//   {name:A more?:B ...Other}  {*:A}     members, one that may be missing, those of a named shape; any members
//   Status                               a shape that answer_schema.cpp names
//
// No schema forbids further members, which a later release may add. tests/console/schemas.mjs does, and holds real
// answers of every method against them.
#pragma once

#include "management/console/json.hpp"

namespace hanse::console {

Json answer_schema(std::string_view shape);  // shapes are constants of this module: a wrong one fails a CHECK
Json named_schemas();                        // what those refer to, for OpenAPI's components

}  // namespace hanse::console
