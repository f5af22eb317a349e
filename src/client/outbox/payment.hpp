// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// A payment as the outbox stores it: any call under an ID, its signed transactions and its outcome. The field tags are
// part of the outbox's file format (docs/internals/outbox.md).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "protocol/payment_id.hpp"

namespace hanse::outbox {

struct Call {
  std::optional<Address> to;  // If it is empty, the call creates a contract.
  U256 value;
  Bytes input;
  std::string abi, path;                  // As in a FISCO BCOS Transaction.
  std::uint64_t gas_limit = 0;            // 0 asks the node. For a FISCO BCOS transaction, it is an upper bound.
  std::optional<U256> fee_max;            // The highest acceptable gas price.
  std::optional<std::uint64_t> chain_id;  // If it is set, the Ethereum chain ID must be this one.
  std::uint64_t deadline_s = 0;           // As in PaymentTag.
  std::optional<std::uint64_t> nonce;     // If it is set, the Ethereum transaction has exactly this nonce.

  static void fields(auto& self, auto&& field) {
    field(1, self.to), field(2, self.value), field(3, self.input), field(4, self.abi), field(5, self.path);
    field(6, self.gas_limit), field(7, self.fee_max), field(8, self.chain_id), field(9, self.deadline_s);
    field(10, self.nonce);
  }
};

// Only `succeeded` and `reverted` payments were executed. `rejected` occurs only in files of format 1.
enum class State : std::uint8_t { pending, succeeded, reverted, rejected, cancelled, expired, not_sent };
constexpr bool is_final(State state) { return state != State::pending && state != State::not_sent; }

struct Failure {
  Code code = Code::refused;
  std::string text;
  std::string data;  // The `data` of the node's JSON-RPC error, as JSON.

  static void fields(auto& self, auto&& field) { field(1, self.code), field(2, self.text), field(3, self.data); }
};

struct Attempt {
  Hash hash;
  Bytes bytes;
  bool is_cancellation = false;
  U256 fee;

  static void fields(auto& self, auto&& field) {
    field(1, self.hash), field(2, self.bytes), field(3, self.is_cancellation), field(4, self.fee);
  }
};

// Transactions that share a nonce, so that at most one of them can be executed. Any node may have any of them.
struct Slot {
  std::uint64_t nonce = 0;      // Ethereum
  std::string nonce_text;       // FISCO BCOS
  BlockNumber searched_to = 0;  // No attempt is in this block or an earlier one.
  BlockNumber last_block = 0;   // No attempt can be in a later block. 0 means that no such block is known yet.
  std::vector<Attempt> attempts;
  bool has_id = false;       // The transactions carry the payment's ID.
  bool is_outdated = false;  // The latest attempt was rejected, and another must be signed.

  static void fields(auto& self, auto&& field) {
    field(1, self.nonce), field(2, self.nonce_text), field(4, self.searched_to), field(5, self.last_block);
    field(6, self.attempts), field(7, self.has_id), field(8, self.is_outdated);
  }
};

// The limits of the next signature. They are lowered if the node rejects them.
struct Limits {
  std::uint64_t estimate = 0, gas = 0;
  BlockNumber lifetime = 0;  // FISCO BCOS: the block limit's distance from the head.

  static void fields(auto& self, auto&& field) { field(1, self.estimate), field(2, self.gas), field(3, self.lifetime); }
};

struct Payment {
  std::string id;
  Hash digest;         // Identifies the content. Zero in an ID that was cancelled before it was used.
  std::string caller;  // The signer's caller that requested it.
  Call call;           // A finished payment keeps only the recipient and the value.
  Bytes note;          // For the requester. A payment is kept for as long as it has a note.
  State state = State::pending;
  bool is_cancelling = false;
  std::optional<Failure> failure;  // Why it was not sent, or has reverted.
  std::optional<Limits> limits;
  std::optional<Slot> slot;
  std::optional<Hash> transaction;  // The one that was executed, or else the latest that was signed for the call.
  BlockNumber block_number = 0;
  std::optional<Address> contract;
  Hash network;                 // As in ChainIdentity.
  Hash content;                 // The digest in the ledger's record, if it has one.
  bool is_in_ledger = false;    // The ledger's record says all that this one does, apart from the note.
  bool has_own_digest = false;  // The digest is the requester's, for a call that differs with each attempt.

  static void fields(auto& self, auto&& field) {
    field(1, self.id), field(2, self.digest), field(3, self.caller), field(4, self.call), field(5, self.note);
    field(6, self.state), field(7, self.is_cancelling), field(8, self.failure), field(9, self.limits);
    field(10, self.slot), field(11, self.transaction), field(12, self.block_number), field(13, self.contract);
    field(14, self.network), field(15, self.content), field(16, self.is_in_ledger);
    field(17, self.has_own_digest);
  }
};

// Hashes what a call does. Gas and fees are left out, because a client may choose them again when it retries.
Hash digest_of(const Call& call);
std::string random_id();
// Fails with in_use if the ledger has the payment's ID for a call whose payment_digest() is not `content`.
Result<void> check_content(const Payment& payment, const Hash& content);
// Returns true if the outbox held one call under the ID, and the ledger has recorded another.
bool is_superseded(const Payment& payment);
// Errors: corrupt.
Result<Payment> decode_payment(BytesView stored);

std::string_view name_of(State state);
// Returns the payment object of docs/develop/exactly-once.md.
std::string to_json(const Payment& payment);

}  // namespace hanse::outbox
