// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The outbox's deterministic core: one account's unfinished payments, and every decision about them. It has no clock,
// key, disk or network. outbox.cpp asks it what to do, and stores its changes before it acts on them.
//
// Three rules keep a payment from being executed twice, or misreported:
// 1. A payment has one slot at a time, and at most one transaction of a slot can be executed.
// 2. A slot is given up only if no node can have its transactions, or if a search of every block that could contain
//    them has found none. A missing receipt or an error about the nonce proves nothing.
// 3. A payment has succeeded only if there is a receipt for its own signed bytes.
//
// Several processes may share the payments, so every input can be out of date, and is matched by ID and hash.
#pragma once

#include <set>
#include <unordered_map>

#include "client/outbox/node.hpp"

namespace hanse::outbox {

// What a process knows at the start of a round.
struct Round {
  Network network;
  Address account;
  Status status;
  TimeMs now_ms = 0;
  // If set, the process signs and sends only this payment. Interrupted commands' payments wait for their owners.
  std::optional<std::string> only_id;
};

// A transaction to sign. A new FISCO BCOS slot still needs its random nonce.
struct Draft {
  std::string id, caller;
  bool is_cancellation = false;
  Transaction tx;
};

struct Sending {
  std::string id;
  Hash hash;
};

struct BlockRange {
  BlockNumber first = 0, last = 0;
};

class OpenPayments {
 public:
  explicit OpenPayments(std::vector<Payment> payments = {});

  std::span<const Payment> all() const { return payments_; }  // Oldest first.
  const Payment* find(const std::string& id) const;
  void add(Payment payment);
  // The payment may still be executed. Its final state tells.
  void cancel(const std::string& id);
  void remove_note(const std::string& id);

  // Outcomes.
  std::vector<Hash> receipts_to_request(const Round& round) const;
  void apply_receipts(const Address& account, std::span<const Receipt> receipts);
  // Returns true if a nonce seems to be used, but apply_nonce() has not confirmed it.
  bool needs_nonce_at_head(const Round& round) const;
  void apply_nonce(BlockNumber block, std::uint64_t nonce);
  std::optional<BlockRange> blocks_to_search(const Round& round) const;
  // Returns the number of payments that have lost their slot to another transaction, or to its expiry.
  std::size_t apply_search(BlockRange range, const std::set<Hash>& transactions);

  // Signing.
  std::vector<const Payment*> to_estimate(const Round& round) const;
  void apply_estimate(const Round& round, const std::string& id, const Estimate& estimate);
  std::vector<Draft> draft(const Round& round);
  void apply_signature(const Round& round, const Draft& draft, const Hash& hash, Bytes bytes);
  void reject(const std::string& id, Failure failure);

  // Sending. Nothing may be sent until the changes of begin_sending() are durable.
  std::vector<Sending> begin_sending(const Round& round, std::vector<Bytes>& transactions);
  void apply_delivery(const Round& round, const Sending& sending, const Delivery& delivery);

  // Calls `save` for each changed payment, and then forgets the finished ones.
  Result<void> save_changes(const std::function<Result<void>(const Payment&)>& save);

 private:
  // Returns null if the payment is not pending.
  Payment* change(const std::string& id);
  void index();

  std::vector<Payment> payments_;
  std::unordered_map<std::string, std::size_t> positions_;
  std::set<std::size_t> changed_;
};

// A gap filler is a cancellation for a nonce that no payment uses. No user's ID looks like its ID.
inline bool is_gap_filler(const Payment& payment) { return payment.id.starts_with('\t'); }
// Returns true if a node may have one of the payment's transactions.
bool is_exposed(const Payment& payment);
// Says why a payment is still pending.
std::string explain_wait(const Round& round, const Payment& payment);

}  // namespace hanse::outbox
