// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Sends one account's payments, each at most once (docs/develop/exactly-once.md). It connects the decisions of
// OpenPayments with the store, the key and the nodes. An object serves one thread, and every function blocks. Any
// number of processes may use the same directory.
//
// An error never says anything about a payment's outcome; only a final state does.
#pragma once

#include "client/outbox/store.hpp"

namespace hanse::outbox {

// Returns one result per draft. After bad_request, the payment is not sent. After any other error, it is signed later.
using Sign = std::function<std::vector<Result<Bytes>>(std::span<const Draft>)>;

Result<Bytes> sign_draft(const KeyPair& key, const Draft& draft);

struct Options {
  std::string directory;  // It has a subdirectory per chain. If it is empty, the outbox is kept in memory.
  Address account;
  std::vector<Connect> nodes;
  Sign sign = {};
  bool creates_file = true;            // Otherwise a missing file is an empty outbox in memory.
  std::function<TimeMs()> clock = {};  // It only paces retries. The default is the steady clock.
};

struct Added {
  Payment payment;
  Hash content;  // Pass it to check_content() with the final payment.
};

class Outbox {
 public:
  // It needs one node that responds. Errors: those of the nodes and of Store.
  static Result<Outbox> open(Options options);

  // Fails with not_supported if an ID could be forgotten by using another node of the same chain.
  Result<void> check_can_keep_ids() const;
  // Queues payments, which need an ID, a digest and a call, and returns the known ones as they are now. One whose ID is
  // known with another digest fails with in_use.
  Result<std::vector<Result<Added>>> add(std::vector<Payment> payments);
  // Also cancels an ID that has not been used.
  Result<void> cancel(const std::string& id, const std::string& caller = {});
  // Takes a payment out of the queue if it was never signed, and returns true if it did.
  Result<bool> withdraw(const std::string& id, const Error& cause);
  // Asks the ledger unless this outbox has the payment in its queue, or knows its outcome.
  Lookup find(const std::string& id);
  Result<std::vector<Payment>> pending();
  Store& store() { return *store_; }

  // Learns outcomes, and signs and sends what is due: everything, or only one payment. Returns true if there was
  // progress; otherwise the caller should pause. A node's error is kept as problem(), and the next round uses the next
  // node. Errors: those of the store and the key.
  Result<bool> advance(const std::optional<std::string>& only_id = {});
  // Returns the error of the last round, or of the last attempt to send.
  const std::optional<Error>& problem() const { return problem_ ? problem_ : send_problem_; }
  std::size_t node_index() const { return node_index_; }  // in Options::nodes
  std::string explain_wait(const Payment& payment) const;
  // Counts the payments that were signed again, because another writer had used their nonce or they had expired.
  std::uint64_t displaced_count() const { return displaced_count_; }

  // Returns an executed payment's receipt as JSON. Errors: not_found, if the node does not return it.
  Result<std::string> receipt(const Hash& transaction);

 private:
  explicit Outbox(Options options) : options_(std::move(options)) {}

  Result<void> connect();
  Result<void> begin_round();
  void switch_node(Error problem);
  Result<void> update(const std::function<void(OpenPayments&)>& change);
  Result<void> add_one(OpenPayments& open, Payment request, Result<Added>& result);
  Lookup find_in_ledger(const std::string& id);
  Result<void> read_outcomes();
  Result<void> read_records();
  Result<void> read_receipts();
  std::vector<std::pair<std::string, Estimate>> estimate();
  Result<void> sign_and_send();
  Result<void> sign_drafts(OpenPayments& open, std::vector<Sending>& sendings);
  Result<void> apply_deliveries(std::span<const Sending> sendings, std::span<const Delivery> deliveries);
  Result<void> apply_receipts(std::vector<Receipt> receipts);

  Options options_;
  std::optional<ChainIdentity> identity_;
  std::unique_ptr<Store> store_;
  std::unique_ptr<Node> node_;
  std::size_t node_index_ = 0;
  Round round_;
  bool has_progressed_ = false;  // in this round
  TimeMs progress_ms_ = 0;       // when the chain last moved for this account, or nothing waited for it
  TimeMs resend_ms_ = 0;
  std::optional<Error> problem_, send_problem_;
  std::set<std::string> slow_ids_;  // Their estimates have timed out.
  std::uint64_t displaced_count_ = 0;
};

}  // namespace hanse::outbox
