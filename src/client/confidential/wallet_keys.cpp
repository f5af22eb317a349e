// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The parts of a wallet that concern its keys: decrypting with any of them, and registering and replacing them.
#include "base/hex.hpp"
#include "client/confidential/key_file.hpp"
#include "client/confidential/wallet.hpp"
#include "client/prover/prover.hpp"

namespace hanse::wallet {

Result<void> Wallet::check_registered_key(const confidential::Point& registered) const {
  if (registered == key_.public_key()) return {};
  return fail(Code::bad_key, "this is not the encryption key that {} has registered", to_hex0x(account_));
}

std::optional<std::uint64_t> Wallet::decrypt_amount(const confidential::EncryptedAmount& amount, bool is_payee) const {
  StoredBucket leg{.credits = 1, .data = is_payee ? confidential::credit_of(amount) : confidential::refund_of(amount)};
  decrypt_with_any(keys_, confidential::Reader::owner, leg);
  return leg.key_index ? std::optional(leg.amount) : std::nullopt;
}

Result<AccountState> Wallet::read_account() {
  AccountState state = TRY(token_.read_account(account_));
  TRY(check_registered_key(state.key));
  for (StoredBucket& bucket : state.buckets) decrypt_with_any(keys_, confidential::Reader::owner, bucket);
  return state;
}

Result<PaymentHistory> Wallet::read_payments(BlockNumber first_block) {
  PaymentHistory history = TRY(find_payments(token_, account_, first_block));
  for (PastPayment& payment : history.payments)
    payment.amount = decrypt_amount(payment.event.encrypted, payment.event.to == account_);
  if (std::ranges::none_of(history.payments, [](const PastPayment& one) { return one.amount.has_value(); }))
    TRY(check_registered_key(TRY(token_.read_key(account_))));
  return history;
}

Result<std::vector<StoredHold>> Wallet::read_holds(std::uint64_t only_id) {
  std::vector<StoredHold> holds;
  if (only_id == 0) holds = TRY(token_.read_holds());
  else holds.push_back(TRY(token_.read_hold(only_id)));
  std::erase_if(holds, [this](const StoredHold& hold) { return hold.from != account_ && hold.to != account_; });
  for (StoredHold& hold : holds) hold.amount = decrypt_amount(hold.encrypted, hold.to == account_);
  if (std::ranges::none_of(holds, [](const StoredHold& one) { return one.amount.has_value(); }))
    TRY(check_registered_key(TRY(token_.read_key(account_))));
  if (only_id != 0 && holds.empty())
    return fail(Code::not_found, "there is no active hold {} from or to {}", only_id, to_hex0x(account_));
  return holds;
}

Result<client::Outcome> Wallet::register_key() {
  const KeyPair signer = TRY(token_.load_signer());
  TRY(check_keys_differ(key_, signer));
  const Bytes context = encode_context({Operation::register_key, account_});
  const Bytes proof = TRY(confidential::prove_key(token_.domain(), key_, context));
  return token_.send(token_.encode("register(bytes32,bytes)", {word_of(key_.public_key()), as_text(proof)}));
}

// A new key advances the account's counter, as a spend does, so interrupted payments are settled first.
Result<void> Wallet::replace_key(bool acknowledges_interruption) {
  TRY(lock_notes());
  TRY(settle_earlier({.operation = Operation::replace_key, .acknowledges_interruption = acknowledges_interruption}));
  TRY(token_.pin_latest_block());
  const AccountState state = TRY(token_.read_account(account_));
  TRY(check_nothing_finished(state));
  if (state.key != key_.public_key()) TRY(send_new_key(state));
  return reencrypt_old_buckets();
}

Result<void> Wallet::send_new_key(const AccountState& state) {
  const confidential::Point approved = TRY(token_.read_approved_key(account_));
  const auto old_key = std::ranges::find(keys_, state.key, &confidential::SecretKey::public_key);
  if (old_key == keys_.end() && approved != key_.public_key())
    return fail(Code::bad_key,
                "pass the account's current key with --key. If it is lost, have the token's compliance officer run: "
                "hanse contract send {} 'approveKey(address,bytes32)' {} {}",
                to_hex0x(token_.address()), to_hex0x(account_), to_hex0x(key_.public_key()));
  Bytes context = encode_context({.operation = Operation::replace_key, .account = account_, .counter = state.counter});
  append(context, key_.public_key());
  const Bytes proof = TRY(confidential::prove_key(token_.domain(), key_, context));
  Bytes old_proof;
  if (old_key != keys_.end()) old_proof = TRY(confidential::prove_key(token_.domain(), *old_key, context));
  const client::Outcome outcome = TRY(token_.send(token_.encode(
      "replaceKey(bytes32,bytes,bytes)", {word_of(key_.public_key()), as_text(proof), as_text(old_proof)})));
  notify_(fmt::format("replaced the key in block {}", outcome.block_number));
  return {};
}

// This changes no balance, so it needs no note and is safe to repeat.
Result<void> Wallet::reencrypt_old_buckets() {
  TRY(token_.pin_latest_block());
  AccountState state = TRY(read_account());
  TRY(check_nothing_finished(state));
  std::erase_if(state.buckets, [](const StoredBucket& bucket) { return bucket.key_index == 0U; });
  const Auditor auditor = TRY(token_.read_auditor());
  for (const std::vector<StoredBucket>& batch : batches_of(state.buckets)) {
    const confidential::SecretKey& old_key = keys_[batch.front().key_index.value_or(0)];
    const Bytes context =
        encode_context({Operation::reencrypt, account_, account_, state.counter, auditor.epoch}, batch);
    const auto [payload, zero_proof] =
        TRY(confidential::prove_reencryption(token_.domain(), old_key, confidential::Reader::owner, state.key,
                                             auditor.key, ciphertexts_of(batch), sum_of(batch), context));
    const client::Outcome outcome = TRY(token_.send(
        token_.encode("reencrypt(bytes32,uint64[],bytes,bytes)",
                      {word_of(old_key.public_key()), id_list_of(batch), as_text(payload), as_text(zero_proof)})));
    notify_(fmt::format("moved {} buckets to the current key in block {}", batch.size(), outcome.block_number));
  }
  return {};
}

}  // namespace hanse::wallet
