// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// What the outbox needs from a node, over either client API. Every function blocks. Those that take a list return one
// result per item, in order.
#pragma once

#include <expected>
#include <functional>
#include <memory>
#include <span>

#include "access/sdk/batch_transport.hpp"
#include "client/outbox/payment.hpp"
#include "protocol/transaction.hpp"

namespace hanse::outbox {

using sdk::Request, sdk::Response, sdk::Transport;

// What a transaction must name in order to be valid in a group.
struct Network {
  TransactionKind kind = TransactionKind::web3;
  Suite suite = Suite::standard;
  std::uint64_t chain_id = 0;          // Ethereum
  std::string chain_text, group_text;  // FISCO BCOS
};

struct ChainIdentity {
  Hash chain;               // Equal on both APIs, so that they share their IDs.
  Hash network;             // Differs between groups and between APIs. A vote on the chain ID does not change it.
  Hash network_by_id;       // What release 0.4.0 has as `network`, which changes with the chain ID.
  bool is_partial = false;  // The node lacks block 0, so other nodes of the chain may have another identity.
};

struct Status {
  BlockNumber head = 0;
  std::uint64_t nonce = 0, pending_nonce = 0;  // Ethereum: the account's, before and after the node's pool
  std::uint64_t chain_id = 0;                  // Ethereum: a vote can change it.
  U256 gas_price, balance;                     // Ethereum
  bool has_ids = false;                        // The ledger records payment IDs.
};

struct Receipt {
  Hash transaction;
  Address sender;
  bool is_success = false;
  BlockNumber block_number = 0;
  std::optional<Address> contract;
  std::string json;
  Failure failure = {};
};

// One node's opinion, which never ends a payment.
enum class Verdict : std::uint8_t { accepted, unknown, rejected };

struct Delivery {
  Verdict verdict = Verdict::unknown;
  Failure failure = {};
  std::optional<Receipt> receipt = {};
};

struct Estimate {
  Verdict verdict = Verdict::unknown;
  Failure failure = {};
  std::uint64_t gas = 0;  // Ethereum: what the call needs. FISCO BCOS: what the group allows.
};

// The final payment as the ledger records it, or nothing if the ID is unused.
using Lookup = Result<std::optional<Payment>>;

class Node {
 public:
  virtual ~Node() = default;
  virtual const Network& network() const = 0;
  virtual Result<ChainIdentity> identify() = 0;
  // Errors: not_current, if the node may lack the group's latest block.
  virtual Result<Status> status(const Address& account) = 0;
  // Errors: not_current, and not_supported if the ledger does not record IDs.
  virtual std::vector<Lookup> look_up(const Address& account, std::span<const std::string> ids) = 0;
  virtual Result<std::uint64_t> nonce_at(const Address& account, BlockNumber number) = 0;
  virtual std::vector<Estimate> estimate(std::span<const Transaction> calls) = 0;
  virtual std::vector<Delivery> send(std::span<const Bytes> transactions) = 0;
  // Returns the receipts that it finds. A missing one proves nothing. A request for a single pooled transaction may
  // wait a moment for its block.
  virtual std::vector<Receipt> receipts(std::span<const Hash> transactions) = 0;
  // Returns the hashes of all transactions in these blocks. Fails if the node lacks any of the blocks.
  virtual Result<std::vector<Hash>> transactions_in(BlockNumber first, BlockNumber last) = 0;
};

using Connect = std::function<Result<std::unique_ptr<Node>>()>;

Result<std::unique_ptr<Node>> connect_web3(Transport transport);
Result<std::unique_ptr<Node>> connect_native(Transport transport, const std::string& group);
// Uses the Web3 API if `group` is empty.
Connect connector(const net::ServerUrl& url, const std::string& group, std::uint32_t timeout_ms);

}  // namespace hanse::outbox
