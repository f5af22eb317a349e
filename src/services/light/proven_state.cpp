// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "services/light/proven_state.hpp"

#include "base/check.hpp"
#include "codec/tars.hpp"
#include "protocol/ethereum/ethereum_header.hpp"

namespace hanse::light {

using Row = std::optional<Bytes>;

Result<void> ProvenState::count_read() const {
  if (is_late_) return fail(Code::timeout, "the call timed out");
  if (++read_count_ <= kReadsMax && bytes_ <= kBytesMax) return {};
  return fail(Code::too_large, "the call exceeds the light client's limit of {} reads or {} MiB; send it to a node",
              kReadsMax, kBytesMax >> 20);
}

Result<Row> ProvenState::get(BytesView key) const {
  if (const state::StateDiff* listed = chain_.listed_state(*block_)) {
    const auto change = listed->find(key);
    return change ? change->value.transform([](BytesView value) { return to_bytes(value); }) : std::nullopt;
  }
  if (const auto found = known_.find(to_bytes(key)); found != known_.end()) return found->second;
  TRY(count_read());
  auto value = TRY(read(key));
  if (value) bytes_ += value->size();
  known_.emplace(to_bytes(key), value);
  return value;
}

// The forms of keys: docs/internals/storage/keys.md.
Result<Row> ProvenState::read(BytesView key) const {
  const BytesView rest = key.subspan(1);
  if (key[0] == 'a') return read_account(Address::of(rest));
  if (key[0] == 'c') return read_code(Hash::of(rest));
  if (key[0] == 't') return chain_.row(*block_, as_text(rest.subspan(1, rest[0])), rest.subspan(1u + rest[0]));
  CHECK(key[0] == 's');
  const auto word = TRY(slot(Address::of(rest.first(Address::kSize)), Hash::of(rest.subspan(Address::kSize))));
  return word.is_zero() ? Row() : Row(to_bytes(word));
}

Result<Row> ProvenState::read_account(const Address& address) const {
  auto found = TRY(account(address));
  const Hash mark_slot =
      Hasher(block_->config.suite).update(as_bytes("r")).update(address).finish();  // docs/reference/proof-format.md
  const auto mark = TRY(slot(proof::kRowsAccount, mark_slot));
  found.is_restricted = !mark.is_zero();
  return found == state::Account() ? Row() : Row(tars::encode(found));
}

Result<Row> ProvenState::read_code(const Hash& code_hash) const {
  const auto owner = code_owners_.find(code_hash);
  if (owner == code_owners_.end()) return Row();
  return chain_.code(*block_, owner->second, code_hash);
}

Result<state::Account> ProvenState::account(const Address& address) const {
  if (chain_.listed_state(*block_) != nullptr) {
    const Row row = get(state::account_key(address)).value();
    return row ? tars::decode<state::Account>(*row) : state::Account();
  }
  const auto shown = TRY(chain_.account(*block_, address));
  const proof::Account& leaf = shown.proven.account;
  if (leaf.code_hash == hash_of_nothing(block_->config.suite)) return state::Account{leaf.balance, leaf.nonce, {}};
  code_owners_.emplace(leaf.code_hash, address);
  return state::Account{leaf.balance, leaf.nonce, leaf.code_hash};
}

Result<Hash> ProvenState::slot(const Address& address, const Hash& key) const {
  if (chain_.listed_state(*block_) != nullptr) return Hash();  // A genesis text has no contracts.
  const auto shown = TRY(chain_.account(*block_, address, {&key, 1}));
  return shown.proven.slots[0].second;
}

Result<Bytes> ProvenState::code(const Address& address) const {
  const auto owner = TRY(account(address));
  return owner.code_hash ? chain_.code(*block_, address, *owner.code_hash) : Bytes();
}

Result<Hash> ProvenState::block_hash(BlockNumber number) const {
  if (number < 0 || number > block_->header.number) return Hash();
  TRY(count_read());
  const auto block = TRY(chain_.block(number));
  return web3_hash_of(block->header, block->hash);
}

}  // namespace hanse::light
