// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Converts the method table's compact notation for response shapes to JSON Schema:
//
//   text integer number flag null any    values; wei is a decimal text, and address, hash and data are hex after 0x
//   'stopped'  A|B  [A]                  a string literal; a union; an array
//   {name:A more?:B ...Other}  {*:A}     members, one that may be missing, those of a named shape; any members
//   Status                               a shape that answer_schema.cpp names
//
// The schemas allow additional members, which a later release may add. tests/console/schemas.mjs forbids them when it
// validates real responses of every method.
#pragma once

#include "server/console/json.hpp"

namespace hanse::console {

Json answer_schema(std::string_view shape);  // Shapes are constants, so an invalid one fails a CHECK.
Json named_schemas();                        // Returns the named shapes, for OpenAPI's components.

}  // namespace hanse::console
