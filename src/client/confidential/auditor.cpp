// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "client/confidential/auditor.hpp"

#include "base/check.hpp"
#include "base/hex.hpp"
#include "client/prover/prover.hpp"

namespace hanse::wallet {
namespace {

using confidential::Reader;

// Matches the given keys with the token's epochs.
class EpochKeys {
 public:
  EpochKeys(Token& token, AuditorKeys keys) : token_(token), keys_(keys) {}

  // Leaves the bucket unread, and notes the epoch as missing, if no key belongs to it.
  Result<void> decrypt(const Address& account, StoredBucket& bucket) {
    bucket.key_index = TRY(find(bucket.epoch));
    if (!bucket.key_index) return {};
    const auto amount = confidential::decrypt(keys_[*bucket.key_index], Reader::auditor, bucket.data, bucket.credits);
    if (!amount)
      return fail(amount.error(), "cannot decrypt the funds of {}: {}", to_hex0x(account), amount.error().text);
    bucket.amount = *amount;
    return {};
  }

  const MissingKeys& missing() const { return missing_; }

 private:
  Result<std::optional<std::size_t>> find(std::uint32_t epoch) {
    const auto [entry, is_new] = indexes_.try_emplace(epoch);
    if (!is_new) return entry->second;
    const confidential::Point wanted = TRY(token_.read_word("auditorKey(uint32)", {U256(epoch)})).to_be();
    const auto key = std::ranges::find(keys_, wanted, &confidential::SecretKey::public_key);
    if (key == keys_.end()) missing_.emplace(epoch, wanted);
    else entry->second = static_cast<std::size_t>(key - keys_.begin());
    return entry->second;
  }

  Token& token_;
  AuditorKeys keys_;
  std::map<std::uint32_t, std::optional<std::size_t>> indexes_;
  MissingKeys missing_;
};

// Sums of 64-bit amounts cannot overflow 256 bits.
void add_amount(U256& sum, const U256& amount) { CHECK(add_to(sum, amount)); }

// The token checks this too, but only after a call that discloses the balance has been sent to the node.
Result<void> check_may_receive_seizure(Token& token, const Address& to) {
  const Address list = address_in(TRY(token.read_word("holderList()")).to_be());
  const U256 is_admitted = TRY(token.read_word_of(list, "isAdmitted(address)", {word_of(to)}));
  if (!is_admitted.is_zero() && !to.is_zero() && to != token.address()) return {};
  return fail(Code::refused, "the recipient {} is not an admitted holder; admit it in the holder list {} first",
              to_hex0x(to), to_hex0x(list));
}

// Funds in holds would escape, because a cancelled hold returns to the account.
Result<void> check_may_empty(Token& token, const Address& account) {
  if (TRY(token.read_word("isFrozen(address)", {word_of(account)})).is_zero())
    return fail(Code::refused, "{} is not frozen; freeze it first, with the token's setFrozen", to_hex0x(account));
  const auto holds = TRY(token.read_holds());
  const auto held = std::ranges::find(holds, account, &StoredHold::from);
  if (held == holds.end()) return {};
  return fail(Code::refused, "{} has funds in holds, which a seizure would miss; cancel hold {} first",
              to_hex0x(account), held->id);
}

Result<Bytes> encode_seizure(Token& token, const confidential::SecretKey& key, ProofContext terms,
                             std::span<const StoredBucket> batch) {
  terms.epoch = batch.front().epoch;
  const Bytes proof = TRY(confidential::prove_disclosure(token.domain(), key, Reader::auditor, ciphertexts_of(batch),
                                                         sum_of(batch), encode_context(terms, batch)));
  return token.encode("seize(address,address,uint64,uint64[],bytes,string)",
                      {word_of(terms.account), word_of(terms.counterparty), U256(sum_of(batch)), id_list_of(batch),
                       as_text(proof), std::string_view(terms.reference)});
}

Result<Bytes> encode_recovery(Token& token, const confidential::SecretKey& key, ProofContext terms,
                              std::span<const StoredBucket> batch) {
  const Auditor auditor = TRY(token.read_auditor());
  const confidential::Point recipient = TRY(token.read_key(terms.counterparty));
  terms.counter = 0;
  terms.epoch = auditor.epoch;
  const auto [payload, zero_proof] =
      TRY(confidential::prove_reencryption(token.domain(), key, Reader::auditor, recipient, auditor.key,
                                           ciphertexts_of(batch), sum_of(batch), encode_context(terms, batch)));
  return token.encode("recover(address,address,uint64[],bytes,bytes,string)",
                      {word_of(terms.account), word_of(terms.counterparty), id_list_of(batch), as_text(payload),
                       as_text(zero_proof), std::string_view(terms.reference)});
}

void add_funds(AuditedAccount& account, U256& sum, const StoredBucket& bucket) {
  add_amount(sum, bucket.amount);
  account.oldest_epoch = std::min(account.oldest_epoch, bucket.epoch);
  if (!bucket.key_index) ++account.unreadable_count;
}

}  // namespace

std::string describe_missing(const MissingKeys& keys) {
  std::string text;
  for (const auto& [epoch, key] : keys)
    text += fmt::format("the auditor key of epoch {} is needed (public key {}); ", epoch, to_hex0x(key));
  return text + "add it with --key. If it is lost, the owners can move their funds with `hanse confidential refresh`";
}

bool Audit::adds_up() const {
  U256 total = balances;
  return add_to(total, held) && total == pool && pool <= supply;
}

Verdict Audit::verdict() const {
  Verdict verdict;
  if (!missing_keys.empty()) verdict.omit(describe_missing(missing_keys));
  else if (!adds_up()) verdict.fail();
  return verdict;
}

Result<Audit> audit_token(Token& token, AuditorKeys keys) {
  Audit audit;
  audit.epoch = TRY(token.read_auditor()).epoch;
  audit.supply = TRY(token.read_word("totalSupply()"));
  audit.pool = TRY(token.read_word("balanceOf(address)", {word_of(token.address())}));
  EpochKeys epoch_keys(token, keys);
  std::map<Address, std::size_t> positions;
  const auto addresses = TRY(token.read_accounts());
  for (const Address& address : addresses) {
    positions.emplace(address, audit.accounts.size());
    AuditedAccount& account =
        audit.accounts.emplace_back(AuditedAccount{.address = address, .oldest_epoch = audit.epoch});
    AccountState state = TRY(token.read_account(address));
    for (StoredBucket& bucket : state.buckets) {
      TRY(epoch_keys.decrypt(address, bucket));
      add_funds(account, account.balance, bucket);
    }
    add_amount(audit.balances, account.balance);
  }
  audit.holds = TRY(token.read_holds());
  for (StoredHold& hold : audit.holds) {
    const auto position = positions.find(hold.from);
    if (position == positions.end()) return fail(Code::bad_encoding, "the owner of hold {} is not registered", hold.id);
    StoredBucket leg{.epoch = hold.epoch, .credits = 1, .data = confidential::credit_of(hold.encrypted)};
    TRY(epoch_keys.decrypt(hold.from, leg));
    if (leg.key_index) hold.amount = leg.amount;
    AuditedAccount& owner = audit.accounts[position->second];
    add_funds(owner, owner.held, leg);
    add_amount(audit.held, leg.amount);
  }
  audit.missing_keys = epoch_keys.missing();
  return audit;
}

Result<Bytes> prepare_set_auditor(Token& token, const confidential::SecretKey& key) {
  const auto epoch = static_cast<std::uint32_t>(TRY(token.read_word("auditorEpoch()")).limbs[0]);
  const Bytes context = encode_context({.operation = Operation::set_auditor, .epoch = epoch + 1});
  const Bytes proof = TRY(confidential::prove_key(token.domain(), key, context));
  return token.encode("setAuditor(bytes32,bytes)", {word_of(key.public_key()), as_text(proof)});
}

Result<Seizure> prepare_seizure(Token& token, AuditorKeys keys, Operation operation, const Address& account,
                                const Address& to, const std::string& reason) {
  TRY(check_reference(reason));
  if (reason.empty()) return fail(Code::bad_request, "a seizure or recovery needs a reason");
  TRY(check_may_receive_seizure(token, to));
  if (operation == Operation::recover) TRY(token.read_approved_key(account));
  // The open bucket of an account that keeps its funds is already for its current key.
  const bool keeps_funds = operation == Operation::recover && to == account;
  if (!keeps_funds) TRY(check_may_empty(token, account));
  AccountState state = TRY(token.read_account(account));
  if (keeps_funds) std::erase_if(state.buckets, [](const StoredBucket& bucket) { return bucket.is_open; });
  if (state.buckets.empty()) return fail(Code::not_found, "{} has no confidential funds to move", to_hex0x(account));
  Seizure seizure;
  EpochKeys epoch_keys(token, keys);
  for (StoredBucket& bucket : state.buckets) {
    TRY(epoch_keys.decrypt(account, bucket));
    if (bucket.is_open) seizure.calls.push_back(token.encode("sealFrozen(address)", {word_of(account)}));
  }
  seizure.amount = sum_of(state.buckets);
  seizure.unreadable_count = count_unreadable(state.buckets);
  seizure.missing_keys = epoch_keys.missing();
  if (seizure.unreadable_count == state.buckets.size())
    return fail(Code::bad_key, "{}", describe_missing(seizure.missing_keys));
  const ProofContext terms{operation, account, to, state.counter, 0, {}, 0, reason};
  const auto encode = operation == Operation::seize ? encode_seizure : encode_recovery;
  for (const std::vector<StoredBucket>& batch : batches_of(state.buckets))
    seizure.calls.push_back(TRY(encode(token, keys[batch.front().key_index.value_or(0)], terms, batch)));
  return seizure;
}

Result<void> check_may_seize(Token& token) {
  const KeyPair signer = TRY(token.load_signer());
  const Address sender = address_of(signer.suite, signer.public_key);
  const U256 role = TRY(token.read_word("COMPLIANCE_ROLE()"));
  if (!TRY(token.read_word("hasRole(bytes32,address)", {role, word_of(sender)})).is_zero()) return {};
  return fail(Code::refused, "{} lacks COMPLIANCE_ROLE; use --dry-run to prepare the calls for an account that has it",
              to_hex0x(sender));
}

}  // namespace hanse::wallet
