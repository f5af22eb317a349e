// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Why a node returns no proof. The JSON-RPC error names the cause in its `data`:
// {"cause":"too_many_epochs","block":12}.
#pragma once

#include <string_view>

#include "base/error.hpp"

namespace hanse::proof {

struct NamedCause {
  Cause cause;
  std::string_view name;
  std::string_view wording;  // Release 0.4.0 has no `data`, and knows the cause by this part of the message.
};
inline constexpr NamedCause kUnknownTransaction{Cause::unknown_hash, "unknown_hash",
                                                "no decided transaction has this hash"};
inline constexpr NamedCause kUnknownBlock{Cause::unknown_hash, "unknown_hash", "no block has this hash"};
inline constexpr NamedCause kChainAtGenesis{Cause::chain_at_genesis, "chain_at_genesis", "block 0 is the genesis"};
inline constexpr NamedCause kTooManyEpochs{Cause::too_many_epochs, "too_many_epochs",
                                           "too many for one answer: ask for block "};
inline constexpr NamedCause kNamedCauses[] = {kUnknownTransaction, kUnknownBlock, kChainAtGenesis, kTooManyEpochs};

}  // namespace hanse::proof
