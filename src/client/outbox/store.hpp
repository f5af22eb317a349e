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
  // An empty path keeps the payments in memory. Only the open payments of `network` and `alias` are loaded.
  // Errors: also newer_data.
  static Result<std::unique_ptr<Store>> open(const std::string& path, const Hash& network, const Hash& alias = {});

  const std::string& path() const { return path_; }
  bool is_durable() const { return !path_.empty(); }

  // Runs `change` on the current open payments, while other processes wait. Its changes are durable when this returns
  // successfully. After an error they may or may not be stored.
  Result<void> update(const std::function<Result<void>(OpenPayments&)>& change);
  // Returns the open payments as of the last update.
  const OpenPayments& open_payments() const { return open_; }
  // The payments that this object has taken out of the queue, until the caller clears them. Their rows may be deleted.
  std::unordered_map<std::string, Payment>& finished() { return finished_; }

  Result<std::optional<Payment>> find(const std::string& id);
  Result<std::vector<Payment>> find_with_notes();  // Oldest first.
  // Returns the payments of all networks that are pending, or were signed before they left the queue. Oldest first.
  Result<std::vector<Payment>> find_unsettled();
  // Keeps a note for a payment that was sent without the outbox. Does nothing if the ID is in use.
  Result<void> add_note(const std::string& id, Bytes note);
  Result<void> remove_note(const std::string& id);

 private:
  Result<void> migrate_from_format_1();
  Result<std::int64_t> query_number(std::string_view sql);
  Result<void> change_and_commit(const std::function<Result<void>(OpenPayments&)>& change);
  // Deletes the row instead if the ledger has the payment.
  Result<void> save(const Payment& payment);

  std::string path_;
  Hash network_, alias_;
  sqlite::Database database_;
  sqlite::Statement find_, save_, delete_;
  OpenPayments open_;
  std::optional<std::int64_t> loaded_version_;  // SQLite changes it when another connection commits.
  bool has_failed_ = false;
  std::unordered_map<std::string, Payment> finished_;
};

}  // namespace hanse::outbox
