// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Decodes the transfer events of ERC-20, ERC-721 and ERC-1155.
#pragma once

#include "protocol/block.hpp"

namespace hanse::node::index {

enum class TokenStandard : std::uint8_t { erc20, erc721, erc1155 };  // These numbers are stored.

// A contract that emits the events of two standards counts as two tokens.
struct Token {
  Address contract;
  TokenStandard standard = TokenStandard::erc20;
  auto operator<=>(const Token&) const = default;
};

struct TransferParties {
  Address from, to;  // Zero for a mint or a burn.
};

struct Transfer : TransferParties {
  Token token;
  std::optional<U256> id;  // Absent for ERC-20.
  U256 amount;
};

class TransferDecoder {
 public:
  explicit TransferDecoder(Suite suite);

  // Checks only the topics.
  std::optional<TransferParties> parties_of(const LogEntry& log) const;
  // Returns nothing for other events, and for a transfer event with malformed data.
  std::vector<Transfer> transfers_in(const LogEntry& log) const;

 private:
  // Stylus contracts use Keccak topics in SM groups too.
  struct Topic {
    Topic(Suite suite, std::string_view signature);
    bool matches(const Hash& topic) const { return topic == of_suite || topic == keccak; }
    Hash of_suite, keccak;
  };
  Topic transfer_, single_, batch_;
};

}  // namespace hanse::node::index
