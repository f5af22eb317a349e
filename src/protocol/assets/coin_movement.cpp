// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "protocol/assets/coin_movement.hpp"

#include "protocol/ethereum/imported_block.hpp"
#include "protocol/genesis.hpp"

namespace hanse {

std::string_view movement_name(MovementKind kind) {
  constexpr std::array<std::string_view, 8> kNames{"genesis", "transaction", "contract", "self_destruct",
                                                   "fee",     "mint",        "burn",     "built_in"};
  const std::size_t index = std::to_underlying(kind);
  return index < kNames.size() ? kNames[index] : "other";
}

std::optional<BlockCoins> coins_in_header(const BlockHeader& header) {
  if (is_imported(header) || (header.number > 0 && is_genesis(header)))
    return BlockCoins{.gap = std::string(kGapImported)};
  if (header.number > 0) return std::nullopt;
  const auto genesis = Genesis::parse(as_text(header.extra_data));
  if (!genesis) return BlockCoins{.gap = std::string(kGapNotServed)};
  BlockCoins coins;
  for (const auto& [account, balance] : genesis->balances)
    if (!balance.is_zero()) coins.movements.push_back({0, MovementKind::genesis, std::nullopt, account, balance});
  return coins;
}

}  // namespace hanse
