// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// An owner's view of a confidential token. A wallet needs nothing but its encryption keys and the token's current
// state. Its only local state is the notes of pending_spends.hpp.
#pragma once

#include <functional>

#include "base/notify.hpp"
#include "client/confidential/payment_history.hpp"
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

  // `token` must outlive the wallet. `keys` starts with the account's current key, and may continue with its earlier
  // ones. `notify` is told of every extra transaction.
  Wallet(Token& token, const Address& account, std::vector<confidential::SecretKey> keys, Notify notify);

  const Address& account() const { return account_; }

  // These decrypt what the keys can read, and return the rest without an amount. Errors: bad_key (the account has
  // another key; for a list, only if nothing is readable), and those of Token.
  Result<AccountState> read_account();
  Result<PaymentHistory> read_payments(BlockNumber first_block);
  // Returns the holds from and to the account, or only the one with a non-zero `only_id`. Errors: also not_found.
  Result<std::vector<StoredHold>> read_holds(std::uint64_t only_id);
  Result<std::vector<PendingSpend>> read_pending();

  Result<client::Outcome> register_key();
  // Makes the first key the account's key, unless it already is, and moves the buckets of the other keys to it.
  // Errors: bad_key (the current key is missing, and the new one is not approved), not_supported, and those of pay().
  Result<void> replace_key(bool acknowledges_interruption);

  // Seals and merges buckets if necessary, and then pays. The payment stays pending until `report` has shown its
  // outcome to the user. Errors: insufficient_funds, refused (an interrupted payment needs acknowledging), and those of
  // Token::send(), whose text says whether the payment can still be executed.
  Result<void> pay(Payment payment, const Report& report);
  // Merges all readable buckets into one for the current key and epoch.
  // Returns the last transaction, or nothing if there is no bucket.
  Result<std::optional<client::Outcome>> refresh(bool acknowledges_interruption);

 private:
  Result<void> check_registered_key(const confidential::Point& registered) const;
  std::optional<std::uint64_t> decrypt_amount(const confidential::EncryptedAmount& amount, bool is_payee) const;
  Result<void> send_new_key(const AccountState& state);
  Result<void> reencrypt_old_buckets();
  // Returns a keyed hash, from which nobody can guess the amount.
  Hash digest_of(const Payment& payment) const;
  Result<void> lock_notes();
  Result<void> settle_earlier(const Payment& payment);
  // Fails unless every pending spend is still waiting.
  Result<void> check_nothing_finished(const AccountState& state);
  // Reads the buckets of the current key at the latest block, and calls check_nothing_finished().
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
  std::vector<confidential::SecretKey> keys_;
  confidential::SecretKey key_;  // The first of them.
  Notify notify_;
  std::optional<PendingSpends> notes_;
};

}  // namespace hanse::wallet
