// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include "protocol/features.hpp"

namespace hanse {

// Contracts may send transactions, against EIP-3607: a developer's test acts in their name. It stands in no table, so
// that no genesis can name it and no real group has it; the chain of `hanse dev` sets it itself.
constexpr Feature kAnySender{63};

}  // namespace hanse
