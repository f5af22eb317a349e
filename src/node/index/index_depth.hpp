// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#pragma once

#include <cstdint>
#include <string_view>

namespace hanse::node {

// `transactions` indexes senders, recipients, created contracts, events and the parties of token transfers. `calls`
// adds the addresses that contracts called, paid or created, as far back as the node keeps state.
enum class IndexDepth : std::uint8_t { off, transactions, calls };
inline constexpr std::string_view kIndexDepths = "off, transactions, calls";

}  // namespace hanse::node
