// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The little that scheduling knows of a transaction and of an executed proposal. Bodies and states stay in the host.
#pragma once

#include <optional>
#include <vector>

#include "protocol/group_config.hpp"
#include "protocol/transaction.hpp"

namespace hanse {

// Made by the host when it admits a body (decoded, signature verified, stateless checks passed).
struct TxSummary {
  Hash hash;                            // Transaction::identity, here and wherever scheduling speaks of a hash
  Address sender;
  TransactionKind kind = TransactionKind::web3;
  std::uint64_t nonce = 0;              // web3
  std::uint64_t fee_cap = 0, tip = 0;   // web3: offered for a unit of gas; more than fits is the highest
  Hash nonce_key;                       // native: hash of the nonce text
  BlockNumber block_limit = 0;          // native
  std::uint64_t gas_limit = 0;          // 0: what the group allows a transaction, whatever that is when it runs
  std::uint32_t size = 0;               // bytes of the encoded form
  // Read from the ledger when it was admitted, at block `read_at`:
  BlockNumber read_at = 0;
  std::uint64_t account_nonce = 0;      // web3: the sender's
  bool in_ledger = false;               // this hash was run in a block <= read_at
  bool nonce_in_ledger = false;         // native: this nonce was run in the last block_limit_span blocks
  bool balance_too_low = false;         // cannot pay value + gas_limit × gas_price at read_at
  bool sender_is_contract = false;      // EIP-3607
  bool is_fee_exempt = false;           // it pays no gas, whatever the group's price is
  std::optional<Code> rejection = {};   // any other reason why it cannot run at read_at
  U256 balance = {};                    // of the sender
  U256 value = {};                      // that the transaction transfers
  std::optional<Hash> hash_key = {};    // with a version 2 identity: Transaction::hash, which is used up like a nonce
  std::uint64_t call_key = 0;           // web3: a hash of the recipient, value and input
  bool is_cancellation = false;         // web3: it sends nothing, to its own sender
  std::uint64_t payment_key = 0;        // web3: the start of its payment ID's hash, or 0
};

// Gossiped with a web3 transaction, so that all pools choose the same one among equal offers for a nonce.
struct TxHistory {
  Hash hash;
  TimeMs submitted_ms = 0;     // when a client submitted it, by the clock of the node that accepted it; 0: unknown
  std::vector<Hash> replaced;  // earlier transactions with the same sender and nonce

  static void fields(auto& self, auto&& field) {
    field(1, self.hash), field(2, self.submitted_ms), field(3, self.replaced);
  }
};

// The results of a block that can make waiting transactions invalid.
struct Invalidations {
  std::vector<std::pair<Hash, Code>> invalid;      // transactions that the block skipped and that must leave the pool
  std::vector<std::pair<Address, U256>> balances;  // the new value of each balance that changed
  std::vector<std::pair<Address, Code>> blocked;   // accounts that were frozen or abolished
};

// A connected member of the group, and the last block that it says it has.
struct PeerHead {
  NodeId node;
  BlockNumber number = 0;
  Hash header;
  BlockNumber first_whole = 0;           // it does not keep the blocks below; 0: it keeps all
  std::uint64_t supported_features = 0;  // Features::known() of its version; 0 until its first status
  bool operator==(const PeerHead&) const = default;
  static void fields(auto& self, auto&& field) {
    field(1, self.node), field(2, self.number), field(3, self.header), field(4, self.first_whole);
    field(5, self.supported_features);
  }
};

inline constexpr std::uint64_t kHeavyGas = 1'000'000;  // that much runs for a millisecond or so

// What execution of a proposal means to scheduling.
struct ExecutionSummary {
  Hash proposal;
  Hash header;                                           // header hash
  std::uint64_t gas_used = 0;
  std::vector<Hash> not_run;                             // skipped as invalid, or left out by block_gas_limit
  std::vector<std::pair<Address, std::uint64_t>> nonces; // web3 senders of this block: account nonce after it
  std::optional<GroupConfig> next_config;                // set: this block ends the epoch (ConfigChanged)
  std::vector<Hash> nonce_keys;                          // native transactions that ran: nonce_key and hash_key of each
  std::vector<std::pair<Address, std::uint64_t>> heavy;  // sender and gas of each that used kHeavyGas or more
  Invalidations invalidations = {};
};

}  // namespace hanse
