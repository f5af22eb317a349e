// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Tokens that change balances with other events than those of ERC-20, ERC-721 and ERC-1155, and what tokens report
// about themselves.
#pragma once

#include "protocol/block.hpp"

namespace hanse {

// The results of name(), symbol() and decimals(). Each is absent if the contract does not provide it.
struct TokenInfo {
  Address address;
  std::optional<std::string> name;  // The texts may be invalid UTF-8.
  std::optional<std::string> symbol;
  std::optional<std::uint8_t> decimals;
  static void fields(auto& self, auto&& field) {
    field(1, self.address), field(2, self.name), field(3, self.symbol), field(4, self.decimals);
  }
};

// The tokens that emitted transfer events in a block.
struct BlockTokens {
  std::vector<TokenInfo> tokens;      // sorted by address
  bool is_from_latest_state = false;  // The state after the block is no longer kept.
  static void fields(auto& self, auto&& field) { field(1, self.tokens), field(2, self.is_from_latest_state); }
};

constexpr std::uint64_t kTokenInfoGas = 200'000;  // for each call

// Decodes a result of the type string or bytes32, and keeps at most 256 bytes.
std::optional<std::string> decode_token_text(BytesView output);
std::optional<std::uint8_t> decode_token_decimals(BytesView output);

struct NonstandardTransfer {
  enum class Form : std::uint8_t {
    unindexed,    // a Transfer without indexed parameters
    consecutive,  // an ERC-2309 ConsecutiveTransfer of `amount` items from `first_id` on
    wrapped,      // a Deposit or Withdrawal. Vaults emit these too, so it counts only if the emitter has decimals.
  };
  std::size_t log = 0;  // the index in the receipt
  Form form = Form::unindexed;
  Address from, to;  // zero for a mint or a burn
  U256 amount;
  U256 first_id;
};

class TokenEvents {
 public:
  explicit TokenEvents(Suite suite);

  // Omits a Deposit if its contract also reports a mint in this receipt, and a Withdrawal if it reports a burn.
  std::vector<NonstandardTransfer> nonstandard_transfers(const Receipt& receipt) const;
  // Returns true if the log has the topic of a standard or nonstandard transfer.
  bool may_be_transfer(const LogEntry& log) const { return event_of(log).has_value(); }

 private:
  enum class Event : std::uint8_t { transfer, single, batch, consecutive, deposit, withdrawal };

  std::optional<Event> event_of(const LogEntry& log) const;
  std::optional<NonstandardTransfer> decode(const LogEntry& log) const;
  void remove_repeated_wraps(const Receipt& receipt, std::vector<NonstandardTransfer>& transfers) const;

  std::vector<std::pair<Hash, Event>> topics_;
};

}  // namespace hanse
