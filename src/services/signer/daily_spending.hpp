// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Adds up an account's transfers and approvals of the last 24 hours, from a token's events. It keeps only a cache, so
// the total survives a lost disk and includes what other signers have sent. An object serves one thread.
#pragma once

#include <map>

#include "access/sdk/batch_transport.hpp"
#include "services/signer/token_limits.hpp"

namespace hanse::signer {

class DailySpending {
 public:
  DailySpending(const Address& account, std::vector<sdk::Transport> nodes)
      : account_(account), nodes_(std::move(nodes)) {}

  // Tries each node in turn, from the one that the outbox uses, and blocks.
  Result<Spent> query(const Address& token, std::int64_t now_s, std::size_t first_node);

 private:
  struct History {
    std::optional<std::uint64_t> next_block;
    std::map<std::uint64_t, U256> by_minute;
  };

  Result<Spent> query_node(const sdk::Transport& node, const Address& token, std::uint64_t since_s);
  Result<void> read_events(const sdk::Transport& node, const Address& token, std::uint64_t first, std::uint64_t last);

  Address account_;
  std::vector<sdk::Transport> nodes_;
  std::map<Address, History> histories_;  // by token
};

}  // namespace hanse::signer
