// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An owner's view of a confidential token. A wallet needs nothing but the encryption key and the token's current state.
// Its only local state is the notes of pending_spends.hpp.
#pragma once

#include <functional>

#include "base/notify.hpp"
#include "client/confidential/pending_spends.hpp"
#include "client/prover/secret_key.hpp"

namespace hanse::wallet {

struct Payment {
  Operation operation = Operation::transfer;  // transfer, hold or withdraw
  Address to, settler;
  std::uint64_t deadline_s = 0, amount = 0;
  std::string reference;
  // The user knows that an interrupted payment was or may have been executed, and wants to spend anyway.
  bool acknowledges_interruption = false;
  std::string id = {};  // The user's ID for the payment, or empty.
};

class Wallet {
 public:
  using Report = std::function<Result<void>(const client::Outcome&)>;

  // `token` must outlive the wallet. `notify` is told of every extra transaction.
  Wallet(Token& token, const Address& account, const confidential::SecretKey& key, Notify notify);

  const Address& account() const { return account_; }

  // Returns the account with its buckets decrypted. Errors: bad_key (it has another key), and those of Token.
  Result<AccountState> read_account();
  // Decrypts the holds from and to the account, or only the one with a non-zero `only_id`. Errors: not_found.
  Result<std::vector<StoredHold>> read_holds(std::uint64_t only_id);
  Result<std::vector<PendingSpend>> read_pending();

  Result<client::Outcome> register_key();

  // Seals and merges buckets if necessary, and then pays. The payment stays pending until `report` has shown its
  // outcome to the user. Errors: insufficient_funds, refused (an interrupted payment needs acknowledging), and those of
  // Token::send(), whose text says whether the payment can still be executed.
  Result<void> pay(const Payment& payment, const Report& report);
  // Merges all buckets into one of the current epoch. Returns the last transaction, or nothing if there is no bucket.
  Result<std::optional<client::Outcome>> refresh(bool acknowledges_interruption);

 private:
  Result<void> check_registered_key(const confidential::Point& registered) const;
  // Returns a keyed hash, from which nobody can guess the amount.
  Hash digest_of(const Payment& payment) const;
  Result<void> lock_notes();
  Result<void> settle_earlier(const Payment& payment);
  // Reads the latest block, and fails unless every pending spend is still waiting.
  Result<AccountState> read_spendable();
  Result<void> seal();
  Result<client::Outcome> merge(std::uint64_t counter, std::span<const StoredBucket> buckets);
  Result<client::Outcome> spend(const Payment& payment, std::uint64_t counter, std::span<const StoredBucket> buckets);
  // Fails unless the account's state agrees with what the node reported about the spend with this ID, or else
  // about the newest one.
  Result<void> confirm_outcome(bool is_success, const std::string& id);
  // Removes the notes that a confirmed spend makes obsolete. Only its own command confirms a payment with a user's ID.
  Result<void> remove_notes(const std::string& id);
  // Returns the outcome of a payment whose ID the outbox has.
  Result<client::Outcome> repeat(const Payment& payment);
  Result<Bytes> prove(const Payment& payment, const ProofContext& context, const Auditor& auditor,
                      std::span<const StoredBucket> buckets);
  Result<client::Outcome> submit(const Payment& payment, std::uint64_t counter, std::span<const StoredBucket> buckets,
                                 BytesView payload);

  Token& token_;
  Address account_;
  confidential::SecretKey key_;
  Notify notify_;
  std::optional<PendingSpends> notes_;
};

}  // namespace hanse::wallet
