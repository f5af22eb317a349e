// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Keeps one account's payments in an SQLite file, which several processes may share. An object serves one thread. All
// functions fail with io or corrupt.
#pragma once

#include "client/outbox/open_payments.hpp"
#include "sqlite/database.hpp"

namespace hanse::outbox {

class Store {
 public:
  // An empty path keeps the payments in memory. Only the open payments of `network` are loaded. Errors: also
  // newer_data.
  static Result<std::unique_ptr<Store>> open(const std::string& path, const Hash& network);

  bool is_durable() const { return is_durable_; }

  // Runs `change` on the current open payments, while other processes wait. Its changes are durable when this returns
  // successfully. After an error they may or may not be stored.
  Result<void> update(TimeMs now_ms, const std::function<Result<void>(OpenPayments&)>& change);
  // Returns the open payments as of the last update.
  const OpenPayments& open_payments() const { return open_; }
  // Returns how many payments this object has stored in each final state.
  std::uint64_t finished_count(State state) const { return finished_counts_.at(std::to_underlying(state)); }

  Result<std::optional<Payment>> find(const std::string& id);
  Result<std::vector<Payment>> find_with_notes();  // Oldest first.
  // Keeps a note for a payment that was sent without the outbox. Does nothing if the ID is in use.
  Result<void> add_note(const std::string& id, Bytes note, TimeMs now_ms);
  Result<void> remove_note(const std::string& id, TimeMs now_ms);
  // Deletes some of the payments that finished before this time and have no note.
  Result<void> prune(TimeMs before_ms);

 private:
  Result<void> create_tables();
  Result<std::int64_t> query_number(std::string_view sql);
  Result<void> change_and_commit(TimeMs now_ms, const std::function<Result<void>(OpenPayments&)>& change);
  Result<void> save(const Payment& payment, TimeMs now_ms);

  Hash network_;
  bool is_durable_ = false;
  sqlite::Database database_;
  sqlite::Statement find_, save_;
  OpenPayments open_;
  std::optional<std::int64_t> loaded_version_;  // SQLite changes it when another connection commits.
  std::array<std::uint64_t, 5> finished_counts_{};
};

}  // namespace hanse::outbox
