// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/state/journal.hpp"

#include <limits>

#include "base/check.hpp"
#include "codec/tars.hpp"

namespace hanse::state {

Journal::Journal(Suite suite, const StateReader& parent, CodeCache& codes)
    : suite_(suite), parent_(parent), codes_(codes), empty_code_hash_(hash_of_nothing(suite)) {}

void Journal::begin_transaction() {
  CHECK(undo_.empty());
  ++transaction_;
  transient_.clear();
  logs_.clear();
  logs_size_ = 0;
}

void Journal::end_transaction(bool keep) {
  if (!keep) revert(0);
  for (const Undo& entry : undo_)
    if (entry.change == Change::destroyed && accounts_[entry.index].destroyed_in == transaction_)
      erase(accounts_[entry.index]);
  undo_.clear();
  codes_before_.clear();
  rows_before_.clear();
}

// EIP-6780: only what this transaction created is ever erased, so that no slot of the parent state is among these.
void Journal::erase(AccountState& account) {
  account.changed = true;
  account.balance = {};
  account.nonce = 0;
  account.code_hash = {};
  account.code = nullptr;
  for (std::uint32_t at = account.first_slot; at != kAbsent; at = slots_[at].next_of_account) slots_[at].current = {}, slots_[at].changed = true;
}

Journal::Checkpoint Journal::checkpoint() const { return static_cast<Checkpoint>(undo_.size()) << 32 | logs_.size(); }

void Journal::revert(Checkpoint checkpoint) {
  logs_.resize(static_cast<std::uint32_t>(checkpoint));
  for (const std::size_t size = checkpoint >> 32; undo_.size() > size; undo_.pop_back()) undo(undo_.back());
}

void Journal::undo(const Undo& entry) {
  const auto stamp = static_cast<std::uint32_t>(entry.before.limbs[0]);
  switch (entry.change) {
    case Change::warmed_account: accounts_[entry.index].warm_in = stamp; break;
    case Change::created: accounts_[entry.index].created_in = stamp; break;
    case Change::destroyed: accounts_[entry.index].destroyed_in = stamp; break;
    case Change::balance: accounts_[entry.index].balance = entry.before; break;
    case Change::nonce: accounts_[entry.index].nonce = entry.before.limbs[0]; break;
    case Change::restricted:
      accounts_[entry.index].is_restricted = !entry.before.is_zero();
      break;
    case Change::code:
      accounts_[entry.index].code_hash = codes_before_.back().hash;
      accounts_[entry.index].code = std::move(codes_before_.back().code);
      codes_before_.pop_back();
      break;
    case Change::warmed_slot: slots_[entry.index].warm_in = stamp; break;
    case Change::slot: slots_[entry.index].current = entry.before; break;
    case Change::transient: transient_[entry.index] = entry.before; break;
    case Change::row:
      rows_[entry.index].current = std::move(rows_before_.back());
      rows_before_.pop_back();
      break;
  }
}

void Journal::add_log(LogEntry log) {
  logs_size_ += size_of(log);
  if (logs_size_ <= kReceiptSizeMax) logs_.push_back(std::move(log));
}

bool Journal::is_too_large(std::size_t output_size) const {
  return logs_size_ + output_size > kReceiptSizeMax || transient_.size() > kTransientSlotsMax;
}

void Journal::fault(Error error) {
  if (!error_) error_ = std::move(error);
}

std::optional<Bytes> Journal::get(BytesView key) {
  auto value = parent_.get(key);
  if (value) return std::move(*value);
  fault(value.error());
  return std::nullopt;
}

Journal::AccountState* Journal::find_known(const Address& address) {
  if (last_found_ != nullptr && last_found_->address == address) return last_found_;
  const std::uint32_t at = account_index_.find(address);
  if (at == kAbsent) return nullptr;
  return last_found_ = &accounts_[account_index_[at]];
}

Journal::AccountState* Journal::find(const Address& address) {
  AccountState* account = find_unobserved(address);
  if (account != nullptr) account->is_observed = true;
  return account;
}

Journal::AccountState* Journal::find_unobserved(const Address& address) {
  AccountState* known = find_known(address);
  return known != nullptr ? known : read_account(address);
}

bool Journal::is_precompile(const Address& address) const {
  return !precompiles_.empty() && address <= precompiles_.back() && std::ranges::binary_search(precompiles_, address);
}

Journal::AccountState* Journal::read_account(const Address& address) {
  if (error_) return nullptr;
  const auto encoded = get(account_key(address));
  return error_ ? nullptr : take_account(address, encoded);
}

void Journal::read_ahead(std::span<const Address> addresses) {
  FlatMap<Address, bool> unknown;
  std::vector<Bytes> keys;
  unknown.reserve(addresses.size());
  keys.reserve(addresses.size());
  for (const Address& address : addresses) {
    if (unknown.find(address) != kAbsent || find_known(address) != nullptr) continue;
    unknown.insert(address, true);
    keys.push_back(to_bytes(account_key(address)));
  }
  account_index_.reserve(accounts_.size() + keys.size() + 1);  // The proposer's account follows.
  slots_.reserve(slots_.size() + addresses.size());  // A token transfer names two accounts and reads two slots.
  const auto rows = parent_.get_all(keys);
  if (!rows) return fault(rows.error());
  for (std::size_t i = 0; i < unknown.size() && !error_; ++i) take_account(unknown.entries()[i].key, (*rows)[i]);
}

Journal::AccountState* Journal::take_account(const Address& address, const std::optional<Bytes>& encoded) {
  AccountState account{.address = address, .index = static_cast<std::uint32_t>(accounts_.size())};
  if (encoded) {
    auto decoded = tars::decode<Account>(*encoded);
    if (!decoded) {
      fault({Code::corrupt, fmt::format("cannot decode a stored account: {}", decoded.error().text)});
      return nullptr;
    }
    account.balance = decoded->balance;
    account.nonce = decoded->nonce;
    account.code_hash = decoded->code_hash.value_or(Hash{});
    account.is_restricted = decoded->is_restricted;
    has_restricted_ |= account.is_restricted;
    account.parent = account.as_stored();
  }
  account.is_precompile = is_precompile(address);
  account_index_.insert(address, account.index);
  return last_found_ = &accounts_.emplace_back(std::move(account));
}

bool Journal::read_code(AccountState& account) {
  if (account.code || account.code_hash.is_zero()) return true;
  account.code = codes_.find(account.code_hash);
  if (account.code) return true;
  auto bytes = get(code_key(account.code_hash));
  if (error_) return false;
  if (!bytes) {
    fault({Code::corrupt, "the code of a stored account is missing"});
    return false;
  }
  account.code = codes_.add(account.code_hash, std::move(*bytes));
  return true;
}

// Leaves an undo entry and stamps with the running transaction.
void Journal::stamp(Change change, std::uint32_t index, std::uint32_t& stamp) {
  undo_.push_back({change, index, U256(stamp)});
  stamp = transaction_;
}

void Journal::warm(AccountState& account) {
  if (account.warm_in != transaction_) stamp(Change::warmed_account, account.index, account.warm_in);
}

void Journal::warm(const Address& address) {
  if (AccountState* account = error_ ? nullptr : find_unobserved(address)) warm(*account);
}

Load Journal::load(const Address& address, bool skip_if_cold, bool with_code, const AccountState*& found) {
  found = nullptr;
  if (error_) return Load::fault;
  AccountState* account = find_known(address);
  if (account == nullptr) {
    if (skip_if_cold && !is_precompile(address)) return Load::skipped;
    account = read_account(address);
    if (account == nullptr) return Load::fault;
  }
  account->is_observed = true;
  const bool is_cold = account->warm_in != transaction_ && !account->is_precompile;
  if (is_cold && skip_if_cold) return Load::skipped;
  if (with_code && !read_code(*account)) return Load::fault;
  warm(*account);
  found = account;
  return is_cold ? Load::cold : Load::warm;
}

const Journal::AccountState* Journal::peek_account(const Address& address) {
  AccountState* account = find(address);
  return account != nullptr && read_code(*account) ? account : nullptr;
}

U256 Journal::peek_slot(const Address& address, const U256& key) {
  AccountState* account = find(address);
  const std::uint32_t at = account != nullptr ? find_slot(*account, key) : kAbsent;
  return at != kAbsent ? slots_[at].current : U256();
}

std::uint32_t Journal::find_slot(AccountState& account, const U256& key) {
  const SlotKey slot_place{account.index, key};
  std::uint32_t at = slots_.find(slot_place);
  if (at == kAbsent) {
    Slot slot;
    // What was no contract before this block has no storage before it (see the head of journal.hpp).
    if (account.parent && (account.parent->nonce != 0 || account.parent->code_hash)) {
      const auto value = get(slot_key(account.address, key.to_be()));
      if (error_) return kAbsent;
      if (value) slot.parent = U256::from_be(*value);
    }
    slot.current = slot.parent;
    slot.next_of_account = account.first_slot;
    at = slots_.insert(slot_place, slot);
    account.first_slot = at;
  }
  Slot& slot = slots_[at];
  if (slot.original_in != transaction_) {
    slot.original_in = transaction_;
    slot.original = slot.current;
  }
  return at;
}

Load Journal::touch_slot(const Address& address, const U256& key, bool skip_if_cold, std::uint32_t& index) {
  if (error_) return Load::fault;
  AccountState* account = find(address);
  if (account == nullptr) return Load::fault;
  if (skip_if_cold) {
    const std::uint32_t known = slots_.find({account->index, key});
    if (known == kAbsent || slots_[known].warm_in != transaction_) return Load::skipped;
  }
  index = find_slot(*account, key);
  if (index == kAbsent) return Load::fault;
  Slot& slot = slots_[index];
  if (slot.warm_in == transaction_) return Load::warm;
  stamp(Change::warmed_slot, index, slot.warm_in);
  return Load::cold;
}

Load Journal::load_slot(const Address& address, const U256& key, bool skip_if_cold, U256& value) {
  std::uint32_t index = kAbsent;
  const Load load = touch_slot(address, key, skip_if_cold, index);
  if (index != kAbsent) value = slots_[index].current;
  return load;
}

Load Journal::store_slot(const Address& address, const U256& key, const U256& value, bool skip_if_cold, Before& before) {
  std::uint32_t index = kAbsent;
  const Load load = touch_slot(address, key, skip_if_cold, index);
  if (index == kAbsent) return load;
  Slot& slot = slots_[index];
  before = {slot.original, slot.current};
  if (slot.current != value) {
    undo_.push_back({Change::slot, index, slot.current});
    slot.current = value;
    slot.changed = true;
  }
  return load;
}

U256 Journal::load_transient(const Address& address, const U256& key) {
  const AccountState* account = find(address);
  const std::uint32_t at = account == nullptr ? kAbsent : transient_.find({account->index, key});
  return at == kAbsent ? U256() : transient_[at];
}

void Journal::store_transient(const Address& address, const U256& key, const U256& value) {
  const AccountState* account = find(address);
  if (account == nullptr || transient_.size() > kTransientSlotsMax) return;
  std::uint32_t at = transient_.find({account->index, key});
  if (at == kAbsent) at = transient_.insert({account->index, key}, {});
  undo_.push_back({Change::transient, at, transient_[at]});
  transient_[at] = value;
}

void Journal::change_balance(AccountState& account, const U256& balance) {
  if (account.balance == balance) return;
  undo_.push_back({Change::balance, account.index, account.balance});
  account.balance = balance;
  account.changed = true;
}

void Journal::change_nonce(AccountState& account, std::uint64_t nonce) {
  if (account.nonce == nonce) return;
  undo_.push_back({Change::nonce, account.index, U256(account.nonce)});
  account.nonce = nonce;
  account.changed = true;
}

void Journal::set_balance(const Address& address, const U256& balance) {
  if (AccountState* account = find(address)) change_balance(*account, balance);
}

// A fee is below 2^128, so the order of fees matters only for a balance that is close to overflowing.
void Journal::pay_fee(const Address& proposer, const U256& fee) {
  AccountState* account = find_unobserved(proposer);
  if (account == nullptr) return;
  account->is_observed |= account->balance.limbs[3] == std::numeric_limits<std::uint64_t>::max();
  if (U256 sum = account->balance; add_to(sum, fee)) change_balance(*account, sum);
}

void Journal::set_nonce(const Address& address, std::uint64_t nonce) {
  if (AccountState* account = find(address)) change_nonce(*account, nonce);
}

void Journal::set_code(const Address& address, BytesView code, std::shared_ptr<const void> analysed) {
  AccountState* account = find(address);
  if (account == nullptr) return;
  undo_.push_back({Change::code, account->index, {}});
  codes_before_.push_back({account->code_hash, std::move(account->code)});
  account->code = code.empty() ? nullptr : CodeCache::fresh(hash_of(suite_, code), code, std::move(analysed));
  account->code_hash = account->code ? account->code->hash : Hash{};
  account->changed = true;
}

void Journal::set_restricted(const Address& address, bool is_restricted) {
  AccountState* account = find(address);
  if (account == nullptr || account->is_restricted == is_restricted) return;
  undo_.push_back({Change::restricted, account->index, U256(account->is_restricted ? 1 : 0)});
  account->is_restricted = is_restricted;
  has_restricted_ |= is_restricted;
  account->changed = true;
}

bool Journal::is_restricted(const Address& address) {
  const AccountState* account = find(address);
  return account == nullptr || account->is_restricted;
}

bool Journal::is_new(const Address& contract) {
  const AccountState* account = find(contract);
  return account != nullptr && account->created_in == transaction_;
}

void Journal::set_precompiles(std::span<const Address> sorted) {
  if (std::ranges::equal(sorted, precompiles_)) return;
  precompiles_.assign(sorted.begin(), sorted.end());
  for (AccountState& account : accounts_) account.is_precompile = is_precompile(account.address);
}

TransferResult Journal::transfer(const Address& from, const Address& to, const U256& value) {
  AccountState* source = find(from);
  AccountState* target = find(to);
  if (source == nullptr || target == nullptr || source->balance < value) return TransferResult::out_of_funds;
  if (source == target || value.is_zero()) return TransferResult::done;
  U256 rest = source->balance, sum = target->balance;
  CHECK(subtract_from(rest, value));
  if (!add_to(sum, value)) return TransferResult::overflow;
  change_balance(*source, rest);
  change_balance(*target, sum);
  return TransferResult::done;
}

TransferResult Journal::create(const Address& caller, const Address& created, const U256& value, Checkpoint& before) {
  before = checkpoint();
  AccountState* account = find(created);
  if (account == nullptr) return TransferResult::out_of_funds;  // the fault is in error_
  if (account->nonce != 0 || !account->code_hash.is_zero()) return TransferResult::collision;
  stamp(Change::created, account->index, account->created_in);
  change_nonce(*account, 1);
  const TransferResult move = transfer(caller, created, value);
  if (move != TransferResult::done) revert(before);
  return move;
}

Journal::SelfDestructResult Journal::self_destruct(const Address& address, const Address& heir_address,
                                                   bool skip_if_cold, bool only_new) {
  const AccountState* loaded = nullptr;
  SelfDestructResult result{.load = load(heir_address, skip_if_cold, false, loaded)};
  if (loaded == nullptr) return result;
  AccountState* heir = find(heir_address);
  AccountState* account = find(address);
  if (account == nullptr) return {.load = Load::fault};
  const U256 value = account->balance;
  result.had_value = !value.is_zero();
  result.heir_exists = !heir->is_empty();
  result.destroyed_before = account->destroyed_in == transaction_;
  if (heir != account) {
    U256 sum = heir->balance;
    std::ignore = add_to(sum, value);   // wraps, as the reference engines do; no supply comes near it
    change_balance(*heir, sum);
    change_balance(*account, {});
  }
  if (!only_new || account->created_in == transaction_) {
    if (!result.destroyed_before) stamp(Change::destroyed, account->index, account->destroyed_in);
    change_balance(*account, {});
  }
  return result;
}

std::uint32_t Journal::find_row(const Bytes& key, bool with_value) {
  constexpr std::size_t kLong = 4096;
  std::uint32_t at = rows_.find(key);
  if (at != kAbsent && (rows_[at].unread == 0 || !with_value)) return at;
  auto value = get(key);
  if (error_) return kAbsent;
  if (at == kAbsent) at = rows_.insert(key, {});
  Row& row = rows_[at];
  row.unread = !with_value && value && value->size() > kLong ? value->size() : 0;
  if (row.unread == 0) row.current = row.parent = std::move(value);
  return at;
}

Result<std::size_t> Journal::row_size(std::string_view table, BytesView key) {
  const std::uint32_t at = find_row(table_key(table, key), false);
  if (at == kAbsent) return std::unexpected(*error_);
  const Row& row = rows_[at];
  return row.current ? row.current->size() : row.unread;
}

Result<std::optional<BytesView>> Journal::row(std::string_view table, BytesView key) {
  const std::uint32_t at = find_row(table_key(table, key));
  if (at == kAbsent) return std::unexpected(*error_);
  const std::optional<Bytes>& value = rows_[at].current;
  return value ? std::optional<BytesView>(*value) : std::nullopt;
}

Result<std::optional<Bytes>> Journal::peek_row(std::string_view table, BytesView key) {
  const Bytes state_key = table_key(table, key);
  const std::uint32_t at = rows_.find(state_key);
  auto value = at != kAbsent && rows_[at].unread == 0 ? rows_[at].current : get(state_key);
  if (error_) return std::unexpected(*error_);
  return value;
}

Result<void> Journal::set_row(std::string_view table, BytesView key, std::optional<Bytes> value) {
  const std::uint32_t at = find_row(table_key(table, key));
  if (at == kAbsent) return std::unexpected(*error_);
  undo_.push_back({Change::row, at, {}});
  rows_before_.push_back(std::exchange(rows_[at].current, std::move(value)));
  rows_[at].changed = true;
  return {};
}

}  // namespace hanse::state
