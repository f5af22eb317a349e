// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Pays a file. It keeps no state of its own: the ledger's record of each row's ID says what is left to do.
#pragma once

#include "apps/pay/payment_file.hpp"
#include "apps/pay/submit.hpp"
#include "base/progress.hpp"
#include "client/shell/profile.hpp"

namespace hanse::pay {

struct BatchOptions {
  FileOptions file;
  shell::Profile profile;
  std::string token;      // an address or a name
  net::ServerUrl signer;  // If it is empty, the profile's key signs.
  std::string total;      // If it is set, the file must add up to it.
  std::string result_path;
  bool retries_failed = false;
};

struct Standing {
  Tally paid, failed;
  Tally open;                 // Not sent, or sent with an unknown outcome.
  std::string first_problem;  // The line and the reason of the first row that is not paid.

  void add(const Row& row);
};

class Batch {
 public:
  // Validates the file and asks the ledger about each row. It sends nothing.
  // Errors: in_use (a row was paid with other content), and those of read_payment_file() and of the node.
  static Result<Batch> prepare(BatchOptions options, const OnProgress& on_progress);

  const PaymentFile& file() const { return file_; }
  const Terms& terms() const { return terms_; }
  const Standing& standing() const { return standing_; }  // before pay()
  const U256& balance() const { return balance_; }
  const std::string& result_path() const { return options_.result_path; }

  // Errors: insufficient_funds.
  Result<void> check_balance() const;
  // Sends the open rows, and writes the result file. It gives up after a minute without progress.
  Result<Standing> pay(const OnProgress& on_progress);

 private:
  using Rows = std::vector<Row*>;

  explicit Batch(BatchOptions options) : options_(std::move(options)) {}

  Result<void> connect();
  Result<void> find_open_rows(const OnProgress& on_progress);
  outbox::Payment payment_of(const Row& row) const;
  Result<void> look_up(Rows rows);
  Result<void> check_transfers(const Rows& rows);
  Result<void> send(const Submit& submit, Rows open);

  BatchOptions options_;
  Terms terms_;
  PaymentFile file_;
  std::unique_ptr<outbox::Node> node_;
  bool has_references_ = false;  // The token has transferWithReference().
  U256 balance_;
  Standing standing_;
};

}  // namespace hanse::pay
