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

// Returns one result per draft. bad_request rejects the payment. After any other error, it is signed again later.
using Sign = std::function<std::vector<Result<Bytes>>(std::span<const Draft>)>;

// Returns different bytes each time, so that equal payments never share a receipt. A device may sign deterministically,
// so its Ethereum transactions get a random access list, and kDeviceMarkerGas more gas to pay for that.
Result<Bytes> sign_uniquely(const KeyPair& key, const Transaction& tx);
inline constexpr std::uint64_t kDeviceMarkerGas = 2'400;  // EIP-2930

inline constexpr std::uint64_t kRetentionDays = 90;

struct Options {
  std::string directory;  // It has a subdirectory per chain. If it is empty, the outbox is kept in memory.
  Address account;
  std::vector<Connect> nodes;
  Sign sign = {};
  std::uint64_t retention_days = kRetentionDays;
  bool creates_file = true;            // Otherwise a missing file is an empty outbox in memory.
  std::function<TimeMs()> clock = {};  // The default is the wall clock.
};

struct Added {
  Payment payment;
  bool is_new = false;
};

class Outbox {
 public:
  // It needs one node that responds. Errors: those of the nodes and of Store.
  static Result<Outbox> open(Options options);

  // Fails with not_supported if an ID could be forgotten by using another node of the same chain.
  Result<void> check_can_keep_ids() const;
  // Stores the new payments, which need an ID, a digest and a call, and returns the known ones as they are now. One
  // whose ID is known with another digest fails with in_use.
  Result<std::vector<Result<Added>>> add(std::vector<Payment> payments);
  Result<void> cancel(const std::string& id);
  // Cancels a payment only if no node can have it, and returns true if it did.
  Result<bool> withdraw(const std::string& id);
  Result<std::vector<Payment>> pending();
  Store& store() { return *store_; }

  // Learns outcomes, and signs and sends what is due: everything, or only one payment. Returns true if there was
  // progress; otherwise the caller should pause. A node's error is kept as problem(), and the next round uses the next
  // node. Errors: those of the store and the key.
  Result<bool> advance(const std::optional<std::string>& only_id = {});
  const std::optional<Error>& problem() const { return problem_; }  // of the last round
  // Returns true if the last round, or the last attempt to send, has failed.
  bool is_failing() const { return problem_ || send_problem_; }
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
  Result<void> learn_outcomes();
  Result<void> search_blocks();
  Result<void> sign_and_send();
  Result<void> sign_drafts(OpenPayments& open);
  Result<void> apply_deliveries(std::span<const Sending> sendings, std::span<const Delivery> deliveries);
  Result<void> apply_receipts(std::vector<Receipt> receipts);

  Options options_;
  std::optional<ChainIdentity> identity_;
  std::unique_ptr<Store> store_;
  std::unique_ptr<Node> node_;
  std::size_t node_index_ = 0;
  bool is_new_node_ = false;
  Round round_;
  bool has_progressed_ = false;  // in this round
  TimeMs progress_ms_ = 0;
  std::optional<Error> problem_, send_problem_;
  std::vector<Receipt> receipts_;  // the last that were found
  std::uint64_t displaced_count_ = 0;
};

}  // namespace hanse::outbox
