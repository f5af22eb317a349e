// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/confidential/wallet.hpp"

#include "base/hex.hpp"
#include "client/confidential/key_file.hpp"
#include "client/prover/prover.hpp"
#include "codec/tars.hpp"
#include "crypto/tokens.hpp"

namespace hanse::wallet {
namespace {

using confidential::Reader;

// After these errors, the outbox has the payment, and says that it has reverted or was not sent.
bool is_final_failure(const Error& error) {
  return error.code == Code::execution_reverted || error.code == Code::execution_failed ||
         error.code == Code::insufficient_funds;
}

std::string describe_payment(const Payment& payment, BlockNumber block) {
  std::string what = payment.amount == 0 ? "refresh" : "withdrawal";
  if (payment.operation == Operation::transfer) what = "transfer to " + to_hex0x(payment.to);
  if (payment.operation == Operation::hold) what = "hold for " + to_hex0x(payment.to);
  return fmt::format("{} (sent after block {})", what, block);
}

// Describes the spend that was executed, or else one that may have been. Returns nothing if all are waiting.
std::string describe_finished(std::span<const PendingSpend> spends, const AccountState& state) {
  std::string finding;
  for (const PendingSpend& spend : spends) {
    const SpendStatus status = status_of(spend, state);
    if (spend.has_users_id) continue;
    if (status == SpendStatus::executed || (status == SpendStatus::unknown && finding.empty()))
      finding = describe(spend, status);
  }
  return finding;
}

Bytes encode_spend(const Token& token, const Payment& payment, const abi::Tail& ids, std::string_view payload) {
  const std::string_view reference = payment.reference;
  if (payment.operation == Operation::withdraw)
    return token.encode("withdraw(uint64,uint64[],bytes)", {U256(payment.amount), ids, payload});
  if (payment.operation == Operation::transfer)
    return token.encode("confidentialTransfer(address,uint64[],bytes,string)",
                        {word_of(payment.to), ids, payload, reference});
  return token.encode(
      "hold(address,address,uint64,uint64[],bytes,string)",
      {word_of(payment.to), word_of(payment.settler), U256(payment.deadline_s), ids, payload, reference});
}

}  // namespace

Wallet::Wallet(Token& token, const Address& account, std::vector<confidential::SecretKey> keys, Notify notify)
    : token_(token), account_(account), keys_(std::move(keys)), key_(keys_.front()), notify_(std::move(notify)) {}

Hash Wallet::digest_of(const Payment& payment) const {
  return hmac_sha256(
      as_text(key_.scalar().encoding),
      fmt::format("payment {} {} {} {} {} {} {}", to_hex(token_.domain()), std::to_underlying(payment.operation),
                  to_hex(payment.to), to_hex(payment.settler), payment.deadline_s, payment.amount, payment.reference));
}

// The outbox has its outcomes from the node, which a user with a light client does not trust.
Result<std::vector<PendingSpend>> Wallet::read_pending() {
  if (!notes_) notes_.emplace(TRY(PendingSpends::open(token_, account_, nullptr)));
  auto spends = TRY(notes_->load());
  if (token_.has_light_client())
    for (PendingSpend& spend : spends) spend.state = outbox::State::pending;
  return spends;
}

Result<void> Wallet::lock_notes() {
  const KeyPair signer = TRY(token_.load_signer());
  TRY(check_keys_differ(key_, signer));
  notes_.reset();
  notes_.emplace(TRY(PendingSpends::open(token_, account_, &signer)));
  return {};
}

// An acknowledgement covers only what the user can have known, so it comes first.
Result<void> Wallet::settle_earlier(const Payment& payment) {
  if (!payment.acknowledges_interruption) return notes_->settle();
  TRY(token_.pin_latest_block());
  const AccountState state = TRY(token_.read_account(account_));
  TRY(notes_->remove_if([&](const PendingSpend& spend) {
    const bool is_own = payment.id.empty() && spend.own_command == digest_of(payment);
    return !is_own && status_of(spend, state) != SpendStatus::waiting;
  }));
  return notes_->settle();
}

Result<void> Wallet::remove_notes(const std::string& id) {
  return notes_->remove_if([&](const PendingSpend& spend) { return !spend.has_users_id || spend.id == id; });
}

// The outbox finishes the payment from its own copy of the call.
Result<client::Outcome> Wallet::repeat(const Payment& payment) {
  auto outcome = token_.send({}, {.id = payment.id, .digest = digest_of(payment)});
  const bool is_unconfirmed = std::ranges::count(TRY(read_pending()), payment.id, &PendingSpend::id) > 0;
  if (is_unconfirmed && (outcome || is_final_failure(outcome.error())))
    TRY(confirm_outcome(outcome.has_value(), payment.id));
  return outcome;
}

Result<AccountState> Wallet::read_spendable() {
  TRY(token_.pin_latest_block());
  AccountState state = TRY(read_account());
  TRY(check_nothing_finished(state));
  if (std::erase_if(state.buckets, [](const StoredBucket& bucket) { return bucket.key_index != 0U; }) > 0)
    notify_("some funds are encrypted for an earlier key, and cannot be spent until `refresh` or `recover` moves them");
  return state;
}

Result<void> Wallet::check_nothing_finished(const AccountState& state) {
  const auto spends = TRY(read_pending());
  const std::string finding = describe_finished(spends, state);
  if (finding.empty()) return {};
  return fail(Code::refused, "{}. This command has paid nothing. To make a further payment, add {}", finding,
              std::ranges::any_of(spends, [](const PendingSpend& one) { return one.own_command.has_value(); })
                  ? "--acknowledge, and a new --id if it is an equal payment"
                  : "--acknowledge");
}

Result<void> Wallet::seal() {
  const client::Outcome outcome = TRY(token_.send(token_.encode("seal()")));
  notify_(fmt::format("sealed the open bucket in block {}", outcome.block_number));
  return {};
}

Result<client::Outcome> Wallet::merge(std::uint64_t counter, std::span<const StoredBucket> buckets) {
  client::Outcome outcome = TRY(spend({Operation::withdraw}, counter, buckets));
  TRY(remove_notes(""));
  notify_(fmt::format("merged {} buckets in block {}", buckets.size(), outcome.block_number));
  return outcome;
}

Result<void> Wallet::pay(Payment payment, const Report& report) {
  if (!payment.id.empty()) payment.id = TRY(parse_payment_id(payment.id));
  TRY(check_reference(payment.reference));
  if (payment.operation != Operation::withdraw) TRY(token_.read_key(payment.to));
  TRY(lock_notes());
  if (!payment.id.empty() && TRY(notes_->has_payment(payment.id))) {
    const auto outcome = repeat(payment);
    if (outcome || TRY(notes_->has_payment(payment.id))) {  // Otherwise its proof may be stale, and it gets a new one.
      TRY(report(TRY(outcome)));
      return notes_->remove_if([&](const PendingSpend& spend) { return spend.id == payment.id; });
    }
  }
  TRY(settle_earlier(payment));
  while (true) {
    const AccountState state = TRY(read_spendable());
    const SpendPlan plan = plan_spend(state.buckets, payment.amount);
    if (plan.step == Step::insufficient_funds)
      return fail(Code::insufficient_funds, "insufficient funds: the confidential balance is {}",
                  token_.format_amount(sum_of(state.buckets)));
    if (plan.step == Step::seal) {
      TRY(seal());
    } else if (plan.step == Step::merge) {
      TRY(merge(state.counter, plan.buckets));
    } else {
      const client::Outcome outcome = TRY(spend(payment, state.counter, plan.buckets));
      TRY(report(outcome));
      if (const auto saved = remove_notes(payment.id); !saved) notify_("warning: " + saved.error().text);
      return {};
    }
  }
}

Result<std::optional<client::Outcome>> Wallet::refresh(bool acknowledges_interruption) {
  TRY(lock_notes());
  TRY(settle_earlier({.operation = Operation::withdraw, .acknowledges_interruption = acknowledges_interruption}));
  if (keys_.size() > 1) TRY(reencrypt_old_buckets());
  AccountState state = TRY(read_spendable());
  if (std::ranges::any_of(state.buckets, &StoredBucket::is_open)) TRY(seal());
  std::optional<client::Outcome> last;
  while (true) {
    state = TRY(read_spendable());
    std::erase_if(state.buckets, [](const StoredBucket& bucket) { return bucket.is_open; });
    if (state.buckets.size() <= (last ? 1U : 0U)) return last;
    state.buckets.resize(std::min(state.buckets.size(), confidential::kBucketCountMax));
    last = TRY(merge(state.counter, state.buckets));
  }
}

// All attempts use the same counter, so at most one of them can be executed, whatever the node reports.
Result<client::Outcome> Wallet::spend(const Payment& payment, std::uint64_t counter,
                                      std::span<const StoredBucket> buckets) {
  Auditor auditor = TRY(token_.read_auditor());
  while (true) {
    const ProofContext context{payment.operation, account_,        payment.to,         counter,
                               auditor.epoch,     payment.settler, payment.deadline_s, payment.reference};
    const Bytes payload = TRY(prove(payment, context, auditor, buckets));
    auto outcome = submit(payment, counter, buckets, payload);
    if (!outcome && !is_final_failure(outcome.error())) return outcome;
    TRY(confirm_outcome(outcome.has_value(), payment.id));
    if (outcome || !payment.id.empty()) return outcome;
    const Auditor current = TRY(token_.read_auditor());
    if (current.epoch <= auditor.epoch) return outcome;
    notify_("the auditor's key has changed; proving again");
    auditor = current;
  }
}

// A node can lie about a transaction, but not about the state that a light client verifies.
Result<void> Wallet::confirm_outcome(bool is_success, const std::string& id) {
  TRY(token_.pin_latest_block());
  const AccountState state = TRY(token_.read_account(account_));
  auto spends = TRY(read_pending());
  std::erase_if(spends, [&](const PendingSpend& spend) { return !id.empty() && spend.id != id; });
  if (spends.empty()) return fail(Code::corrupt, "the note of this payment was deleted; check whether it was executed");
  const SpendStatus status = status_of(spends.back(), state);
  const bool has_failed = status == SpendStatus::waiting || status == SpendStatus::failed;
  if (is_success ? status == SpendStatus::executed : has_failed) return {};
  const char* const report = is_success ? "success" : "a failure";
  if (has_failed || spends.back().has_users_id)
    return fail(Code::refused, "the node reported {}, but {}", report, describe(spends.back(), status));
  return fail(Code::refused, "the node reported {}, but {}. To make a further payment, add --acknowledge", report,
              describe_finished(spends, state));
}

Result<Bytes> Wallet::prove(const Payment& payment, const ProofContext& context, const Auditor& auditor,
                            std::span<const StoredBucket> buckets) {
  const Bytes encoded = encode_context(context, buckets);
  const auto ciphertexts = ciphertexts_of(buckets);
  if (payment.operation == Operation::withdraw)
    return confidential::prove_withdrawal(token_.domain(), key_, auditor.key, ciphertexts, sum_of(buckets),
                                          payment.amount, encoded);
  const confidential::Point recipient = TRY(token_.read_key(payment.to));
  return confidential::prove_transfer(token_.domain(), key_, recipient, auditor.key, ciphertexts, sum_of(buckets),
                                      payment.amount, encoded);
}

Result<client::Outcome> Wallet::submit(const Payment& payment, std::uint64_t counter,
                                       std::span<const StoredBucket> buckets, BytesView payload) {
  const std::size_t remainder_offset =
      payment.operation == Operation::withdraw ? 0 : confidential::EncryptedAmount::kSize;
  PendingSpend note{counter, confidential::Point::of(payload.subspan(remainder_offset)),
                    describe_payment(payment, token_.block()), token_.domain()};
  note.has_users_id = !payment.id.empty();
  if (payment.acknowledges_interruption) note.own_command = digest_of(payment);
  // The note stays after a reported failure too, because the node has the signed transaction.
  auto outcome = token_.send(encode_spend(token_, payment, id_list_of(buckets), as_text(payload)),
                             {.id = payment.id, .digest = digest_of(payment), .note = tars::encode(note)});
  if (outcome || outcome.error().code != Code::timeout) return outcome;
  return fail(outcome.error(), "{}. Or repeat this command, which does not pay twice", outcome.error().text);
}

}  // namespace hanse::wallet
