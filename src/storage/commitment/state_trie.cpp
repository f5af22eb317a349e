// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/commitment/state_trie.hpp"

#include <map>
#include <mutex>

#include "codec/tars.hpp"
#include "storage/commitment/fold.hpp"
#include "storage/commitment/sized.hpp"

namespace hanse::commitment {
namespace {

constexpr std::size_t kKeyAddressEnd = 1 + Address::kSize;  // in the key of an account, a slot or a mark

Result<state::Account> account_of(const std::optional<BytesView>& row) {
  auto account = row ? tars::decode<state::Account>(*row) : state::Account();
  if (!account) return fail(Code::corrupt, "cannot decode an account: {}", account.error().text);
  return account;
}

Bytes mark_key(BytesView account_key) {
  Bytes key = to_bytes(account_key);
  key[0] = kMarkTag;
  return key;
}

Result<std::vector<std::optional<Bytes>>> read_values(const Threads& threads, std::span<const Bytes> keys,
                                                      const state::StateReader& state) {
  constexpr std::size_t kReadsPerThreadMin = 256;
  std::vector<std::optional<Bytes>> values(keys.size());
  std::mutex mutex;
  std::optional<Error> error;
  threads.for_each_range(keys.size(), kReadsPerThreadMin, [&](std::size_t first, std::size_t end) {
    auto some = state.get_all(keys.subspan(first, end - first));
    const std::lock_guard lock(mutex);
    if (some) std::ranges::move(*some, values.begin() + static_cast<std::ptrdiff_t>(first));
    else error = some.error();
  });
  if (error) return std::unexpected(*error);
  return values;
}

// Gathers the changes of one block, then folds the tries of slots and with their roots that of the accounts.
class Commit {
 public:
  Commit(const Trie& parent, std::size_t count) : parent_(parent), fold_(parent, *diff_) {
    diff_->nodes.reserve(3 * count + 8);
    diff_->keys.reserve(32 * count);
    accounts_.reserve(count);
  }

  // The keys and values passed to the next two functions must outlive this object.
  void add_account(BytesView key, const state::Account& account) {
    note(key);
    // The hash of empty code keeps the leaf of an empty account during an import (storage/ledger/history_writer.hpp).
    const bool is_empty = account.nonce == 0 && account.balance.is_zero();
    const auto code_hash =
        !is_empty && account.code_hash == hash_of_nothing(parent_.suite) ? std::nullopt : account.code_hash;
    accounts_.push_back(
        {{}, key.subspan(1), keep({account.nonce, account.balance, {}, code_hash}, value_, fold_.plan())});
  }
  void add_other(BytesView key, const std::optional<BytesView>& value) {
    if (key[0] == 's') {
      const Address owner = Address::of(key.subspan(1));
      if (is_rows_trie(owner)) return;  // only a developer can set those
      slots_[owner].push_back({{}, key.subspan(kKeyAddressEnd), without_zeros(value.value_or(BytesView()))});
    } else if (key[0] == 't' || key[0] == kMarkTag) {
      const BytesView hash = value ? fold_.plan().keep(hash_of(parent_.suite, *value)) : BytesView();
      slots_[proof::kRowsAccount].push_back({{}, key, without_zeros(hash)});
    } else {
      return;
    }
    note(key);
  }
  void add_mark(BytesView key, bool is_restricted) {
    add_other(fold_.plan().keep(key), is_restricted ? std::optional<BytesView>(kMarkValue) : std::nullopt);
  }

  Result<TrieDiffPtr> finish() {
    TRY(fold_slots());
    sort_by_path(parent_.suite, {}, accounts_);
    const Hash* root = fold_.add({}, parent_.root, accounts_, std::bind_front(&Commit::merge, this));
    TRY(fold_.finish());
    diff_->root = *root;
    return diff_;
  }

 private:
  void note(BytesView key) {
    append_sized(diff_->keys, key);
    ++diff_->key_count;
  }

  static BytesView keep(const AccountLeaf& leaf, Bytes& buffer, HashPlan& memory) {
    buffer.clear();
    leaf.append_to(buffer);
    return memory.keep(buffer);
  }

  // An account whose slots alone changed is a change of the accounts too.
  Result<void> fold_slots() {
    const std::size_t own_count = accounts_.size();
    const auto text_of_key = [](const LeafChange& change) { return as_text(change.key); };
    for (auto& [address, changes] : slots_) {
      Descent descent(parent_, {});
      const auto found = TRY(descent.find(parent_.root, path_of(parent_.suite, {}, address)));
      sort_by_path(parent_.suite, address, changes);
      const Hash root = AccountLeaf::of(found.value).storage_root.value_or(proof::empty_root(parent_.suite));
      storage_roots_[address] = fold_.add(address, root, changes);
      if (!std::ranges::binary_search(std::span(accounts_).first(own_count), as_text(address), {}, text_of_key))
        accounts_.push_back({{}, address, fold_.plan().keep(found.value)});
    }
    return fold_.finish();
  }

  BytesView merge(const LeafChange& change, BytesView found, HashPlan& memory) const {
    const auto changed = storage_roots_.find(Address::of(change.key));
    if (changed == storage_roots_.end() && found.size() <= Hash::kSize) return change.value;  // too short for a root
    AccountLeaf leaf = AccountLeaf::of(change.value);
    leaf.storage_root = changed == storage_roots_.end() ? AccountLeaf::of(found).storage_root : *changed->second;
    if (leaf.storage_root == proof::empty_root(parent_.suite)) leaf.storage_root.reset();
    Bytes buffer;
    return keep(leaf, buffer, memory);
  }

  const Trie& parent_;
  const std::shared_ptr<TrieDiff> diff_ = std::make_shared<TrieDiff>();
  TrieUpdate fold_;
  std::vector<LeafChange> accounts_;  // they are added in the order of their addresses
  std::map<Address, std::vector<LeafChange>> slots_;
  std::map<Address, const Hash*> storage_roots_;
  Bytes value_;
};

}  // namespace

Result<TrieDiffPtr> commit(const Trie& parent, const state::StateDiff& diff) {
  Commit changes(parent, diff.size());
  for (std::size_t i = 0; i < diff.size(); ++i) {
    const auto [key, value] = diff[i];
    if (!state::account_in(key)) {
      changes.add_other(key, value);
      continue;
    }
    const auto now = account_of(value), before = account_of(diff.before(i));
    if (!now || !before) return pass(now ? before : now);
    changes.add_account(key, *now);
    if (now->is_restricted != before->is_restricted) changes.add_mark(mark_key(key), now->is_restricted);
  }
  return changes.finish();
}

Result<TrieDiffPtr> commit_keys(const Trie& base, std::vector<Bytes> keys, const state::StateReader& state) {
  if (!std::ranges::is_sorted(keys, {}, as_text)) std::ranges::sort(keys, {}, as_text);
  keys.erase(std::ranges::unique(keys).begin(), keys.end());
  std::vector<Bytes> rows = keys;
  for (Bytes& key : rows)
    if (key[0] == kMarkTag) key[0] = 'a';
  const auto values = TRY(read_values(base.threads, rows, state));
  Commit changes(base, keys.size());
  for (std::size_t i = 0; i < keys.size(); ++i) {
    const auto value = values[i] ? std::optional<BytesView>(*values[i]) : std::nullopt;
    if (!state::account_in(rows[i])) {
      changes.add_other(keys[i], value);
      continue;
    }
    const auto account = TRY(account_of(value));
    if (keys[i][0] == kMarkTag) changes.add_mark(keys[i], account.is_restricted);
    else changes.add_account(keys[i], account);
  }
  return changes.finish();
}

Result<void> split_keys(BytesView joined, std::vector<Bytes>& keys) {
  for (Cursor cursor{joined}; !cursor.rest.empty();) {
    const BytesView key = cursor.sized();
    if (key.empty() || (key[0] == 's' && key.size() != kKeyAddressEnd + Hash::kSize))
      return fail(Code::corrupt, "a list of changed keys is malformed");
    keys.push_back(to_bytes(key));
  }
  return {};
}

Result<proof::Nodes> account_proof(const Trie& trie, const Address& address) {
  proof::Nodes nodes;
  TRY(Descent(trie, {}).find(trie.root, path_of(trie.suite, {}, address), &nodes));
  return nodes;
}

Result<Hash> storage_root(const Trie& trie, const Address& address) {
  Descent descent(trie, {});
  const auto found = TRY(descent.find(trie.root, path_of(trie.suite, {}, address)));
  return AccountLeaf::of(found.value).storage_root.value_or(proof::empty_root(trie.suite));
}

Result<proof::Nodes> storage_proof(const Trie& trie, const Address& address, const Hash& slot) {
  const auto root = TRY(storage_root(trie, address));
  proof::Nodes nodes;
  TRY(Descent(trie, address).find(root, hash_of(trie.suite, slot), &nodes));
  return nodes;
}

}  // namespace hanse::commitment
