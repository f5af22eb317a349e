// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The outbox's deterministic core: one account's pending payments, and every decision about them. It has no clock, key,
// disk or network. outbox.cpp asks it what to do, and stores its changes before it acts on them.
//
// Only a block ends a payment. If its transactions carry its ID, the ledger runs at most one of them, and its record is
// the outcome. In a group without payment IDs, these rules take the ledger's place:
// 1. A payment has one slot at a time, and gives it up only if no block that could contain its transactions does.
// 2. A payment has succeeded only if there is a receipt for its own signed bytes.
//
// Several processes may share the payments, so every input can be out of date, and is matched by ID and hash.
#pragma once

#include <set>
#include <unordered_map>

#include "client/outbox/drafts.hpp"

namespace hanse::outbox {

struct Sending {
  std::string id;
  Hash hash;
  Bytes bytes;
  bool is_repeat = false;
};

struct BlockRange {
  BlockNumber first = 0, last = 0;
};

class OpenPayments {
 public:
  explicit OpenPayments(std::vector<Payment> payments = {});

  std::span<const Payment> all() const { return payments_; }  // Oldest first.
  const Payment* find(const std::string& id) const;
  // Returns null if the payment is not pending.
  Payment* change(const std::string& id);
  void add(Payment payment);
  // The payment may still be executed. Its final state tells.
  void cancel(const std::string& id);
  // Takes a payment out of the queue, without using its ID.
  void set_aside(const std::string& id, Failure failure);

  // Outcomes from the ledger's records.
  std::vector<std::string> ids_to_look_up(const Round& round) const;
  void apply_lookup(const Round& round, const std::string& id, const std::optional<Payment>& recorded);
  // Counts the slots that were lost to another transaction or to their expiry, since the last call.
  std::size_t take_displaced_count() { return std::exchange(displaced_count_, 0); }

  // Outcomes of transactions without an ID.
  std::vector<Hash> receipts_to_request(const Round& round) const;
  void apply_receipts(const Address& account, std::span<const Receipt> receipts);
  // Returns true if a nonce seems to be used, but apply_nonce() has not confirmed it.
  bool needs_nonce_at_head(const Round& round) const;
  void apply_nonce(BlockNumber block, std::uint64_t nonce);
  std::optional<BlockRange> blocks_to_search(const Round& round) const;
  void apply_search(BlockRange range, const std::set<Hash>& transactions);

  // Signing. Different kinds of call take turns, so that slow estimates delay only their own kind.
  std::vector<const Payment*> to_estimate(const Round& round) const;
  void apply_estimate(const Round& round, const std::string& id, const Estimate& estimate);
  std::vector<Draft> draft(const Round& round);
  void apply_signature(const Round& round, const Draft& draft, const Hash& hash, Bytes bytes);

  // Sending. Nothing may be sent until its signature is durable.
  std::vector<Sending> to_resend(const Round& round) const;
  void apply_delivery(const Round& round, const Sending& sending, const Delivery& delivery);

  // Calls `save` for each changed payment, and then forgets those that are not pending.
  Result<void> save_changes(const std::function<Result<void>(const Payment&)>& save);

 private:
  void index();
  bool may_sign(const Round& round, const Payment& payment, U256& budget);

  std::vector<Payment> payments_;
  std::unordered_map<std::string, std::size_t> positions_;
  std::set<std::size_t> changed_;
  std::size_t displaced_count_ = 0;
};

// Says why a payment is still pending.
std::string explain_wait(const Round& round, const Payment& payment);

}  // namespace hanse::outbox
