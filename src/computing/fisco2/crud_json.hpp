// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decodes the JSON arguments of the CRUD contract. What is accepted is a consensus rule, so the decoder is our own and
// does not change with a library's version.
//
// A value is a string, an integer, `true`, `false` or `null` (an empty text). A document may be `null` instead of `{}`.
// Of two members with the same name, the later one counts.
#pragma once

#include "computing/fisco2/entry.hpp"

namespace hanse::precompiled::fisco2 {

constexpr std::size_t kJsonMembersMax = 2048;  // Of a whole document. A table has at most 513 fields.

// Decodes {"name":"apple","price":3}. Errors: bad_encoding.
Result<Entry> decode_entry(std::string_view json);

// Decodes {"price":{"ge":"3","lt":"9"},"limit":{"limit":"0,10"}}. The operators of one field apply in alphabetical
// order. Errors: not_supported for an unknown operator, otherwise bad_encoding.
Result<Condition> decode_condition(std::string_view json);

}  // namespace hanse::precompiled::fisco2
