// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Proves that a function of an EVM contract starts no further frame, and therefore cannot move coins.
//
// The analysis follows every path from the start of the code. It knows only small constants and the selector, which is
// enough for a compiler's dispatcher and for the return addresses of internal functions. It takes both branches of any
// other condition.
#pragma once

#include <optional>

#include "base/bytes.hpp"

namespace hanse::executor {

// Returns false only if no input that starts with `selector` can make `code` call, create or self-destruct. Without a
// selector, the result covers all inputs. Returns true for code that is not EVM code or is too complex to analyse.
bool may_call(BytesView code, std::optional<std::uint32_t> selector);

}  // namespace hanse::executor
