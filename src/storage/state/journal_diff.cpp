// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// Extracts a journal's results: the block's state changes, and its read and write sets.
#include <map>

#include "base/check.hpp"
#include "base/prng.hpp"
#include "codec/tars.hpp"
#include "storage/state/journal.hpp"
#include "storage/state/wasm_rows.hpp"

namespace hanse::state {

// The journal has an entry for everything that it read, present or absent, and no revert removes an entry or its mark.
// Code needs no key: it never changes under its hash, which is part of the account. Whoever reads a slot has read its
// account, so creation and self-destruction conflict with the readers of all slots.
ReadWriteSet Journal::read_write_set(std::uint64_t salt) const {
  HashSeed seed;
  Prng prng(salt);
  for (std::uint64_t& word : seed.words) word = prng.next();
  const SeededHash hash{seed};

  ReadWriteSet set;
  set.accounts.reserve(accounts_.size());
  set.keys.reserve(accounts_.size() + slots_.size() + rows_.size());
  for (const AccountState& account : accounts_) {
    set.accounts.push_back(account.address);
    set.keys.push_back({hash(account.address), account.index, account.changed, !account.is_observed});
  }
  for (const auto& [place, slot] : slots_.entries()) {
    // An account's index differs between journals, so the hash of its address stands in for it.
    const std::uint64_t key_hash = set.keys[place.account].key_hash + hash(SlotKey{.key = place.key});
    set.keys.push_back({key_hash, place.account, slot.changed});
  }
  for (const auto& [key, row] : rows_.entries()) {
    // Liquid storage belongs to its contract, as slots do.
    const auto contract = liquid_contract_in(key);
    const std::uint32_t at = contract ? account_index_.find(*contract) : kAbsent;
    set.keys.push_back({hash(BytesView(key)), at == kAbsent ? kAbsent : account_index_[at], row.changed});
  }
  return set;
}

void Journal::diff_accounts(const InOrder& accounts, StateDiff& diff) const {
  Bytes encoded, encoded_before;
  for (const AccountState* account : accounts) {
    std::optional<Account> now;
    if (!account->is_empty() || account->is_restricted) now = account->as_stored();
    if (now == account->parent) continue;
    StateDiff::Before before;
    if (account->parent) {
      encoded_before.clear();
      tars::encode_to(encoded_before, *account->parent);
      before = encoded_before;
    }
    if (!now) {
      diff.erase(account_key(account->address), before);
      continue;
    }
    encoded.clear();
    tars::encode_to(encoded, *now);
    diff.put(account_key(account->address), encoded, before);
  }
}

void Journal::diff_codes(const InOrder& accounts, StateDiff& diff) {
  std::map<Hash, CodeRef> fresh;
  for (const AccountState* account : accounts)
    if (account->code && (!account->parent || account->parent->code_hash != account->code_hash))
      fresh.emplace(account->code_hash, account->code);
  for (const auto& [hash, code] : fresh)
    if (!get(code_key(hash)) && !error_)
      diff.put(code_key(hash), code->bytes);  // another contract may have brought the same
}

void Journal::diff_slots(const InOrder& accounts, StateDiff& diff) const {
  std::vector<std::pair<U256, const Slot*>> changed;
  for (const AccountState* account : accounts) {
    changed.clear();
    for (std::uint32_t at = account->first_slot; at != kAbsent; at = slots_[at].next_of_account)
      if (slots_[at].current != slots_[at].parent) changed.emplace_back(slots_.entries()[at].key.key, &slots_[at]);
    std::ranges::sort(changed, [](const auto& a, const auto& b) {
      return a.first.limbs[3] != b.first.limbs[3] ? a.first.limbs[3] < b.first.limbs[3] : a.first < b.first;
    });
    for (const auto& [key, slot] : changed) {
      const Hash parent = slot->parent.to_be();
      const auto before = slot->parent.is_zero() ? std::nullopt : StateDiff::Before(parent);
      if (slot->current.is_zero()) diff.erase(slot_key(account->address, key.to_be()), before);
      else diff.put(slot_key(account->address, key.to_be()), slot->current.to_be(), before);
    }
  }
}

void Journal::diff_rows(StateDiff& diff) const {
  std::map<Bytes, const Row*> changed;
  for (const auto& [key, row] : rows_.entries())
    if (row.current != row.parent) changed.emplace(key, &row);
  for (const auto& [key, row] : changed) {
    const auto before = row->parent ? StateDiff::Before(*row->parent) : std::nullopt;
    if (row->current) diff.put(key, *row->current, before);
    else diff.erase(key, before);
  }
}

// Keys of one kind stand together, and kinds in the order of their tags.
Result<StateDiff> Journal::diff() {
  CHECK(undo_.empty());
  std::vector<std::pair<std::uint64_t, const AccountState*>> changed;  // by the first bytes of the address
  for (const AccountState& account : accounts_)
    if (account.changed || account.first_slot != kAbsent)
      changed.emplace_back(read_be<std::uint64_t>(account.address.bytes.data()), &account);
  std::ranges::sort(changed, [](const auto& a, const auto& b) {
    return a.first != b.first ? a.first < b.first : a.second->address < b.second->address;
  });
  InOrder accounts;
  for (const auto& [head, account] : changed) accounts.push_back(account);
  StateDiff diff;
  diff.reserve(accounts.size() + slots_.size(), 80 * accounts.size() + 90 * slots_.size());
  diff_accounts(accounts, diff);
  diff_codes(accounts, diff);
  diff_slots(accounts, diff);
  diff_rows(diff);
  if (error_) return std::unexpected(*error_);
  return diff;
}

}  // namespace hanse::state
