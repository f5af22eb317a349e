// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The built-in contracts of FISCO BCOS refuse with a negative number as their result, and the transaction succeeds.
#pragma once

#include <optional>
#include <string>

#include "base/bytes.hpp"

namespace hanse::admin {

// "a row has this key (-51506)". None: the output is not one negative number.
std::optional<std::string> refusal_in(BytesView output);

}  // namespace hanse::admin
