// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
#include "storage/ledger/trie_rows.hpp"

#include "codec/tars.hpp"
#include "storage/commitment/nodes_on_ways.hpp"
#include "storage/kv/format.hpp"
#include "storage/ledger/ledger_view.hpp"

namespace hanse::ledger {
namespace {

static_assert(static_cast<std::uint8_t>(Tag::trie_node) == commitment::kNodeTag &&
              commitment::kNodeTag == kv::kHashesTag);

Result<std::optional<SavedTries>> saved_in(const LedgerView& view) {
  const auto row = TRY(view.snapshot().get(key_of(Tag::saved_tries)));
  if (!row) return std::nullopt;
  const auto saved = tars::decode<SavedTries>(*row);
  if (!saved || saved->first_changes < 0 || saved->first_changes > saved->number || saved->number > view.head().number)
    return fail(Code::corrupt, "ledger: the state trie checkpoint is malformed");
  return *saved;
}

// The range is inclusive, because a development chain may have amended the first block after it was saved.
Result<std::vector<Bytes>> keys_changed(const LedgerView& view, BlockNumber first, BlockNumber last) {
  std::vector<Bytes> keys;
  Result<void> good;
  const auto scanned = view.snapshot().scan(
      key_of(Tag::trie_changes, first), key_of(Tag::trie_changes, last + 1), [&](BytesView, BytesView row) {
        good = commitment::split_keys(row.subspan(std::min(row.size(), Hash::kSize)), keys);
        return good.has_value();
      });
  if (!scanned || !good) return pass(scanned ? good : scanned);
  std::ranges::sort(keys, {}, as_text);
  keys.erase(std::ranges::unique(keys).begin(), keys.end());
  return keys;
}

Result<state::StateDiff> whole_state(const LedgerView& view) {
  state::StateDiff all;
  TRY(view.snapshot().scan(Bytes{0}, Bytes{kFirstLedgerTag}, [&](BytesView key, BytesView value) {
    if (key[0] != 'c') all.put(key, value);
    return true;
  }));
  return all;
}

commitment::ReadRows rows_in(const LedgerView& view) {
  return std::bind_front(&kv::Snapshot::get_all, &view.snapshot());
}

// As a change of the empty state.
state::StateDiff without_past(const state::StateDiff& diff) {
  state::StateDiff out;
  for (const auto& [key, value] : diff)
    if (value) out.put(key, *value);
  return out;
}

}  // namespace

Result<void> TrieRows::restore(const LedgerView& view) {
  const auto saved = TRY(saved_in(view));
  if (!saved) return {};
  const auto tries = TRY(rebuilt_tries(view, view.head().number, view));
  saved_ = saved;
  root_ = tries.root;
  for (const commitment::TrieDiffPtr& diff : tries.diffs) {
    unsaved_changes_ =
        diff->key_count + kChangesForABlock * static_cast<std::size_t>(view.head().number - saved_->number);
    cache_->add(*diff);
  }
  cache_->trim();
  return {};
}

void TrieRows::add(kv::WriteBatch& batch, BlockNumber number, const commitment::TrieDiff& diff,
                   BytesView earlier_keys) {
  Bytes row = to_bytes(diff.root);
  if (saved_) {
    append(row, earlier_keys);
    append(row, diff.keys);
  }  // the first tries are saved at once
  batch.put(key_of(Tag::trie_changes, number), row);
  root_ = diff.root;
  unsaved_changes_ += diff.key_count + kChangesForABlock;
  cache_->add(diff);
  const bool is_due = !saved_ || (blocks_max_ && number - saved_->number >= *blocks_max_);
  if (is_due || cache_->must_save() || unsaved_changes_ > changes_max_) save(batch, number);
}

void TrieRows::add_to_first(kv::WriteBatch& batch, BlockNumber number, const commitment::TrieDiff& diff) {
  root_ = diff.root;
  ++unsaved_changes_;
  cache_->add(diff);
  if (cache_->must_save()) save(batch, number);
}

void TrieRows::save(kv::WriteBatch& batch, BlockNumber number) {
  if (std::exchange(unsaved_changes_, 0) == 0) return;
  for (const commitment::NodePtr& node : cache_->take_unsaved()) {
    if (node->is_gone()) batch.erase(node->key());
    else batch.put(node->key(), node->row());
  }
  BlockNumber first = saved_ ? saved_->first_changes : number;
  for (; first < number - kProvableBlocks; ++first) batch.erase(key_of(Tag::trie_changes, first));
  saved_ = {number, root_.value_or(Hash()), first};
  batch.put(key_of(Tag::saved_tries), tars::encode(*saved_));
}

Result<Hash> trie_root_at(const LedgerView& view, BlockNumber number) {
  const auto row = TRY(view.snapshot().get(key_of(Tag::trie_changes, number)));
  if (row && row->size() >= Hash::kSize) return Hash::of(*row);
  const auto saved = TRY(saved_in(view));
  if (!saved && view.config().features.has(Feature::state_trie))
    return fail(Code::not_supported,
                "this group's state trie will be built in the next block; send any transaction to produce one");
  if (!saved)
    return fail(
        Code::not_supported,
        "this group has no state trie, which state proofs require; enable it with the setting feature_state_trie");
  return fail(Code::not_supported,
              "cannot prove the state of block {} on this node; the oldest provable state is at block {}", number,
              saved->first_changes);
}

Result<commitment::Trie> rebuilt_tries(const LedgerView& view, BlockNumber number, const state::StateReader& state) {
  const auto root = TRY(trie_root_at(view, number));
  const auto saved = TRY(saved_in(view));
  if (!saved) return fail(Code::corrupt, "ledger: the state trie checkpoint is missing");
  const Suite suite = view.config().suite;
  commitment::Trie stored{suite, saved->root, stored_nodes(suite, view.snapshot()), {}};
  if (stored.root == root) return stored;
  auto keys = TRY(keys_changed(view, std::min(number, saved->number), std::max(number, saved->number)));
  const auto rows = [&] { return std::vector<BytesView>(keys.begin(), keys.end()); };
  const auto diff = commitment::commit_keys(commitment::with_read_ahead(stored, rows, rows_in(view)), keys, state);
  if (!diff && diff.error().code != Code::not_found) return pass(diff);
  if (!diff || (*diff)->root != root)
    return fail(Code::corrupt, "ledger: the state of block {} does not match its stored state root", number);
  return stored.after(*diff);
}

Result<commitment::TrieDiffPtr> commit_after(const LedgerView& view, std::span<const Undecided> ancestors,
                                             const state::StateDiff& diff) {
  commitment::Trie parent = view.tries().value_or(commitment::Trie{view.config().suite});
  for (const Undecided& ancestor : ancestors)
    if (ancestor.tries) parent = parent.after(ancestor.tries);
  const auto rows = [&] {
    std::vector<BytesView> keys;
    keys.reserve(diff.size());
    for (const auto& [key, value] : diff) keys.push_back(key);
    return keys;
  };
  if (parent.find || !parent.diffs.empty())
    return commitment::commit(commitment::with_read_ahead(parent, rows, rows_in(view)), diff);
  auto all = TRY(whole_state(view));
  for (const Undecided& ancestor : ancestors) all = state::StateDiff::merged(*ancestor.diff, all);
  all = without_past(state::StateDiff::merged(diff, all));
  return commitment::commit(parent, all);
}

}  // namespace hanse::ledger
