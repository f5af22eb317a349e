// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Builds the unsigned transactions of a payment.
#pragma once

#include "client/outbox/node.hpp"

namespace hanse::outbox {

// What a process knows at the start of a round.
struct Round {
  bool is_web3() const { return network.kind == TransactionKind::web3; }

  Network network;
  Address account;
  Status status;
  std::size_t number = 0;
  // If set, the process signs and sends only this payment. Interrupted commands' payments wait for their owners.
  std::optional<std::string> only_id;
  bool resends = false;     // It is time to send again what the node may lack.
  bool is_stalled = false;  // Nothing has progressed for a while, so a nonce gap is not just an old status.
};

struct Draft {
  // A `reservation` cancels an ID that no request has used. A `filler` uses up a nonce, and belongs to no payment.
  enum class Kind : std::uint8_t { call, cancellation, reservation, filler };

  std::string id, caller;
  Kind kind = Kind::call;
  Transaction tx;  // A new FISCO BCOS nonce ends with a colon, and still needs its random digits.
  bool has_id = false;
};

// These use the payment's slot if it has one, and otherwise `nonce`.
Draft draft_call(const Round& round, const Payment& payment, std::uint64_t nonce);
Draft draft_cancellation(const Round& round, const Payment& payment, std::uint64_t nonce);
Draft draft_filler(const Round& round, std::uint64_t nonce);

// Returns the limits of a payment's first signature. `estimate` is ignored if an Ethereum call has its own gas limit.
Limits first_limits(const Round& round, const Payment& payment, std::uint64_t estimate);
// Returns limits that a node may accept after this rejection, if there are any.
std::optional<Limits> lower_limits(const Round& round, const Call& call, Limits limits, Code rejection);
// Returns the payment_digest() of the call.
Hash content_of(Suite suite, const Call& call);

}  // namespace hanse::outbox
